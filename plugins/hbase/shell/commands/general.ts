/** `status`, `version`, `whoami`, and the help for filters and table objects. */

import { msg } from '../../../../core/plugin/internal.ts';
import { doubleText } from '../../../../core/stdlib/java/index.ts';
import { userOf } from '../../../hadoop-common/api.ts';
import { toStringBinary } from '../../protocols/bytes.ts';
import type { ClusterStatus, RegionLoad, ServerLoad } from '../../protocols/cluster-status.ts';
import { serverAddress } from '../../protocols/names.ts';
import type { ServerName } from '../../protocols/regions.ts';
import { VERSION_INFO } from '../../zookeeper/znode-contents.ts';
import type { CommandGroup } from '../command.ts';
import { javaObject } from '../results.ts';
import { rubyToString, type Value } from '../ruby/values.ts';
import { replicationText } from './replication-status.ts';

/** Filter names, in the order in which the real shell lists them. */
const FILTERS = `DependentColumn KeyOnly ColumnCountGet SingleColumnValue Prefix
  SingleColumnValueExclude FirstKeyOnly ColumnRange ColumnValue Timestamps Family Qualifier
  ColumnPrefix Row MultipleColumnPrefix InclusiveStop Page Value ColumnPagination`.split(/\s+/);

const TABLE_HELP = `\`create\` and \`get_table\` return a table, which has the commands for tables as methods:

  hbase> t = get_table 't'
  hbase> t.put 'r', 'cf:q', 'v'
  hbase> t.scan
  hbase> t.flush
  hbase> t.disable
  hbase> t.drop`;

export const general: CommandGroup = {
  status: {
    takes: [0, 2],
    about: "Show the servers and their load: 'summary', 'simple', 'detailed' or 'replication'.",
    examples: ['status', "status 'simple'", "status 'summary'", "status 'detailed'"],
    async run(shell, format?: Value, side?: Value) {
      const wanted = rubyToString(format ?? 'summary');
      const status = await shell.clusterStatus();

      if (wanted === 'simple') shell.console.line(simpleText(status));
      else if (wanted === 'replication') {
        if (side === 'source' || side === 'sink') {
          const what = msg`[output-without] it is ignored, so the output is unchanged`;
          shell.sys.caveat({ notModelled: `status 'replication', '${side}'`, what, isMinor: true });
        }
        shell.console.line(replicationText(status, shell.sys.clock.wall()));
      } else if (wanted === 'detailed') {
        shell.console.line(detailedText(status));
        return javaObject(shell, 'JavaUtil::Collections::UnmodifiableRandomAccessList');
      } else shell.console.line(summaryText(status));

      return null;
    },
  },
  version: {
    about: 'Show the version.',
    run: (shell) => shell.console.line(versionText()),
  },
  whoami: {
    about: 'Show your user and groups.',
    examples: ['whoami'],
    run: (shell) => {
      const user = userOf(shell.sys);
      shell.console.line(`${user} (auth:SIMPLE)\n    groups: ${user}`);
    },
  },
  show_filters: {
    about: 'List the names of filters.',
    examples: ['show_filters'],
    run(shell) {
      for (const name of FILTERS) shell.console.line(`${name}Filter`);
      return javaObject(shell, 'JavaUtil::HashMap::KeySet');
    },
  },
  table_help: {
    about: 'Help for commands on a table that a variable holds.',
    examples: ['table_help'],
    run: (shell) => shell.console.line(TABLE_HELP),
  },
};

/** `2.5.13-hadoop3, r6bdecfeb…, Mon Nov  3 18:31:37 PST 2025` */
export function versionText(): string {
  const { version, revision, date } = VERSION_INFO;
  return `${version}, r${revision}, ${date}`;
}

function summaryText(status: ClusterStatus): string {
  const { backupMasters, liveServers, deadServers } = status;
  const regions = liveServers.reduce((sum, server) => sum + server.regions.length, 0);
  const average = liveServers.length === 0 ? 0 : regions / liveServers.length;
  const masters = `1 active master, ${backupMasters.length} backup masters`;
  const servers = `${liveServers.length} servers, ${deadServers.length} dead`;
  return `${masters}, ${servers}, ${average.toFixed(4)} average load`;
}

function simpleText(status: ClusterStatus): string {
  const load = status.liveServers.reduce((sum, server) => sum + server.requestsPerSecond, 0);
  const regions = status.liveServers.reduce((sum, server) => sum + server.regions.length, 0);
  return [
    ...mastersText(status),
    ...serversText(status, () => []),
    `Aggregate load: ${Math.floor(load)}, regions: ${regions}`,
  ].join('\n');
}

function detailedText(status: ClusterStatus): string {
  const moving = status.regionsInTransition.map(({ region, state, since, serverName }) => {
    return `    {${region.encodedName} state=${state}, ts=${since}, server=${serverName}}`;
  });

  const ofRegion = (load: RegionLoad) => [
    `        "${toStringBinary(load.regionName)}"`,
    `            ${regionLoadText(load)}`,
  ];

  return [
    `version ${status.hbaseVersion}`,
    `${moving.length} regionsInTransition`,
    ...moving,
    ...mastersText(status),
    'master coprocessors: []',
    ...serversText(status, ({ regions }) => regions.flatMap(ofRegion)),
  ].join('\n');
}

/** `m1:16000 1797606810178` */
function nameText(server: ServerName): string {
  const { host, port, startCode } = serverAddress(server);
  return `${host}:${port} ${startCode}`;
}

function mastersText({ master, backupMasters }: ClusterStatus): readonly string[] {
  return [
    `active master:  ${nameText(master)}`,
    `${backupMasters.length} backup masters`,
    ...backupMasters.map((backup) => `    ${nameText(backup)}`),
  ];
}

function serversText(
  { liveServers, deadServers }: ClusterStatus,
  details: (server: ServerLoad) => readonly string[],
): readonly string[] {
  const live = liveServers.flatMap((server) => [
    `    ${nameText(server.serverName)}`,
    `        ${serverLoadText(server)}`,
    ...details(server),
  ]);

  return [
    `${liveServers.length} live servers`,
    ...live,
    `${deadServers.length} dead servers`,
    ...deadServers.map((server) => `    ${server}`),
  ];
}

const fieldsText = (fields: Readonly<Record<string, string | number>>): string =>
  Object.entries(fields)
    .map(([name, value]) => `${name}=${value}`)
    .join(', ');

/** Load metrics that are constant in the simulation. */
const INDEXES = {
  rootIndexSizeKB: 0,
  totalStaticIndexSizeKB: 0,
  totalStaticBloomSizeKB: 0,
  totalCompactingKVs: 0,
  currentCompactedKVs: 0,
  compactionProgressPct: 'NaN',
};

/** `ServerLoad.toString` */
function serverLoadText(load: ServerLoad): string {
  const sum = (figure: (region: RegionLoad) => number) =>
    load.regions.reduce((total, region) => total + figure(region), 0);

  return fieldsText({
    requestsPerSecond: doubleText(Math.floor(load.requestsPerSecond)),
    numberOfOnlineRegions: load.regions.length,
    usedHeapMB: load.usedHeapMb,
    maxHeapMB: load.maxHeapMb,
    numberOfStores: sum(({ stores }) => stores),
    numberOfStorefiles: sum(({ storefiles }) => storefiles),
    storefileUncompressedSizeMB: sum(({ storefileSizeMb }) => storefileSizeMb),
    storefileSizeMB: sum(({ storefileSizeMb }) => storefileSizeMb),
    memstoreSizeMB: sum(({ memstoreSizeMb }) => memstoreSizeMb),
    storefileIndexSizeKB: 0,
    readRequestsCount: sum(({ readRequests }) => readRequests),
    filteredReadRequestsCount: 0,
    writeRequestsCount: sum(({ writeRequests }) => writeRequests),
    ...INDEXES,
    coprocessors: `[${load.coprocessors.join(', ')}]`,
  });
}

/** `RegionLoad.toString` */
function regionLoadText(load: RegionLoad): string {
  return fieldsText({
    numberOfStores: load.stores,
    numberOfStorefiles: load.storefiles,
    storeRefCount: 0,
    storefileUncompressedSizeMB: load.storefileSizeMb,
    lastMajorCompactionTimestamp: load.lastMajorCompaction,
    storefileSizeMB: load.storefileSizeMb,
    memstoreSizeMB: load.memstoreSizeMb,
    readRequestsCount: load.readRequests,
    writeRequestsCount: load.writeRequests,
    ...INDEXES,
    completeSequenceId: load.completeSequenceId,
    dataLocality: doubleText(load.dataLocality),
  });
}
