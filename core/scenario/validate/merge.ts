/**
 * Implements `extends` by merging YAML nodes, which keep their source locations. Hosts and sections merge
 * by key, configuration files become layers, plugin lists are concatenated, and other values are replaced.
 */

import type { ListNode, MapEntry, MapNode, SourceNode } from '../../plugin/values/source.ts';
import { toSourceNode } from '../load/plain.ts';
import { asList, entryOf } from './shape.ts';

/** The sections whose keys are merged. The value of each key is replaced as a whole. */
const SECTIONS = /^(network|disk|systemd|limits|startup|restart-times|software|stages)$/;
const CONCATENATED_LISTS = [
  'plugins',
  'without',
  'accepted-releases',
  'inherit-env',
  'secrets',
  'settled',
];

export function mergeClusters(base: MapNode, override: MapNode): MapNode {
  return mergeMaps(base, override, (key, below, above) => {
    if (key === 'hosts') return mergeInner(toHostMap(below), toHostMap(above), mergeHosts);
    if (key === 'conf') return mergeConf(below, above);
    if (key === 'programs' || key === 'services') return mergeInner(below, above, mergePrograms);
    if (CONCATENATED_LISTS.includes(key)) return concatLists(below, above);
    return SECTIONS.test(key) ? mergeInner(below, above, replace) : above;
  });
}

/** Adds a host without roles, unless the cluster has it. */
export function withHost(cluster: MapNode, name: string | undefined): MapNode {
  if (name === undefined || hostEntries(cluster).some(({ key }) => key === name)) return cluster;
  return mergeClusters(cluster, toSourceNode({ hosts: [name] }, cluster.at) as MapNode);
}

/** Converts a list of names to a map with empty values. */
export function toHostMap(node: SourceNode): SourceNode {
  if (node.kind !== 'list') return node;
  const entries = node.items.flatMap((item): MapEntry[] =>
    item.kind === 'scalar'
      ? [{ key: item.text, keyAt: item.at, value: { kind: 'map', entries: [], at: item.at } }]
      : [],
  );
  return entries.length === node.items.length ? { kind: 'map', entries, at: node.at } : node;
}

/** The entries of `hosts:`; none if it has another shape. */
export function hostEntries(cluster: MapNode): readonly MapEntry[] {
  const hosts = entryOf(cluster, 'hosts');
  const map = hosts && toHostMap(hosts.value);
  return map?.kind === 'map' ? map.entries : [];
}

type Combine = (key: string, below: SourceNode, above: SourceNode) => SourceNode;

const replace: Combine = (_key, _below, above) => above;

const mergeHosts: Combine = (_host, below, above) => mergeHost(below, above);

/** Merges two entries of one host. A new list of roles also replaces those that were added to the old one. */
export function mergeHost(below: SourceNode, above: SourceNode): SourceNode {
  if (below.kind !== 'map' || above.kind !== 'map') return above;
  const hasNewList = entryOf(above, 'roles') ?? entryOf(above, 'daemons');
  const entries = below.entries.filter(({ key }) => !(hasNewList && key === 'add-roles'));
  return mergeMaps({ ...below, entries }, above, (key, lower, upper) => {
    if (key === 'add-roles') return concatLists(lower, upper);
    return key === 'conf' ? mergeConf(lower, upper) : upper;
  });
}

/** Merges maps at every depth, except that each state and operation is replaced as a whole. */
const mergePrograms: Combine = (key, below, above) => {
  const hasLines = key === 'states' || key === 'exclusive' || key === 'operations';
  return mergeInner(below, above, hasLines ? replace : mergePrograms);
};

/** Merges two `conf:` values file by file. A folder counts as one layer of every file that it contains. */
function mergeConf(below: SourceNode, above: SourceNode): SourceNode {
  if (below.kind !== 'map' || above.kind !== 'map') return concatLists(below, above);
  return mergeMaps(below, above, (_file, lower, upper) => concatLists(lower, upper));
}

function concatLists(below: SourceNode, above: SourceNode): ListNode {
  return { kind: 'list', items: [...asList(below), ...asList(above)], at: above.at };
}

function mergeInner(below: SourceNode, above: SourceNode, combine: Combine): SourceNode {
  return below.kind === 'map' && above.kind === 'map' ? mergeMaps(below, above, combine) : above;
}

function mergeMaps(below: MapNode, above: MapNode, combine: Combine): MapNode {
  const unmergedAbove = new Map(above.entries.map((entry) => [entry.key, entry]));
  const entries = below.entries.map((entry) => {
    const override = unmergedAbove.get(entry.key);
    unmergedAbove.delete(entry.key);
    return override
      ? { ...override, value: combine(entry.key, entry.value, override.value) }
      : entry;
  });
  return { kind: 'map', entries: [...entries, ...unmergedAbove.values()], at: above.at };
}
