/**
 * Fills the tables in docs/reference/roles/, which has a page for each role of HDFS, YARN and HBase. A key or event
 * belongs to a role if one of the role's source files names it. A key that is on no page is an error.
 */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import type { EventDefinition, RoleDefinition } from '../../core/plugin/declarations/define.ts';
import type { KeyFolder } from '../../core/plugin/index.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { eventTemplate } from '../../core/scenario/schema/sentences.ts';
import { asSentence } from '../../core/scenario/schema/words.ts';
import type { HadoopKey, KeyKind } from '../../plugins/hadoop-common/conf/hadoop-key.ts';
import { UNIT_NAMES } from '../../plugins/hadoop-common/conf/values.ts';
import { commonKeys } from '../../plugins/hadoop-common/keys.ts';
import { hbaseKeys } from '../../plugins/hbase/conf/keys.ts';
import { hdfsKeys } from '../../plugins/hdfs-ha/keys/index.ts';
import { capacityKeys } from '../../plugins/yarn-ha/keys/capacity-scheduler.ts';
import { yarnKeys } from '../../plugins/yarn-ha/keys/index.ts';
import { builtInRegistry } from '../schemas/schema-pages.ts';
import { code, filledIn, table, typeWords } from './markdown.ts';

const KEYS: readonly HadoopKey<unknown>[] = Object.values({
  ...commonKeys,
  ...hdfsKeys,
  ...yarnKeys,
  ...capacityKeys,
  ...hbaseKeys,
});

interface RolePage {
  /** The role, as `jps` prints it; clients are no role. */
  readonly role?: string;
  /** The folders of its source. */
  readonly sources: readonly string[];
}

const HDFS = 'plugins/hdfs-ha';
const YARN = 'plugins/yarn-ha';
const HBASE = 'plugins/hbase';
const COMMON = 'plugins/hadoop-common';
const SHARED = [
  'ipc',
  'http',
  'conf',
  'log',
  'daemon',
  'install.ts',
  'tool',
  'scripts',
  'security',
];

const PAGES: Readonly<Record<string, RolePage>> = {
  'namenode.md': {
    role: 'NameNode',
    sources: [
      `${HDFS}/namenode`,
      `${HDFS}/nameservices.ts`,
      `${HDFS}/administrators.ts`,
      `${HDFS}/block-tokens.ts`,
      `${HDFS}/webhdfs/namenode-web-hdfs.ts`,
      `${HDFS}/webhdfs/web-login.ts`,
      `${COMMON}/net`,
      'plugins/journalnode/client',
    ],
  },
  'journalnode.md': { role: 'JournalNode', sources: ['plugins/journalnode/server'] },
  'zkfc.md': {
    role: 'DFSZKFailoverController',
    sources: [
      `${HDFS}/zkfc`,
      `${HDFS}/administrators.ts`,
      `${COMMON}/ha`,
      `${HDFS}/nameservices.ts`,
      `${HDFS}/namenode/startup/kerberos-login.ts`,
    ],
  },
  'secondarynamenode.md': {
    role: 'SecondaryNameNode',
    sources: [`${HDFS}/secondary`],
  },
  'datanode.md': {
    role: 'DataNode',
    sources: [
      `${HDFS}/datanode`,
      `${HDFS}/transfer`,
      `${HDFS}/webhdfs/datanode-web-hdfs.ts`,
      `${HDFS}/namenode/storage/storage-info.ts`,
      `${HDFS}/block-tokens.ts`,
    ],
  },
  'resourcemanager.md': {
    role: 'ResourceManager',
    sources: [`${YARN}/resourcemanager`, `${YARN}/client`, `${COMMON}/net`],
  },
  'nodemanager.md': { role: 'NodeManager', sources: [`${YARN}/nodemanager`] },
  'hmaster.md': {
    role: 'HMaster',
    sources: [`${HBASE}/master`, `${HBASE}/server`, `${HBASE}/zookeeper`, `${HBASE}/fs`],
  },
  'hregionserver.md': {
    role: 'HRegionServer',
    sources: [`${HBASE}/regionserver`, `${HBASE}/server`, `${HBASE}/zookeeper`, `${HBASE}/fs`],
  },
  'hbase-clients.md': {
    sources: [`${HBASE}/client`, `${HBASE}/shell`, `${HBASE}/scripts`, `${HBASE}/zookeeper`],
  },
  'clients.md': {
    sources: [`${HDFS}/client`, `${HDFS}/commands`, `${HDFS}/workloads`, `${HDFS}/nameservices.ts`],
  },
};

/** The code that all Hadoop processes share, such as RPC. */
const OVERVIEW: RolePage = { sources: SHARED.map((name) => `${COMMON}/${name}`) };

/** The page of a role, from docs/reference/roles/. */
export function pageOfRole(role: string): string {
  const [file = 'README.md'] = Object.entries(PAGES).find(([, page]) => page.role === role) ?? [];
  return file;
}

/** The generator of each page, by path. */
export async function rolePages(): Promise<Readonly<Record<string, () => string>>> {
  const registry = await builtInRegistry();
  const pages = Object.entries(PAGES).map(([name, page]) => {
    const file = `docs/reference/roles/${name}`;
    return [file, () => filledIn(file, blocksOf(page, registry))] as const;
  });
  const overview = 'docs/reference/roles/README.md';
  const blocks = () => ({ keys: keyTable(keysIn(OVERVIEW)), inert: inertTable() });
  return Object.fromEntries([...pages, [overview, () => filledIn(overview, blocks())]]);
}

function blocksOf(page: RolePage, registry: Registry): Record<string, string> {
  const keys = { keys: keyTable(keysIn(page)) };
  const role = page.role === undefined ? undefined : registry.roles.get(page.role)?.definition;
  if (!role) return keys;
  const events = eventsIn(page, registry);
  return {
    role: facts(page.role ?? '', role),
    ...keys,
    ...(events.length > 0 && {
      events: eventTable(events),
      invariants: invariantList(events, registry),
    }),
    ...(role.hooks && { hooks: hookList(role) }),
  };
}

/** A host without configuration, for the default of a port. */
const BARE = { name: 'm1', address: '192.168.0.2', index: 1, conf: {} };

function facts(name: string, role: RoleDefinition): string {
  const { states, startedWith, startup } = role;
  const webPort = role.webPort?.(BARE);
  const seconds = (ms: number) => `${ms / 1_000} s`;
  const starts = startup && `${seconds(startup.minMs)} to ${seconds(startup.maxMs)}`;
  return table(
    ['', ''],
    [
      ['`jps` prints', code(name)],
      ['Started with', code(startedWith ?? name)],
      ['States', states.map(code).join(', ')],
      ...(webPort === undefined ? [] : [['Web pages', `port ${webPort}`]]),
      ['Startup time', starts ?? '0'],
    ],
  );
}

// --- Keys -------------------------------------------------------------------------------------

function keysIn(page: RolePage): HadoopKey<unknown>[] {
  const text = filesOf(page).map(sourceOf).join('\n');
  const names = new Set([...text.matchAll(/'([\w.*-]+)'/g)].map(([, name]) => name));
  const named = KEYS.filter(({ name }) => names.has(name));
  if (page === OVERVIEW) named.push(...inDefaults());
  return named.filter((key) => !key.inert).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** The keys that other keys' defaults refer to, such as `${hadoop.tmp.dir}`. */
function inDefaults(): HadoopKey<unknown>[] {
  const defaults = KEYS.map((key) => key.default ?? '').join(' ');
  const names = [...defaults.matchAll(/\$\{((?:hadoop|yarn)[\w.-]+)\}/g)].map(
    ([, name = '']) => name,
  );
  return [...new Set(names)].flatMap((name) => KEYS.find((key) => key.name === name) ?? []);
}

const TAKES: Readonly<Record<KeyKind, string>> = {
  class: 'class',
  classes: 'list of classes',
  text: 'string',
  list: 'comma-separated list',
  choice: 'keyword',
  number: 'integer',
  float: 'number',
  bool: '`true` or `false`',
  time: 'time',
  size: 'size',
};

const SUFFIX = { nameservice: '¹', namenode: '²', id: '' } as const;

function keyTable(keys: readonly HadoopKey<unknown>[]): string {
  const rows = keys.map((key) => [
    `${code(key.name)}${key.suffixed ? SUFFIX[key.suffixed] : ''}`,
    takes(key),
    key.default === undefined || key.default === '' ? '' : code(key.default),
    asSentence(key.about) + (key.folder ? ` ${folderSentence(key.folder)}` : ''),
  ]);
  return table(['Property', 'Type', 'Default', 'Meaning'], rows);
}

function folderSentence({ openedBy, ifUnusable, mustExist }: KeyFolder): string {
  const effect = {
    ends: `the ${openedBy} does not start`,
    'volume-fails': `the ${openedBy} treats it as a failed volume`,
    unhealthy: `the ${openedBy} skips it, and becomes unhealthy if too few remain`,
    'jobs-fail': 'jobs fail',
    'files-stay': `the ${openedBy} leaves the files where they are`,
  }[ifUnusable];
  return `If the directory is ${mustExist ? 'missing or ' : ''}not writable, ${effect}.`;
}

function takes({ kind, choices, unit, bare }: HadoopKey<unknown>): string {
  if (choices) return choices.map(code).join(', ');
  if (unit === undefined) return TAKES[kind];
  return bare ? UNIT_NAMES[unit] : `duration such as \`30s\`, or ${UNIT_NAMES[unit]}`;
}

/** The keys that no role reads, because they have no effect in the simulation. */
function inertTable(): string {
  const shown = new Set([...Object.values(PAGES), OVERVIEW].flatMap(keysIn));
  const rest = KEYS.filter((key) => !shown.has(key));
  const lost = rest.filter((key) => !key.inert).map(({ name }) => name);
  if (lost.length > 0) throw new Error(`docs/reference/roles: no role reads ${lost.join(', ')}`);
  return keyTable(rest);
}

// --- Events -----------------------------------------------------------------------------------

type Event = readonly [kind: string, definition: EventDefinition];

/** The events that the role's sources emit. They may be named with or without the plugin prefix. */
function eventsIn(page: RolePage, registry: Registry): Event[] {
  const kinds = new Set<string>();
  for (const file of filesOf(page)) {
    const text = sourceOf(file);
    if (!/\bobserve\(/.test(text)) continue;
    const own = /^plugins\/([\w-]+)\//.exec(file)?.[1] ?? '';
    for (const [, name = ''] of text.matchAll(/'([\w/-]+)'/g)) {
      kinds.add(name.includes('/') ? name : `${own}/${name}`);
    }
  }
  return [...registry.events]
    .filter(([kind]) => kinds.has(kind))
    .map(([kind, { definition }]) => [kind, definition] as const);
}

function eventTable(events: readonly Event[]): string {
  const rows = events.map(([kind, event]) => [
    code(kind),
    code(eventTemplate(event) ?? 'depends on its fields'),
    Object.entries(event.fields)
      .map(([name, type]) => `\`${name}\` (${typeWords(type)})`)
      .join(', '),
  ]);
  return table(['Event', 'Text in reports', 'Fields'], rows);
}

/** Invariants that look at one of these events. */
function invariantList(events: readonly Event[], registry: Registry): string {
  const kinds = new Set(events.map(([kind]) => kind));
  const lines = [...registry.invariants].flatMap(([name, { definition, plugin }]) => {
    const looksAt = Object.keys(definition.on).map((on) =>
      on.includes('/') ? on : `${plugin}/${on}`,
    );
    if (!looksAt.some((kind) => kinds.has(kind))) return [];
    return [`- **\`${name}\`**: ${asSentence(definition.summary)}`];
  });
  return lines.length === 0 ? 'None.' : lines.join('\n');
}

function hookList({ hooks = {} }: RoleDefinition): string {
  const lines = Object.entries(hooks).map(([hook, about]) => `- \`${hook}\`: ${asSentence(about)}`);
  return lines.length === 0 ? 'None.' : lines.join('\n');
}

// --- Sources ----------------------------------------------------------------------------------

function filesOf({ sources }: RolePage): string[] {
  return sources.flatMap((source) =>
    source.endsWith('.ts') ? [source] : globSync(`${source}/**/*.ts`).sort(),
  );
}

const texts = new Map<string, string>();

function sourceOf(file: string): string {
  const text = texts.get(file) ?? readFileSync(file, 'utf8');
  texts.set(file, text);
  return text;
}
