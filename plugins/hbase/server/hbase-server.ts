/** The parts that masters and RegionServers share: name, ZooKeeper session, HDFS, stop and abort. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import {
  type Configuration,
  type DaemonProcess,
  type HadoopKey,
  JAVA,
  JavaException,
  type Logger,
  type Remote,
} from '../../hadoop-common/api.ts';
import { CAVEATS } from '../caveats.ts';
import { proxyOptions } from '../client/servers.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { HBASE_VERSION } from '../conf/places.ts';
import { HBaseFileSystem } from '../fs/hbase-file-system.ts';
import { META_TABLE, serverAddress } from '../protocols/names.ts';
import type { RegionInfo, ServerName } from '../protocols/regions.ts';
import { traceOf } from '../trace.ts';
import { ZKWatcher } from '../zookeeper/zk-watcher.ts';
import { publishServerConditions } from './conditions.ts';
import { checkHeapShares } from './heap-shares.ts';

type HBaseKeys = typeof hbaseKeys;
type ValueOf<K> = K extends HadoopKey<infer T> ? T : never;

const UNLOGGED_SLEEP_MS = 10_000;

interface Kind {
  readonly name: 'master' | 'regionserver';
  /** The kind as the log lines of a stop and an abort spell it. */
  readonly title: 'master' | 'region server';
  readonly logger: string;
  readonly portKey: HadoopKey<number>;
}

export class HBaseServer {
  readonly sys: System;
  readonly conf: Configuration;
  readonly log: Logger;
  readonly port: number;
  /** The master may give a RegionServer another name when it registers. */
  serverName: ServerName;
  readonly zk: ZKWatcher;
  readonly fs: HBaseFileSystem;
  /** Settles when the server is asked to stop. */
  readonly stopped: Promise<void>;
  isStopping = false;
  /** Whether it has finished its start, and so has regions or logs to close. */
  hasStarted = false;
  private isAborted = false;
  private resolveStopped = (): void => {};
  private readonly remotes = new Map<string, Remote<unknown>>();

  constructor(
    private readonly process: DaemonProcess,
    readonly kind: Kind,
  ) {
    const { sys, conf, log } = process;
    checkHeapShares(sys, conf);
    this.sys = sys;
    this.conf = conf;
    this.log = log;

    this.port = conf.read(kind.portKey);
    checkHostName(sys, conf, kind, this.port);
    if (kind.name !== 'master') checkOneSourceOfName(conf);
    this.serverName = `${sys.host.name},${this.port},${sys.clock.wall()}`;
    this.fs = HBaseFileSystem.open(sys, conf, log);
    this.stopped = sys.promise((resolve) => {
      this.resolveStopped = resolve;
    });

    this.zk = new ZKWatcher({
      sys,
      conf,
      log,
      identifier: `${kind.name}:${this.port}`,
      expired: (why) => this.abort(why),
    });
    sys.onPause((pausedMs) => this.warnOfSleep(pausedMs));
    publishServerConditions(this.sys, this.fs, this.zk);
  }

  /** Logs the pause warning of HBase's `Sleeper`, assuming that the pause began halfway between two reports. */
  private warnOfSleep(pausedMs: number): void {
    const periodMs = this.read('hbase.regionserver.msginterval');
    const sleptMs = Math.round(pausedMs + periodMs / 2);
    if (sleptMs - periodMs <= UNLOGGED_SLEEP_MS) return;
    const text = `We slept ${sleptMs}ms instead of ${periodMs}ms, this is likely due to a long garbage collecting pause and it's usually bad, see http://hbase.apache.org/book.html#trouble.rs.runtime.zkexpired`;
    this.log.warn('util.Sleeper', text);
  }

  read<K extends keyof HBaseKeys>(name: K): ValueOf<HBaseKeys[K]> {
    return this.conf.read(hbaseKeys[name] as HadoopKey<unknown>) as ValueOf<HBaseKeys[K]>;
  }

  /** `ScheduledChore`: runs `work` after each period, until the server stops. */
  async every(periodMs: number, work: () => Promise<unknown>): Promise<void> {
    while (!this.isStopping) {
      await this.sys.sleep(periodMs, this.stopped);
      if (!this.isStopping) await work();
    }
  }

  /** The proxy of a service on another server. @param timeout the limit of a call; the same for all uses of a service */
  remote<P>(protocol: string, server: ServerName, timeout?: HadoopKey<number>): Remote<P> {
    const key = `${protocol} ${server}`;
    const remote = this.remotes.get(key) ?? this.newRemote(protocol, server, timeout);
    this.remotes.set(key, remote);
    return remote as Remote<P>;
  }

  private newRemote(
    protocol: string,
    server: ServerName,
    timeout?: HadoopKey<number>,
  ): Remote<unknown> {
    const { host, port } = serverAddress(server);
    return this.process.rpc.proxy(protocol, { host, port }, proxyOptions(this.conf, timeout));
  }

  /** The name of a region in trace events. Includes the parent znode to tell apart `hbase:meta` of several clusters. */
  regionKey({ encodedName, tableName }: RegionInfo): string {
    const { base } = this.zk.paths;
    return tableName === META_TABLE && base !== '/hbase'
      ? `${encodedName} of ${base}`
      : encodedName;
  }

  stop(why: string): void {
    if (this.isStopping) return;
    this.isStopping = true;
    this.log.info(this.kind.logger, `***** STOPPING ${this.kind.title} '${this.serverName}' *****`);
    this.log.info(this.kind.logger, `STOPPED: ${why}`);
    this.resolveStopped();
  }

  /** `abort`: exits the process without any clean-up. */
  abort(why: string, error?: JavaException): never {
    this.beginAbort(why, error);
    if (this.hasStarted) this.sys.caveat(CAVEATS.abortShutdown);
    this.sys.exit(1);
  }

  /** Logs the first reason to abort. The caller must exit the process. */
  beginAbort(why: string, error?: JavaException): void {
    if (this.isAborted) return;
    this.isAborted = true;
    const text = `***** ABORTING ${this.kind.title} ${this.serverName}: ${why} *****`;
    this.log.error(this.kind.logger, text, error);
    traceOf(this.sys).observe('aborted', { server: this.serverName, why });
  }

  /** Writes the znode's path (for a master, its server name) to `HBASE_ZNODE_FILE`, for clean-up after a crash. */
  rememberZnode(text: string): void {
    const path = this.sys.env.get('HBASE_ZNODE_FILE');
    if (path !== undefined) {
      this.sys.disk.write(path, text);
      this.sys.disk.markDisposable?.(path);
    } else {
      const warning =
        'Environment variable HBASE_ZNODE_FILE not set; znodes will not be cleared on crash by start scripts (Longer MTTR!)';
      this.log.warn('hbase.ZNodeClearer', warning);
    }
  }
}

/** Fails if the configured host name cannot be resolved. */
function checkHostName(sys: System, conf: Configuration, { name }: Kind, port: number): void {
  const key = name === 'master' ? 'hbase.master.hostname' : 'hbase.unsafe.regionserver.hostname';
  const host = conf.read(hbaseKeys[key]);
  if (!host || host === sys.host.name) return;

  try {
    sys.net.resolve(host);
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    throw new JavaException(JAVA.illegalArgument, `Failed resolve of ${host}:${port}`);
  }

  sys.caveat({
    notModelled: key,
    what: msg`[server-registers-name] the server registers with the name of its host`,
    isProperty: true,
  });
}

function checkOneSourceOfName(conf: Configuration): void {
  const own = hbaseKeys['hbase.unsafe.regionserver.hostname'];
  const ofHost = hbaseKeys['hbase.unsafe.regionserver.hostname.disable.master.reversedns'];
  if (!conf.read(ofHost) || !conf.read(own)) return;
  const text = `${ofHost.name} and ${own.name} are mutually exclusive. Do not set ${ofHost.name} to true while ${own.name} is used`;
  throw new JavaException(JAVA.io, text);
}

/** Logs HBase's start-up lines instead of Hadoop's. */
export function logStartup({ log }: DaemonProcess, logger: string, service: string): void {
  log.info(logger, `STARTING service ${service}`);
  log.info('util.VersionInfo', `HBase ${HBASE_VERSION}-hadoop3`);
}
