/**
 * `hbase canary`: reads a row from each region or each RegionServer, or HBase's znode from each ZooKeeper
 * server, and logs the latency.
 */

import { Code, KeeperException, ZooKeeper } from '../../../core/plugin/zookeeper.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { HBaseConnection } from '../client/connection.ts';
import { scanRows } from '../client/operations.ts';
import type { RegionLocation } from '../client/region-locations.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { toStringBinary } from '../protocols/bytes.ts';
import { serverAddress } from '../protocols/names.ts';
import { inParallel } from '../server/workers.ts';
import { quorumOf } from '../zookeeper/zk-watcher.ts';
import { defineTool, type Tool } from './options.ts';

const LOG = 'tool.Canary';
const THREADS = 16;
/** The exit codes of the real tool. */
const EXIT = { timeout: 3, error: 4, failure: 5 } as const;

export const canary = defineTool({
  summary: 'Reads a row from each HBase region, and reports the latency',
  usage: 'hbase canary [-regionserver | -zookeeper] [-t MILLISECONDS] [NAME]...',
  synopsis: 'canary [OPTIONS] [<TABLE1> [<TABLE2]...] | [<REGIONSERVER1> [<REGIONSERVER2]..]',
  options: {
    '-regionserver': 'read one region of each RegionServer',
    '-allRegions': 'with -regionserver: read all its regions',
    '-zookeeper': 'ask each ZooKeeper server for the znode of HBase',
    '-daemon': 'repeat the check',
    '-interval <N>': 'seconds between two checks',
    '-e': 'take the names as regular expressions',
    '-f <B>': 'whether the first error ends a repeated check',
    '-failureAsError': 'fail if something cannot be read',
    '-t <N>': 'time limit of a check in milliseconds',
  },
  run: (tool) => new Canary(tool).run(),
});

class Canary {
  private readonly connection: HBaseConnection;
  private failures = 0;

  constructor(private readonly tool: Tool) {
    this.connection = new HBaseConnection(tool.sys, tool.conf);
  }

  async run(): Promise<number> {
    const { log, options, sys } = this.tool;
    const serverMode = options.has('regionserver') ? 'RegionServer' : 'Region';
    const mode = options.has('zookeeper') ? 'ZooKeeper' : serverMode;

    for (const name of ['interval', 't']) {
      if (Number.isNaN(Number(options.get(name) ?? 0))) {
        return this.tool.fail(`-${name} needs a numeric value argument.`);
      }
    }

    const intervalMs = 1_000 * Number(options.get('interval') ?? 60);
    const isRepeated = options.has('daemon') || options.has('interval');
    log.info(LOG, `Execution thread count=${THREADS}`);
    log.info(LOG, `Canary tool is running in ${mode} mode`);

    for (;;) {
      const code = await this.checkInTime();
      const endsOnError = options.get('f')?.toLowerCase() !== 'false';
      if (!isRepeated || (code !== 0 && endsOnError)) {
        await this.connection.close();
        return code;
      }
      await sys.sleep(intervalMs);
    }
  }

  private async checkInTime(): Promise<number> {
    const { sys, log, options } = this.tool;
    const limitMs = Number(options.get('t') ?? 600_000);
    const isLate = sys.sleep(limitMs).then(() => EXIT.timeout);
    const code = await Promise.race([this.check(), isLate]);
    if (code === EXIT.timeout) {
      const text = `The monitor is running too long (${limitMs}) after timeout limit:${limitMs} will be killed itself !!`;
      log.error(LOG, text);
    }
    return code;
  }

  private async check(): Promise<number> {
    const { options, log } = this.tool;
    this.failures = 0;

    try {
      if (options.has('zookeeper')) await this.checkZooKeeper();
      else if (options.has('regionserver')) await this.checkServers();
      else await this.checkRegions();
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      log.error(LOG, 'Run regionMonitor failed', error);
      return EXIT.error;
    }
    if (this.failures === 0 || !options.has('failureAsError')) return 0;

    const text = 'Too many failures detected, treating failure as error, failing the Canary.';
    log.error(LOG, text);
    return EXIT.failure;
  }

  /** The regions of the chosen tables that are enabled. */
  private async regions(): Promise<readonly RegionLocation[]> {
    const { args, options } = this.tool;
    const { admin } = this.connection;
    const isServers = options.has('regionserver');
    const all = (await admin.descriptors(true)).map(({ tableName }) => tableName);
    const named = isServers || args.length === 0 ? all : this.chosen(all);
    const found: RegionLocation[] = [];
    for (const table of named) {
      if ((await admin.requireTable(table)) === 'ENABLED')
        found.push(...(await admin.regions(table)));
    }
    return found;
  }

  private chosen(all: readonly string[]): readonly string[] {
    const { args, options } = this.tool;
    if (!options.has('e')) return args;
    const patterns = args.map(patternOf);
    return all.filter((name) => patterns.some((pattern) => pattern.test(name)));
  }

  private async checkRegions(): Promise<void> {
    const { log } = this.tool;
    const { admin } = this.connection;
    await inParallel(THREADS, await this.regions(), async ({ region, serverName }) => {
      const name = toStringBinary(region.regionName);
      for (const { name: family } of (await admin.descriptor(region.tableName)).families) {
        const ms = await this.read(region, family);
        if (typeof ms === 'number')
          log.info(LOG, `Read from ${name} on ${serverName} ${family} in ${ms}ms`);
        else {
          const where = `serverName=${serverName}, columnFamily=${family}`;
          log.error(LOG, `Read from ${name} on ${where} failed`, ms);
        }
      }
    });
  }

  private async checkServers(): Promise<void> {
    const { log, sys, args, options } = this.tool;
    const { liveServers } = await this.connection.admin.clusterStatus();
    const regions = await this.regions();
    const all = liveServers.map(({ serverName }) => serverAddress(serverName).host);
    const hosts = args.length === 0 ? all : this.chosen(all);
    await inParallel(THREADS, hosts, async (host) => {
      const own = regions.filter(({ serverName }) => serverAddress(serverName).host === host);
      if (own.length === 0) return log.error(LOG, `Regionserver not serving any regions - ${host}`);

      const some = options.has('allRegions') ? own : [sys.random('canary').pick(own)];
      for (const { region } of some) {
        const ms = await this.read(region);
        if (typeof ms === 'number')
          log.info(LOG, `Read from ${region.tableName} on ${host} in ${ms}ms`);
        else log.error(LOG, `Read from ${region.tableName} on ${host}`, ms);
      }
    });
  }

  /** @returns the duration of the read, or the reason for its failure */
  private async read(region: RegionLocation['region'], family?: string) {
    const { clock } = this.tool.sys;
    const startMs = clock.monotonic();
    try {
      const columns = family === undefined ? [] : [{ family }];
      const { startKey: startRow, endKey: stopRow } = region;
      const scan = scanRows({ columns, startRow, stopRow });
      await this.connection.table(region.tableName).scan(scan, 1).next();
      return Math.round(clock.monotonic() - startMs);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.failures += 1;
      return error;
    }
  }

  private async checkZooKeeper(): Promise<void> {
    const { sys, conf, log } = this.tool;
    const znode = conf.read(hbaseKeys['zookeeper.znode.parent']);
    const timeoutMs = conf.read(hbaseKeys['zookeeper.session.timeout']);
    await inParallel(THREADS, quorumOf(conf).split(','), async (server) => {
      const startMs = sys.clock.monotonic();
      const zk = new ZooKeeper(sys, server, { timeoutMs });
      try {
        await zk.exists(znode);
        const ms = Math.round(sys.clock.monotonic() - startMs);
        log.info(LOG, `Read from ${znode} on ${server} in ${ms}ms`);
      } catch (error) {
        if (!(error instanceof KeeperException) || error.code !== Code.connectionLoss) throw error;
        this.failures += 1;
        log.error(LOG, `Read from ${znode} on ${server}`);
      }
      await zk.close();
    });
  }
}

/** @throws JavaException PatternSyntaxException */
function patternOf(text: string): RegExp {
  try {
    return new RegExp(`^(?:${text})$`);
  } catch {
    throw new JavaException('java.util.regex.PatternSyntaxException', text);
  }
}
