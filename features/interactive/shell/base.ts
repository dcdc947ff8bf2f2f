/** Builds the base scenario of a shell session: a header without steps. `:save` appends the steps. */

import { basename, dirname, resolve } from 'node:path';
import {
  Document,
  isMap,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parseDocument,
  Scalar,
  type YAMLMap,
} from 'yaml';
import { isPath, relativeReference } from '../../../core/base/util/paths.ts';
import type { Files } from '../../../core/scenario/load/files.ts';
import { findPackagedCluster } from '../../../core/scenario/load/packaged-clusters.ts';
import { isClusterName } from '../../../core/scenario/named-clusters.ts';
import { STAGES_BEFORE_RUNNING } from '../../../core/scenario/uptime.ts';

/** The keys of a scenario that describe the setup, in the order in which they are written. */
const HEADER_KEYS = ['params', 'cluster', 'start', 'uptime', 'seed', 'without', 'let'];

export interface BaseOverrides {
  readonly start: string | undefined;
  readonly seed: number | undefined;
  /** A host without roles that the session has, although its cluster file does not. */
  readonly addedHost?: string | undefined;
  /** Whether the source is a text without a file, to which a scenario could refer. */
  readonly isInline?: boolean;
}

/** A scenario without steps, with paths relative to `file`. */
export function formatBaseScenario(file: string, source: string, overrides: BaseOverrides): string {
  return `${formatHeader(buildHeader(file, source, overrides))}timeline: []\n`;
}

export function formatScenarioHeader(
  file: string,
  source: string,
  overrides: BaseOverrides,
  saved: { readonly path: string; readonly name: string },
  files?: Files,
): string {
  const header = buildHeader(file, source, overrides);
  rebasePaths(header, dirname(resolve(file)), dirname(resolve(saved.path)), files);
  return formatHeader(header, saved.name);
}

function buildHeader(file: string, source: string, overrides: BaseOverrides): YAMLMap {
  const { start, seed, addedHost, isInline } = overrides;
  const document = parseDocument(source);
  const map = document.contents as unknown as YAMLMap;
  const isScenario = map.has('timeline') || map.has('cluster');
  const header = new Document({}).contents as unknown as YAMLMap;
  const pairs = isScenario ? (map.items as Pair<Scalar, Node>[]) : [];
  header.items = pairs.filter((pair) => indexInHeader(pair) >= 0);
  const reference = new Scalar(isClusterName(file) ? file : `./${basename(file)}`);
  if (!isScenario) header.set('cluster', isInline ? map : reference);
  if (addedHost !== undefined) addHost(header, addedHost, document);
  if (start !== undefined) header.set('start', start);
  if (start !== undefined && STAGES_BEFORE_RUNNING.includes(start)) header.delete('uptime');

  if (seed !== undefined) {
    header.delete('seed');
    if (seed !== 1) header.set('seed', seed);
  }

  header.items.sort((a, b) => indexInHeader(a) - indexInHeader(b));
  return header;
}

function addHost(header: YAMLMap, name: string, document: Document): void {
  const written = header.get('cluster', true);
  const cluster = (isMap(written) ? written : document.createNode({ extends: written })) as YAMLMap;
  const hosts: unknown = cluster.get('hosts', true) ?? document.createNode([], { flow: true });

  if (isSeq(hosts)) hosts.add(name);
  else if (isMap(hosts)) hosts.set(name, document.createNode({}));
  cluster.set('hosts', hosts);
  header.set('cluster', cluster);
}

function indexInHeader({ key }: { readonly key: unknown }): number {
  return HEADER_KEYS.indexOf(String((key as Scalar).value ?? key));
}

function formatHeader(header: YAMLMap, name?: string): string {
  const document = new Document(name === undefined ? {} : { name });
  (document.contents as unknown as YAMLMap).items.push(...header.items);
  return document.toString({ lineWidth: 0 });
}

function rebasePaths(header: YAMLMap, from: string, to: string, files?: Files): void {
  if (from === to) return;

  const cluster = header.get('cluster', true) as Node | undefined;
  const base = isMap(cluster) ? cluster.get('extends', true) : cluster;
  const isPackaged =
    files && isScalar(base) && findPackagedCluster(String(base.value), from, files);
  if (!isPackaged) rebasePath(base, from, to);
  if (!isMap(cluster)) return;

  rebasePath(cluster.get('source', true), from, to);
  const compose = cluster.get('compose', true) as unknown;
  for (const path of isSeq(compose) ? compose.items : [compose]) rebasePath(path, from, to);
  const plugins = cluster.get('plugins', true) as unknown;
  for (const plugin of isSeq(plugins) ? plugins.items : []) {
    if (isScalar(plugin) && isPath(String(plugin.value))) rebasePath(plugin, from, to);
  }
  rebaseConfPaths(cluster.get('conf', true), from, to);

  const hosts = cluster.get('hosts', true) as unknown;
  for (const { value } of isMap(hosts) ? hosts.items : []) {
    if (isMap(value)) rebaseConfPaths(value.get('conf', true), from, to);
  }
}

/** Rewrites the file paths under `conf:` for a new folder. A path is a single-line string, alone or in a list. */
function rebaseConfPaths(conf: unknown, from: string, to: string): void {
  for (const { value } of isMap(conf) ? conf.items : []) {
    for (const layer of isSeq(value) ? value.items : [value]) {
      const isBlock = isScalar(layer) && String(layer.type).startsWith('BLOCK');
      if (isScalar(layer) && !isBlock) rebasePath(layer, from, to);
    }
  }
}

function rebasePath(node: unknown, from: string, to: string): void {
  if (!isScalar(node) || isClusterName(String(node.value))) return;
  node.value = relativeReference(to, resolve(from, String(node.value)));
}
