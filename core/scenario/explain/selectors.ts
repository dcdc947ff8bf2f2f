/** Describes which hosts each selector of a scenario can select, without running the scenario. */

import { describeSelector, type Selector } from '../../plugin/matchers/selector.ts';
import { formatList } from '../../plugin/values/problem.ts';
import type { ClusterModel, ScenarioModel } from '../model.ts';
import { monitoredChecks } from '../monitors.ts';

type RoleSelector = Extract<Selector, { kind: 'role' }>;

/** Lists each selector once, in order of first use. Plain host names are omitted. */
export function explainSelectors(
  scenario: ScenarioModel,
): { readonly text: string; readonly meaning: string }[] {
  const { cluster } = scenario;
  const meanings = new Map<string, string>();
  const { bindings, workloads, timeline, eventually } = scenario;
  const parts = [bindings, workloads, timeline, monitoredChecks(scenario), eventually];
  for (const selector of selectorsIn(parts)) {
    const meaning = meaningOf(selector, cluster);
    const text = describeSelector(selector);
    if (meaning !== undefined && !meanings.has(text)) meanings.set(text, meaning);
  }
  return [...meanings].map(([text, meaning]) => ({ text, meaning }));
}

function selectorsIn(value: unknown): Selector[] {
  if (typeof value !== 'object' || value === null) return [];
  // `count` only counts matches, so its selector needs no explanation.
  if ('expectation' in value && value.expectation === 'count') return [];
  if (isSelector(value))
    return value.kind === 'list' && !value.name ? selectorsIn(value.items) : [value];
  return Object.values(value).flatMap(selectorsIn);
}

/** Recognises the selectors that need an explanation by their shape, since `selectorsIn` walks arbitrary model data. */
function isSelector(value: object): value is Selector {
  const { kind } = value as { readonly kind?: unknown };
  if (kind === 'role') return 'quantifier' in value;
  if (kind === 'list') return 'items' in value;
  return (kind === 'all' || kind === 'rest') && Object.keys(value).length === 1;
}

function meaningOf(selector: Selector, cluster: ClusterModel): string | undefined {
  const names = cluster.hosts.map(({ name }) => name);
  switch (selector.kind) {
    case 'all':
      return `${formatList(names)}, in this order`;
    case 'rest':
      return 'the hosts that the other side of the fault does not name';
    case 'list':
      return String(formatList(selector.items.map(describeSelector), 'and', 20));
    case 'role':
      return roleMeaning(selector, cluster);
    default:
      return undefined;
  }
}

function roleMeaning(selector: RoleSelector, cluster: ClusterModel): string {
  const { quantifier, role, among } = selector;
  const owners = cluster.hosts
    .filter(({ name, roles }) => roles.includes(role) && (among?.hosts.includes(name) ?? true))
    .map(({ name }) => name);
  const candidates = owners.length === 0 ? 'any host where it runs' : formatList(owners, 'or', 20);
  const clause = `${describeCriteria(selector)} when the step begins: ${candidates}`;

  if (quantifier === 'one') return `the one host ${clause}`;
  if (quantifier === 'each') return `every host ${clause.replace(' or ', ' and ')}`;
  if (quantifier === 'any') return `one host ${clause}, chosen by the seed`;
  if (typeof quantifier === 'object')
    return `${quantifier.count} hosts ${clause}, chosen by the seed`;
  return `a ${quantifier} of the hosts ${clause}, chosen by the seed`;
}

/** For example, `whose NameNode is active`. */
function describeCriteria({ state, role, group, holds, includesDead }: RoleSelector): string {
  const hasRole = includesDead ? `that should run a ${role}` : `with a ${role}`;

  const criteria = [state === undefined ? hasRole : `whose ${role} is ${state}`];
  if (group) criteria.push(`of ${group}`);
  if (holds) criteria.push(`that holds ${holds}`);
  return criteria.join(' ');
}
