/**
 * `RegionMover`: takes all regions off a RegionServer and writes their names to a file, or brings the
 * regions of that file back. Regions move one at a time, and are spread round-robin over the other servers.
 */

import { msg, refuse, reportIgnoredOptions } from '../../../core/plugin/internal.ts';
import { parseJavaInt } from '../../../core/stdlib/java/index.ts';
import { hostsIn, isJava, userOf } from '../../hadoop-common/api.ts';
import { resolvePath } from '../../zookeeper/api.ts';
import { HBaseConnection } from '../client/connection.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { HBASE_EXCEPTION } from '../protocols/exceptions.ts';
import { META_REGION } from '../protocols/names.ts';
import type { ServerName } from '../protocols/regions.ts';
import { readTextIfExists } from '../scripts/environment.ts';
import type { Tool } from './options.ts';
import { defineTool } from './options.ts';

const LOG = 'util.RegionMover';
/** `hbase.serverstart.wait.max` */
const SERVER_WAIT_MS = 180_000;
const POLL_MS = 500;
const ACK_LOG = 'util.MoveWithAck';
/** `hbase.move.wait.max` */
const MOVE_WAIT_MS = 60_000;
/** How long a new JVM needs for its first lookups in `hbase:meta`. An estimate. */
const FIRST_LOOKUP_MS = 1_500;

interface Move {
  /** The encoded name. */
  readonly region: string;
  readonly from: ServerName;
  readonly to: ServerName;
}

export const regionMover = defineTool({
  summary: 'Moves all regions off an HBase RegionServer, or back onto it',
  usage: 'hbase org.apache.hadoop.hbase.util.RegionMover -r HOST[:PORT] -o unload|load [-f FILE]',
  synopsis: 'hbase org.apache.hadoop.hbase.util.RegionMover <options>',
  options: {
    '-r,--regionserverhost <arg>': 'the server: HOST or HOST:PORT',
    '-o,--operation <arg>': 'unload or load',
    '-f,--filename <arg>': 'the file with the moved regions',
    '-x,--excludefile <arg>': 'a file with servers that get no regions, as HOST:PORT',
    '-d,--designatedfile <arg>': 'a file with the only servers that get regions',
    '-m,--maxthreads <arg>': 'without effect: one region moves at a time',
    '-n,--noack': 'without effect: each move is awaited',
    '-t,--timeout <arg>': 'seconds after which it gives up',
  },
  required: ['r', 'o'],
  run,
});

async function run(tool: Tool): Promise<number> {
  const { sys, conf, log, options } = tool;
  const threads = parseJavaInt(options.get('m') ?? '1');
  reportIgnoredOptions(sys, 'RegionMover', options, {
    n: msg`[each-move-awaited] each move is awaited`,
    ...(threads > 1 && { m: msg`[one-move-at-a-time] one region moves at a time` }),
  });

  const seconds = parseJavaInt(options.get('t') ?? `${2 ** 31 - 1}`);
  const operation = options.get('o')?.toLowerCase();
  if (operation !== 'load' && operation !== 'unload')
    return refuse(sys, 'RegionMover', `the operation ${operation}`);

  const address = (options.get('r') ?? '').toLowerCase();
  const [host = '', port = conf.read(hbaseKeys['hbase.regionserver.port'])] = address.split(':');
  const file = resolvePath(sys.cwd, options.get('f') ?? `/tmp/${userOf(sys)}${host}:${port}`);
  const connection = new HBaseConnection(sys, conf);
  const mover = new Mover(tool, connection, `${host}:${port}`, file);

  const late = sys
    .sleep(Math.min(seconds, 86_400) * 1_000)
    .then(() => `Timed out before finishing the ${operation}ing operation. Timeout: ${seconds}sec`);
  const problem = await Promise.race([mover[operation](), late]);
  if (problem !== undefined) log.warn(LOG, problem);
  await connection.close();
  return problem === undefined ? 0 : 1;
}

const addressOf = (server: ServerName): string => server.split(',', 2).join(':');

/** `load` and `unload` return an error message, or undefined on success. */
class Mover {
  constructor(
    private readonly tool: Tool,
    private readonly connection: HBaseConnection,
    private readonly address: string,
    private readonly file: string,
  ) {}

  async unload(): Promise<string | undefined> {
    const { sys, log } = this.tool;
    const live = await this.liveServers();
    const source = live.find((server) => addressOf(server) === this.address);
    if (!source)
      return `Could not find server '${this.address}' in the set of region servers. giving up.`;

    const draining = await this.connection.admin.ask((master) =>
      master.listDecommissionedRegionServers({}),
    );
    const [excluded, designated] = [this.listed('x'), this.listed('d')];
    const targets = live
      .filter((server) => server !== source && !draining.includes(server))
      .filter((server) => !excluded.includes(addressOf(server)))
      .filter((server) => designated.length === 0 || designated.includes(addressOf(server)));
    if (targets.length === 0) return 'No Regions were moved - no servers available';

    const regions = await this.regionsOn(source);
    const plan = `Moving ${regions.length} regions from ${source} to ${targets.length} servers using 1 threads .Ack Mode: true`;
    log.info(LOG, regions.length === 0 ? 'No Regions to move....Quitting now' : plan);
    sys.disk.write(this.file, regions.map((name) => `${name}\n`).join(''));

    return this.moveAll(
      regions.map((region, at) => ({ region, from: source, to: targets[at % targets.length]! })),
    );
  }

  async load(): Promise<string | undefined> {
    const { sys, log } = this.tool;
    const regions = hostsIn(readTextIfExists(sys, this.file) ?? '');
    if (regions.length === 0) return void log.info(LOG, 'No regions to load.Exiting');

    for (const endMs = sys.clock.monotonic() + SERVER_WAIT_MS; sys.clock.monotonic() < endMs;) {
      const live = await this.liveServers();
      const target = live.find((server) => addressOf(server) === this.address);
      if (target) {
        log.info(
          LOG,
          `Moving ${regions.length} regions to ${target} using 1 threads.Ack mode:true`,
        );
        const meta = regions.filter((region) => region === META_REGION.encodedName);
        const others = regions.filter((region) => region !== META_REGION.encodedName);
        const problem = await this.moveAll(await this.movesTo(target, meta));
        if (problem !== undefined || others.length === 0) return problem;
        await sys.sleep(FIRST_LOOKUP_MS);
        return this.moveAll(await this.movesTo(target, others));
      }

      log.warn(LOG, `Server ${this.address} is not up yet, waiting`);
      await sys.sleep(POLL_MS);
    }

    return `Server ${this.address} is not up. Giving up.`;
  }

  private async liveServers(): Promise<readonly ServerName[]> {
    const { liveServers } = await this.connection.admin.clusterStatus();
    return liveServers.map(({ serverName }) => serverName);
  }

  /** The encoded names of the regions on a server. */
  private async regionsOn(server: ServerName): Promise<readonly string[]> {
    const names = await this.connection.servers.admin(server).getOnlineRegion({});
    return names.map((name) =>
      name === META_REGION.regionName ? META_REGION.encodedName : name.split('.').at(-2)!,
    );
  }

  private listed(option: string): readonly string[] {
    const { sys, options } = this.tool;
    const path = options.get(option);
    return path === undefined
      ? []
      : hostsIn(readTextIfExists(sys, resolvePath(sys.cwd, path)) ?? '');
  }

  /** Goes on after a region that is stuck, and fails at the end. */
  private async moveAll(moves: readonly Move[]): Promise<string | undefined> {
    const { log } = this.tool;
    let hasFailed = false;
    for (const move of moves) {
      try {
        // The tool allows one wait for each region, so a single region has no time left for a retry.
        if (!(await this.moveWithAck(move, moves.length > 1))) hasFailed = true;
      } catch (error) {
        if (!isJava(error, HBASE_EXCEPTION.unknownRegion)) throw error;
        log.warn(LOG, `Could not get server for Region:${move.region} moving on`);
      }
    }
    if (!hasFailed) return undefined;

    log.error(LOG, 'Was Not able to move region....Exiting Now');
    return 'Could not move region Exception';
  }

  /** `MoveWithAck`: a move counts if the region has left its server, wherever the master has put it. */
  private async moveWithAck({ region, from, to }: Move, mayRetry: boolean): Promise<boolean> {
    const { sys, log } = this.tool;
    const request = () =>
      this.connection.admin.ask((master) => master.moveRegion({ region, destServerName: to }));
    await request();

    if ((await this.serverOf(region)) !== from) {
      log.info(ACK_LOG, `Moved Region ${region} to ${to}`);
      return true;
    }

    await sys.sleep(MOVE_WAIT_MS);
    // Even if the retry succeeds, the real tool has no time left to notice.
    if (mayRetry) await request();

    const seconds = MOVE_WAIT_MS / 1_000;
    log.error(ACK_LOG, `Region: ${region} stuck on ${from} for ${seconds} sec , newServer=${to}`);
    return false;
  }

  /** Skips regions that are already there, or have been split or deleted since their names were written to the file. */
  private async movesTo(to: ServerName, regions: readonly string[]): Promise<readonly Move[]> {
    const { log } = this.tool;
    const moves: Move[] = [];
    for (const region of regions) {
      const from = await this.serverOf(region);
      if (from === undefined) log.warn(LOG, `Could not get server for Region:${region} moving on`);
      else if (from === to) log.info(LOG, `Region ${region} is already on target server=${to}`);
      else moves.push({ region, from, to });
    }
    return moves;
  }

  private async serverOf(region: string): Promise<ServerName | undefined> {
    const { registry, locator } = this.connection;
    if (region === META_REGION.encodedName) return registry.metaLocation();
    return (await locator.byName(region))?.serverName;
  }
}
