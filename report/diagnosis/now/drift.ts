/**
 * Finds configuration drift: a property or file that a role uses, on which its hosts agreed before a step, and do not
 * agree now.
 *
 * Hosts are compared only with those that started with the same value. If d1 and d2 had one data directory and d3
 * another, an edit on d1 is drift between d1 and d2, and an edit on d3 is none.
 *
 * A file that a plugin derives for each host, such as `myid`, has the opposite problem too: it was unique, and a step
 * has made it a duplicate.
 */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import { mayBeSecret } from '../../../core/base/util/secret-names.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { Drift, DriftVariant } from '../../../core/result/failure-facts.ts';
import { HOSTS_FILE } from '../../../core/simulator/host/network/address-change.ts';
import type { HostInspector } from '../../../core/trace/calls/read-log.ts';
import { keysIn } from '../causes/changes.ts';
import { concernsOnlyOtherRoles } from '../causes/script-edits.ts';
import type { SymptomSources } from '../causes/symptoms.ts';
import { type EditedFile, readEditedFiles } from './edited-files.ts';

/** A property, or else a whole file, with its value on each host of a role. */
interface Comparison {
  readonly file: EditedFile;
  /** The file's name under `conf:`, if a plugin declares it. */
  readonly confName: string | undefined;
  readonly role: string;
  readonly key?: string;
  readonly values: readonly HostValue[];
}

interface HostValue {
  readonly host: HostPlan;
  readonly before: string | undefined;
  readonly now: string | undefined;
  /** What applies if the property is not set. */
  readonly fallback?: string | undefined;
}

export async function findDrift(inspect: HostInspector, sources: SymptomSources): Promise<Drift[]> {
  const { cluster, registry } = sources.traceIndex.sources;
  const roles = unique(cluster.hosts.flatMap((host) => host.roles));
  const files = await readEditedFiles(inspect, sources);

  const drifts = files
    .flatMap((file) => roles.flatMap((role) => comparisonsOf(file, role, registry)))
    .flatMap((comparison) => driftOf(comparison, sources) ?? []);

  return mergeRoles(drifts);
}

/** One for each edited property, or one for the whole file if some copy cannot be read as properties. */
function comparisonsOf(file: EditedFile, role: string, registry: Registry): Comparison[] {
  const copies = file.copies.filter(({ host }) => host.roles.includes(role));
  const [confName, declared] =
    [...registry.configurationFiles].find(([, { definition }]) => definition.path === file.path) ??
    [];
  // What a daemon writes is its data, which differs between hosts all the time.
  const isData = !declared && file.copies.some(({ isWrittenByDaemon }) => isWrittenByDaemon);
  if (copies.length < 2 || isData) return [];

  const parsed = copies.flatMap(({ host, before, now }) => {
    const oldKeys = keysIn(before, declared?.definition);
    const newKeys = now !== undefined && keysIn(now, declared?.definition);
    return oldKeys && newKeys ? { host, oldKeys, newKeys } : [];
  });
  if (!confName || parsed.length < copies.length) return [{ file, confName, role, values: copies }];

  const editedKeys = parsed.flatMap(({ oldKeys, newKeys }) =>
    [...newKeys.keys(), ...oldKeys.keys()].filter((key) => oldKeys.get(key) !== newKeys.get(key)),
  );
  return unique(editedKeys).map((key) => {
    const values = parsed.map(({ host, oldKeys, newKeys }) => ({
      host,
      before: oldKeys.get(key),
      now: newKeys.get(key),
      fallback: keyCatalogue(registry).defaultOf({ file: confName, key }, host),
    }));
    return { file, confName, role, key, values };
  });
}

function driftOf(comparison: Comparison, sources: SymptomSources): Drift | undefined {
  const { file, role, key, values } = comparison;
  const { registry, stepAt } = sources.traceIndex.sources;

  const diverged = groupBy(values, oldValue).filter((peers) => groupBy(peers, newValue).length > 1);
  const affected = diverged.length > 0 ? diverged.flat() : duplicates(comparison, registry);
  const lastEdit = file.edits.findLast(
    (edit) =>
      affected.some(({ host }) => host.index === edit.lane) &&
      (key === undefined || edit.key === undefined || edit.key === key),
  );
  if (!lastEdit || !isUsedByRole(comparison, sources)) return undefined;

  const { at } = stepAt(lastEdit.step!.data.path)!;
  return {
    kind: diverged.length > 0 ? 'differs' : 'duplicate',
    roles: [role],
    path: file.path,
    ...(key !== undefined && { key }),
    variants: groupBy(affected, newValue).map((alike) => variantOf(alike, comparison, registry)),
    place: { file: at.file, line: at.line },
  };
}

function oldValue({ before, fallback }: HostValue): string {
  return comparable(before ?? fallback);
}

function newValue({ now, fallback }: HostValue): string {
  return comparable(now ?? fallback);
}

/** Lines of comments and a final line break make no difference, but an empty value differs from none. */
function comparable(value: string | undefined): string {
  return JSON.stringify(value?.replace(/^#.*\n/gm, '').trimEnd() ?? null);
}

/** The hosts that now share the content of a derived file that was unique to each. */
function duplicates({ file, values }: Comparison, { configurationFiles }: Registry): HostValue[] {
  const wasUnique = groupBy(values, oldValue).length === values.length;
  const sharing = groupBy(values, newValue).filter((alike) => alike.length > 1 && alike[0]!.now);
  if (!wasUnique || sharing.length === 0) return [];

  const { host } = values[0]!;
  const isDerived = Object.keys(host.conf).some(
    (name) => configurationFiles.get(name)?.definition.beside?.(host)[file.path] !== undefined,
  );
  return isDerived ? sharing.flat() : [];
}

function isUsedByRole(
  { file: { path }, confName, role, key, values }: Comparison,
  { traceIndex, usage }: SymptomSources,
): boolean {
  // The resolver reads this file on behalf of every program.
  if (path === HOSTS_FILE) return true;

  const { registry } = traceIndex.sources;
  const isForOtherRoles =
    confName?.endsWith('.sh') &&
    values.every((copy) => concernsOnlyOtherRoles(copy, role, registry));
  if (isForOtherRoles) return false;

  return values.some(({ host }) => {
    const hasOpened = usage.hasUsed({ lane: host.index, program: role }, path, 0);
    if (!confName) return hasOpened;

    // A daemon does not open the files that its start script reads, but its plugin declares them.
    const setting = { file: confName, key };
    const isLoaded =
      hasOpened ||
      registry.plugins.some(({ procedures }) => procedures?.[role]?.reads(setting, host));
    return isLoaded && (!key || keyCatalogue(registry).isReadBy(role, setting, host));
  });
}

function variantOf(
  alike: readonly HostValue[],
  { confName = '', key }: Comparison,
  registry: Registry,
): DriftVariant {
  const hosts = alike.map(({ host }) => host.name);
  const value = alike.find(({ now }) => now !== undefined)?.now;
  if (value === undefined) return { hosts, state: 'absent' };
  if (value.trim() === '') return { hosts, state: 'empty' };

  // A file, or a property that no plugin declares, may hold a secret that the mask does not recognise.
  const { type, isSimulated } = keyCatalogue(registry).about({ file: confName, key });
  const isQuotable = key && type && isSimulated && !mayBeSecret(key, value);
  const isChanged = alike.some((hostValue) => oldValue(hostValue) !== newValue(hostValue));

  return { hosts, state: isChanged ? 'changed' : 'unchanged', ...(isQuotable && { value }) };
}

/** Roles that share hosts see the same drift. It is kept once, for the roles with the most hosts. */
function mergeRoles(drifts: readonly Drift[]): Drift[] {
  const hostsOf = ({ variants }: Drift) => variants.flatMap(({ hosts }) => hosts);
  const covers = (wide: Drift, narrow: Drift) =>
    hostsOf(narrow).every((host) => hostsOf(wide).includes(host));

  return groupBy(drifts, ({ kind, path, key }) => `${kind} ${path} ${key}`).flatMap((related) => {
    const widest = related.filter(
      (drift) => !related.some((other) => covers(other, drift) && !covers(drift, other)),
    );
    return groupBy(widest, (drift) => hostsOf(drift).join()).map((alike) => ({
      ...alike[0]!,
      roles: alike.flatMap(({ roles }) => roles),
    }));
  });
}
