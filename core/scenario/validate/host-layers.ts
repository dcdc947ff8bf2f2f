/**
 * Turns `hosts:` of a cluster, and of those that it extends, into one entry for each host. A later entry for a host
 * changes the earlier one, whether that is in the extended cluster or in a range of the same file.
 *
 * An extension is a file with `extends`. A correction is a file with `source`, whose entries change the imported hosts;
 * it can add a host only by listing that host's roles.
 */

import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { expandRanges, hasRange } from '../../plugin/values/host-range.ts';
import { didYouMean, unknownNameHint } from '../../plugin/values/names.ts';
import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, SourceNode, Span } from '../../plugin/values/source.ts';
import { hostEntries, mergeHost } from './merge.ts';
import { entryOf, itemsAt } from './shape.ts';

/** The value that takes a host out of the cluster. */
export const REMOVED = 'removed';

/** A `roles:` that has replaced an earlier list. */
export interface ReplacedRoles {
  readonly host: string;
  readonly earlier: readonly string[];
  readonly at: Span;
}

export class HostLayers {
  /** The hosts that a cluster adds to the one that it extends. */
  readonly added: MapEntry[] = [];
  readonly replaced: ReplacedRoles[] = [];
  /** Set if an extending file is the first to assign roles: the inherited hosts, and the location of those roles. */
  firstRoles: { readonly hosts: readonly MapEntry[]; readonly at: Span } | undefined;
  private readonly hosts = new Map<string, MapEntry>();

  /** The imported hosts that have files of their own. */
  private withOwnFiles: readonly string[] = [];
  private isImported = false;

  constructor(private readonly reporter: ProblemSink) {}

  addImported(cluster: MapNode): void {
    this.add(cluster);
    this.isImported = true;
    const entries = [...this.hosts.values()].filter(({ value }) => fieldOf(value, 'conf'));
    this.withOwnFiles = entries.map(({ key }) => key);
  }

  /**
   * Adds the hosts of one file. The file that it extends must be added first. Returns false after reporting why some
   * hosts are missing; the caller should then stop, or every reference to them would be another error.
   * @param mayLackHosts true if the file's corrections were written for another version of the imported source
   */
  add(cluster: MapNode, mayLackHosts = false): boolean {
    const isCorrection = entryOf(cluster, 'source') !== undefined;
    const isExtension = entryOf(cluster, 'extends') !== undefined;
    if (isExtension) this.noteFirstRoles(cluster);
    this.correctOwnFiles(cluster);

    const addHost = (entry: MapEntry) => {
      const earlier = this.hosts.get(entry.key);
      if (earlier) this.change(earlier, entry);
      else if (isCorrection && !listsRoles(entry.value)) {
        if (!mayLackHosts) this.reportNotInSource(entry);
      } else if (this.canBeNew(entry)) {
        this.hosts.set(entry.key, entry);
        if (isExtension) this.added.push(entry);
      }
    };

    const limit = SIZE_LIMITS.hosts.most;
    let isComplete = true;
    for (const hostOrRange of hostEntries(cluster)) {
      const entries = this.expand(hostOrRange);
      isComplete &&= entries.length > 0;
      if (isComplete) for (const entry of entries) addHost(entry);
      if (this.hosts.size <= limit) continue;
      report(this.reporter, 'cluster/too-many-hosts', { limit }, hostOrRange.keyAt);
      return false;
    }

    return isComplete;
  }

  /** Puts the hosts into the merged cluster. A `hosts:` of the wrong shape stays, so that it is reported. */
  applyTo(cluster: MapNode, hosts: readonly MapEntry[] = [...this.hosts.values()]): MapNode {
    if (hostEntries(cluster).length === 0) return cluster;
    const withHosts = (entry: MapEntry): MapEntry => ({
      ...entry,
      value: { kind: 'map', entries: hosts, at: entry.value.at },
    });
    const entries = cluster.entries.map((entry) =>
      entry.key === 'hosts' ? withHosts(entry) : entry,
    );
    return { ...cluster, entries };
  }

  /**
   * Applies the cluster-wide `conf:` on top of imported per-host files too, since the user cannot see which hosts have
   * such files.
   */
  private correctOwnFiles(cluster: MapNode): void {
    const conf = entryOf(cluster, 'conf');
    if (!conf) return;
    const override: MapNode = { kind: 'map', entries: [conf], at: conf.keyAt };
    for (const entry of this.withOwnFiles.flatMap((name) => this.hosts.get(name) ?? []))
      this.hosts.set(entry.key, { ...entry, value: mergeHost(entry.value, override) });
  }

  /** Reports a correction for a host that the source lacks. An empty entry changes nothing, and is allowed. */
  private reportNotInSource({ key: host, keyAt, value }: MapEntry): void {
    if (value.kind === 'map' && value.entries.length === 0) return;
    const hint = didYouMean(host, [...this.hosts.keys()]);
    report(this.reporter, 'cluster/host-not-in-source', { host }, keyAt, hint);
  }

  private noteFirstRoles(extension: MapNode): void {
    const hasRoles = ({ value }: MapEntry) => writtenRoles(value).length > 0;
    const hosts = [...this.hosts.values()];
    const firstWithRoles = hostEntries(extension).find(hasRoles);
    if (firstWithRoles && !hosts.some(hasRoles))
      this.firstRoles = { hosts, at: firstWithRoles.keyAt };
  }

  private change(earlier: MapEntry, entry: MapEntry): void {
    const { key: host, value } = entry;
    if (isRemoval(value)) {
      this.hosts.delete(host);
      return;
    }
    const roles = fieldOf(value, 'roles');
    if (roles) this.replaced.push({ host, earlier: writtenRoles(earlier.value), at: roles.keyAt });
    // If the import wrote `daemons`, treat the user's `roles` as `daemons`. Otherwise the imported list would win.
    const override =
      this.isImported && fieldOf(earlier.value, 'daemons') ? asDaemons(value) : value;
    this.hosts.set(host, { ...entry, value: withRoleList(mergeHost(earlier.value, override)) });
  }

  /** Reports a change of a host that does not exist, since its name is probably misspelt. */
  private canBeNew({ key: host, keyAt, value }: MapEntry): boolean {
    const onlyAdds = fieldOf(value, 'add-roles') && !fieldOf(value, 'roles');
    if (!onlyAdds && !isRemoval(value)) return true;
    const hostNames = [...this.hosts.keys()];
    const hint = hostNames.length > 0 ? unknownNameHint(host, hostNames, 'hosts') : undefined;
    const word = onlyAdds ? 'add-roles' : REMOVED;
    report(this.reporter, 'cluster/no-such-host', { host, word }, keyAt, hint);
    return false;
  }

  private expand(entry: MapEntry): MapEntry[] {
    if (!hasRange(entry.key)) return [entry];
    const names = expandRanges(entry.key, entry.keyAt, this.reporter);
    if (!names) return [];
    const { value } = entry;
    const ip = fieldOf(value, 'ip');
    if (!ip || value.kind !== 'map') return names.map((key) => ({ ...entry, key }));
    const addresses = this.expandAddresses(ip, names.length);
    const sharedFields = value.entries.filter((field) => field !== ip);
    return names.map((key, index) => {
      const entries = sharedFields.concat(addresses[index] ?? []);
      return { ...entry, key, value: { ...value, entries } };
    });
  }

  /** Splits `ip: "10.0.0.[1:20]"` into an `ip` for each host of a range. */
  private expandAddresses(ip: MapEntry, count: number): MapEntry[] {
    const { value } = ip;
    const { at } = value;
    const texts = value.kind === 'scalar' ? expandRanges(value.text, at, this.reporter) : [];
    if (!texts) return [];
    if (texts.length !== count) report(this.reporter, 'cluster/range-addresses', { count }, at);
    return texts.map((text) => ({ ...ip, value: { kind: 'scalar', text, at } }));
  }
}

function isRemoval(host: SourceNode): boolean {
  return host.kind === 'scalar' && host.text === REMOVED;
}

function listsRoles(host: SourceNode): boolean {
  return (fieldOf(host, 'roles') ?? fieldOf(host, 'daemons')) !== undefined;
}

function asDaemons(host: SourceNode): SourceNode {
  if (host.kind !== 'map' || fieldOf(host, 'daemons')) return host;
  const renamed = (field: MapEntry) =>
    field.key === 'roles' ? { ...field, key: 'daemons' } : field;
  return { ...host, entries: host.entries.map(renamed) };
}

function fieldOf(host: SourceNode, key: string): MapEntry | undefined {
  return host.kind === 'map' ? entryOf(host, key) : undefined;
}

/** Gives `add-roles` a list to add to, so that the merged cluster is also valid without the files that it came from. */
function withRoleList(host: SourceNode): SourceNode {
  const added = fieldOf(host, 'add-roles');
  if (!added || host.kind !== 'map' || fieldOf(host, 'roles')) return host;
  const roles: MapEntry = {
    ...added,
    key: 'roles',
    value: { kind: 'list', items: [], at: host.at },
  };
  return { ...host, entries: [...host.entries, roles] };
}

function writtenRoles(host: SourceNode): string[] {
  if (host.kind !== 'map') return [];
  const nodes = [...itemsAt(host, 'roles'), ...itemsAt(host, 'add-roles')];
  return nodes.filter((node) => node.kind === 'scalar').map(({ text }) => text);
}
