/**
 * `hbase hbck`: compares `hbase:meta` with the regions that the servers host, and with their folders. It is read-only,
 * as in HBase 2, where HBCK2 does the repairs.
 */

import type { CommandDefinition, System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { doubleText } from '../../../core/stdlib/java/index.ts';
import {
  COMMAND_STARTUP,
  Configuration,
  JavaException,
  loggerOf,
} from '../../hadoop-common/api.ts';
import { HBaseConnection } from '../client/connection.ts';
import type { RegionLocation } from '../client/region-locations.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { HBASE_FILES } from '../conf/places.ts';
import { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { layoutBelow } from '../fs/layout.ts';
import { type Bytes, toStringBinary } from '../protocols/bytes.ts';
import type { ClusterStatus } from '../protocols/cluster-status.ts';
import { META_TABLE } from '../protocols/names.ts';
import type { ServerName, TableName } from '../protocols/regions.ts';
import { folderErrors, regionFolders, tableFolders, versionErrors } from './fsck-files.ts';

const USAGE = `Usage: hbase hbck [-details] [-summary] [table]...
Checks regions, and repairs nothing.
  -details   all regions with their servers
  -summary   only the status`;
const OPTIONS = ['-details', '-summary'];
/** The repair options of HBase 1, which the real tool also rejects. */
const REPAIRS =
  /^-(fix.*|repair.*|removeParents|sidelineBigOverlaps|maxOverlapsToSideline|maxMerge)$/;
const USAGE_EXIT_CODE = 254;
/** The number of tables omits those that changed within this time. */
const TIME_LAG_MS = 60_000;

export const hbaseFsck: CommandDefinition = {
  summary: 'Checks the consistency of HBase regions, without changing them',
  usage: 'hbase hbck [-details] [-summary] [TABLE]...',
  jvm: true,
  startup: COMMAND_STARTUP,
  async main(sys, args) {
    const unknown = args.find((arg) => arg.startsWith('-') && !OPTIONS.includes(arg));
    if (unknown !== undefined) {
      const isHelp = /^--?h(elp)?$/.test(unknown);
      const why = REPAIRS.test(unknown)
        ? `ERROR: option '${unknown}' is not supported!`
        : `Unrecognized option:${unknown}`;
      return sys.fail(USAGE_EXIT_CODE, isHelp ? USAGE : `${why}\n\n${USAGE}`);
    }

    const connection = new HBaseConnection(sys, Configuration.load(sys, ...HBASE_FILES));
    try {
      const errors = await new Check(sys, connection, args).run();
      const what = msg`[hbck-checks-less] its status says nothing about the content of files, or about overlapping regions`;
      sys.caveat({ notModelled: msg`[part-of-hbck] a part of hbck`, what, isMinor: true });
      sys.print(`${errors} inconsistencies detected.`);
      sys.print(`Status: ${errors === 0 ? 'OK' : 'INCONSISTENT'}`);
      return errors === 0 ? 0 : 1;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return sys.fail(1, `Exception in thread "main" ${error.text}`);
    } finally {
      await connection.close();
    }
  },
};

class Check {
  private errors = 0;
  /** Region -> the servers that report it as online. */
  private readonly deployed = new Map<Bytes, ServerName[]>();
  private readonly isDetailed: boolean;
  private readonly isSummary: boolean;
  /** The tables to check; empty for all. */
  private readonly chosen: readonly TableName[];

  constructor(
    private readonly sys: System,
    private readonly connection: HBaseConnection,
    private readonly args: readonly string[],
  ) {
    this.isDetailed = args.includes('-details');
    this.isSummary = args.includes('-summary');
    this.chosen = args.filter((arg) => !arg.startsWith('-'));
  }

  /** Returns the number of errors. */
  async run(): Promise<number> {
    const { admin } = this.connection;
    for (const table of this.chosen) this.sys.print(`Allow checking/fixes for table: ${table}`);

    const status = await admin.clusterStatus();
    const descriptors = await admin.descriptors(true);
    const names = new Set([META_TABLE, ...descriptors.map(({ tableName }) => tableName)]);
    this.print(`HBaseFsck command line options: ${this.args.join(' ')}`);
    this.print(clusterText(status, this.isDetailed));
    for (const { serverName } of status.liveServers) await this.readServer(serverName);

    const emptyRows = await admin.countRowsWithoutRegion();
    for (let row = 0; row < emptyRows; row++)
      this.error('Empty REGIONINFO_QUALIFIER found in hbase:meta');
    this.print(`Number of empty REGIONINFO_QUALIFIER rows in hbase:meta: ${emptyRows}`);

    const isChecked = (name: TableName): boolean =>
      this.chosen.length === 0 || name === META_TABLE || this.chosen.includes(name);

    const tables: (readonly [TableName, readonly RegionLocation[]])[] = [];
    for (const name of [...names].filter(isChecked)) tables.push([name, await admin.regions(name)]);

    const newTables = tables.filter(([, regions]) => this.isNew(regions)).map(([name]) => name);
    const counted = [...names].filter((name) => name !== META_TABLE && !newTables.includes(name));
    this.print(`Number of Tables: ${counted.length}\n`);
    if (this.isDetailed) for (const table of tables) this.printSplits(...table);
    this.print('Summary:');

    const fs = HBaseFileSystem.open(this.sys, this.connection.conf, loggerOf(this.sys));
    for (const text of await versionErrors(fs)) this.error(text);

    const listed = await admin.mentionedRegions();
    const unknownTables = (await tableFolders(fs)).filter((name) => !names.has(name));
    for (const name of unknownTables.filter(isChecked)) await this.checkFolders(fs, listed, name);
    for (const table of tables) await this.checkTable(fs, listed, ...table);
    return this.errors;
  }

  /** The real tool goes by the last change to the first region's row, of which only the creation is known here. */
  private isNew([first]: readonly RegionLocation[]): boolean {
    return first === undefined || first.region.regionId + TIME_LAG_MS >= this.sys.clock.wall();
  }

  private print(text: string): void {
    if (!this.isSummary) this.sys.print(text);
  }

  private async readServer(server: ServerName): Promise<void> {
    try {
      for (const region of await this.connection.servers.admin(server).getOnlineRegion({})) {
        this.deployed.set(region, [...(this.deployed.get(region) ?? []), server]);
      }
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.error(`RegionServer: ${server} Unable to fetch region information. ${error.text}`);
    }
  }

  private printSplits(name: TableName, regions: readonly RegionLocation[]): void {
    const layout = layoutBelow(this.connection.conf.read(hbaseKeys['hbase.rootdir']) ?? '');
    this.print(`---- Table '${name}': region split map`);

    for (const { region } of regions) {
      const regionName = toStringBinary(region.regionName);
      const on = this.deployed.get(region.regionName) ?? [];
      const deployed = on.map((server) => `${server};${regionName}`).join(', ');
      const where = `hdfs => ${layout.region(region)}, deployed => ${deployed}`;
      const info = `{ meta => ${regionName}, ${where}, replicaId => 0 }`;
      const [start, end] = [region.startKey, region.endKey].map(toStringBinary);
      this.print(`${start}:\t[ ${info}, ${end}]\t`);
    }

    this.print(`null:\t\n---- Table '${name}': overlap groups`);
    this.print('There are 0 overlap groups with 0 overlapping regions');
  }

  private async checkTable(
    fs: HBaseFileSystem,
    listed: ReadonlySet<string>,
    name: TableName,
    regions: readonly RegionLocation[],
  ): Promise<void> {
    const before = this.errors;
    const isEnabled = (await this.connection.admin.tableState(name)) === 'ENABLED';
    await this.checkFolders(fs, listed, name);

    const folders = await regionFolders(fs, name);
    const servers = new Set<ServerName>();
    for (const { region } of regions) {
      const on = this.deployed.get(region.regionName) ?? [];
      for (const server of on) servers.add(server);
      const which = `Region ${toStringBinary(region.regionName)}`;

      if (!folders.includes(region.encodedName)) {
        const where =
          on.length === 0
            ? ' or deployed on any region server.'
            : `, and deployed on ${on.join(', ')}`;
        this.error(`${which} found in META, but not in HDFS${where}`);
        continue;
      }

      if (on.length > 1) this.error(`${which} is served by ${on.join(' and ')}`);
      if (on.length === 0 && isEnabled) this.error(`${which} not deployed on any region server.`);
    }

    if (isEnabled) for (const text of holesIn(regions)) this.error(text);
    this.print(`Table ${name} is ${this.errors === before ? 'okay' : 'inconsistent'}.`);
    // Regions of a disabled table are not counted.
    this.print(`    Number of regions: ${isEnabled ? regions.length : 0}`);
    this.print(`    Deployed on:  ${[...servers].sort().join(' ')}`);
  }

  private async checkFolders(
    fs: HBaseFileSystem,
    listed: ReadonlySet<string>,
    name: TableName,
  ): Promise<void> {
    for (const text of await folderErrors(fs, name, listed, this.sys.clock.wall()))
      this.error(text);
  }

  private error(text: string): void {
    this.errors += 1;
    this.print(`ERROR: ${text}`);
  }
}

/** @param regions those of one table, by start key */
function holesIn(regions: readonly RegionLocation[]): string[] {
  const plug = 'create a new region and regioninfo in HDFS to plug the hole.';
  return regions.flatMap(({ region: { startKey, endKey } }, at) => {
    const errors: string[] = [];
    const next = regions[at + 1]?.region.startKey;
    if (at === 0 && startKey !== '')
      errors.push(`First region should start with an empty key.  You need to  ${plug}`);
    if (endKey === '') return errors;

    if (next === undefined)
      errors.push(`Last region should end with an empty key. You need to ${plug}`);
    else if (endKey < next)
      errors.push(
        `There is a hole in the region chain between ${toStringBinary(endKey)} and ${toStringBinary(next)}.  You need to create a new .regioninfo and region dir in hdfs to plug the hole.`,
      );
    return errors;
  });
}

function clusterText(status: ClusterStatus, isDetailed: boolean): string {
  const { liveServers, deadServers, backupMasters, regionsInTransition } = status;
  const regions = liveServers.reduce((sum, server) => sum + server.regions.length, 0);
  const requests = liveServers
    .flatMap((server) => server.regions)
    .reduce((sum, load) => sum + load.readRequests + load.writeRequests, 0);

  const listed = (names: readonly string[]): string =>
    isDetailed ? names.map((name) => `\n  ${name}`).join('') : '';
  const live = liveServers.map(({ serverName }) => serverName);
  const carried = liveServers.map(({ serverName, regions: own }) => {
    const names = own.map(({ regionName }) => toStringBinary(regionName));
    return `\nRegionServer: ${serverName} number of regions: ${own.length}${listed(names)}`;
  });

  return `Version: ${status.hbaseVersion}

Number of live region servers: ${live.length}${listed(live)}
Number of dead region servers: ${deadServers.length}${listed(deadServers)}
Master: ${status.master}
Number of backup masters: ${backupMasters.length}${listed(backupMasters)}
Average load: ${doubleText(regions / Math.max(liveServers.length, 1))}
Number of requests: ${requests}
Number of regions: ${regions}
Number of regions in transition: ${regionsInTransition.length}${isDetailed ? carried.join('') : ''}
`;
}
