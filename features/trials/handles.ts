/**
 * Keeps the names of generated steps and workloads apart from the names that a user has chosen.
 *
 * A handle is a name by which steps refer to a workload or to an earlier step, as in `as: cut` and then `heal: cut`.
 */

import type { ClusterPlan, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { SELECTOR_KEYWORDS } from '../../core/plugin/matchers/selector.ts';

const NAMED_CAPTURE = /\sas\s+([\w-]+)\s*>/g;

/** The keys whose value can be a handle. */
const HANDLE_KEYS = ['as', 'since', 'during', 'outside', 'heal', 'wait'];

/** The names of the cluster's hosts and roles, which no handle may have. */
export function namesOfCluster(
  { hosts }: ClusterPlan,
  plugins: readonly PluginDefinition[],
): string[] {
  const roles = plugins.flatMap(({ roles = {} }) => Object.entries(roles));
  return [
    ...SELECTOR_KEYWORDS,
    ...hosts.map(({ name }) => name),
    ...roles.flatMap(([role, { aliases = [] }]) => [role, role.toLowerCase(), ...aliases]),
  ];
}

/** The names that a part of a scenario binds, given as plain data. */
export function namesBoundIn(data: unknown): string[] {
  if (typeof data === 'string')
    return [...data.matchAll(NAMED_CAPTURE)].map(([, captured]) => captured!);
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([key, value]) => {
    if (key === 'as' || key === 'terminal') return String(value);
    if (key === 'let' || key === 'workloads') return Object.keys(value ?? {});
    return namesBoundIn(value);
  });
}

export function unusedName(name: string, taken: readonly string[]): string {
  return taken.includes(name) ? unusedName(`${name}-again`, taken) : name;
}

/** Renames the handles of these steps that are `taken`, together with the references to them. */
export function withUnusedHandles<T>(steps: T, taken: readonly string[]): T {
  const bound = namesBoundIn(steps);
  const clashing = bound.filter((name) => taken.includes(name));
  const rename = (value: unknown, key = ''): unknown => {
    if (typeof value === 'string' && HANDLE_KEYS.includes(key) && clashing.includes(value))
      return unusedName(value, [...taken, ...bound]);
    if (Array.isArray(value)) return value.map((item) => rename(item));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, inner]) => [name, rename(inner, name)]),
    );
  };
  return clashing.length > 0 ? (rename(steps) as T) : steps;
}
