/**
 * `ZKWatcher`: the only watcher of a process. One thread calls its listeners in the order of their
 * registration, so a slow listener delays the others and all later events.
 */

import {
  Code,
  EventType,
  is,
  KeeperException,
  KeeperState,
  type WatchedEvent,
  ZooKeeper,
} from '../../../core/plugin/zookeeper.ts';
import type { Configuration } from '../../hadoop-common/api.ts';
import { type HadoopProcess, toJavaException, zooKeeperLoggerOf } from '../../hadoop-common/api.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { type Bytes, bytesOf, rawBytes } from '../protocols/bytes.ts';
import { znodeContent, znodeData } from '../protocols/messages.ts';
import { traceOf } from '../trace.ts';
import { clientProperties } from './client-properties.ts';
import { type ZNodePaths, znodePathsBelow } from './znode-paths.ts';

const SALT_BYTES = 8;
/** How long a listener takes while the fault `hbase/slow-listener` lasts. */
const SLOW_LISTENER_MS = 5_000;

/** `ZKListener`. A listener that returns a promise blocks the thread until it settles. */
export interface ZKListener {
  /** The Java class, for logs and events. */
  readonly name: string;
  nodeCreated?(path: string): void | Promise<void>;
  nodeDeleted?(path: string): void | Promise<void>;
  nodeDataChanged?(path: string): void | Promise<void>;
  nodeChildrenChanged?(path: string): void | Promise<void>;
}

const METHODS = {
  [EventType.nodeCreated]: 'nodeCreated',
  [EventType.nodeDeleted]: 'nodeDeleted',
  [EventType.nodeDataChanged]: 'nodeDataChanged',
  [EventType.nodeChildrenChanged]: 'nodeChildrenChanged',
} as const;

type Request = 'create' | 'delete' | 'exists' | 'getChildren' | 'getData' | 'setData';

interface WatcherOptions extends Pick<HadoopProcess, 'sys' | 'conf' | 'log'> {
  /** `master:16000` */
  readonly identifier: string;
  /** True for a tool that is told which znode to write, whatever cluster its configuration names. */
  readonly takesAnyPath?: boolean;
  /** Called when the session has expired. Must exit the process. */
  expired(why: string): void;
}

export class ZKWatcher {
  readonly paths: ZNodePaths;
  readonly zk: ZooKeeper;
  private readonly listeners: ZKListener[] = [];

  constructor(private readonly options: WatcherOptions) {
    const { sys, conf, log, identifier } = options;
    this.paths = znodePathsBelow(conf.read(hbaseKeys['zookeeper.znode.parent']));

    const quorum = quorumOf(conf);
    const process = `Process identifier=${identifier}`;
    log.info(
      'zookeeper.RecoverableZooKeeper',
      `${process} connecting to ZooKeeper ensemble=${quorum}`,
    );

    const thread = sys.thread('zk-event-processor');
    this.zk = new ZooKeeper(sys, quorum, {
      timeoutMs: conf.read(hbaseKeys['zookeeper.session.timeout']),
      logger: zooKeeperLoggerOf(sys),
      properties: clientProperties(sys, conf),
      watcher: (event) => thread.run(() => this.process(event)),
    });
  }

  get sessionId(): bigint {
    return this.zk.sessionId;
  }

  register(listener: ZKListener): void {
    this.listeners.push(listener);
  }

  /** `createAndFailSilent` for the znodes that every cluster has. */
  async createBaseNodes(): Promise<void> {
    for (const path of this.paths.baseNodes) await this.ensure(path);
  }

  /** Creates a persistent znode without data, unless it exists. */
  async ensure(path: string): Promise<void> {
    await this.retrying('create', (zk) => unless('nodeExists', zk.create(path, new Uint8Array(0))));
  }

  /** @returns whether this call created the znode */
  async create(path: string, content: Bytes, isEphemeral = false): Promise<boolean> {
    const data = this.dataOf(content);
    const mode = isEphemeral ? 'ephemeral' : 'persistent';
    this.wrote(path);
    return this.retrying('create', async (zk, attempt) => {
      if ((await unless('nodeExists', zk.create(path, data, { mode }))) !== undefined) return true;
      // On a retry, an earlier attempt may have created the znode and lost its response, so compare the data.
      if (attempt === 0) return false;
      const found = await unless('noNode', zk.getData(path));
      return bytesOf(found?.data ?? new Uint8Array(0)) === bytesOf(data);
    });
  }

  /** Creates a znode without the metadata header that identifies the writing process. */
  async createPlain(path: string, content: Bytes): Promise<void> {
    await this.retrying('create', (zk) => unless('nodeExists', zk.create(path, rawBytes(content))));
  }

  /** Sets the data of a znode. If that fails because the znode is missing, creates it with this data. */
  async set(path: string, content: Bytes): Promise<void> {
    this.wrote(path);
    const data = this.dataOf(content);
    await this.retrying('setData', async (zk) => {
      if ((await unless('noNode', zk.setData(path, data))) !== undefined) return;
      await unless('nodeExists', zk.create(path, data));
    });
  }

  /** Sets the data of a znode that has this version. @returns the new version, or undefined if nothing was set */
  setIfVersion(path: string, content: Bytes, version: number): Promise<number | undefined> {
    const data = this.dataOf(content);
    return this.retrying('setData', async (zk, attempt) => {
      const stat = await unless('noNode', unless('badVersion', zk.setData(path, data, version)));
      if (stat || attempt === 0) return stat?.version;
      // An earlier attempt may have set the data and lost its response.
      const found = await unless('noNode', zk.getData(path));
      return found?.data && bytesOf(found.data) === bytesOf(data) ? found.stat.version : undefined;
    });
  }

  /** Returns the data of a znode without HBase's metadata header; undefined if the znode is missing. */
  async read(path: string, isWatched = false): Promise<Bytes | undefined> {
    return (await this.readVersioned(path, isWatched))?.content;
  }

  async readVersioned(
    path: string,
    isWatched = false,
  ): Promise<{ readonly content: Bytes; readonly version: number } | undefined> {
    const found = await this.retrying('getData', (zk) =>
      unless('noNode', zk.getData(path, isWatched)),
    );
    if (!found) return undefined;
    return { content: znodeContent(found.data ?? new Uint8Array(0)), version: found.stat.version };
  }

  /** Checks whether a znode exists, and sets a watch that also fires on its creation. */
  exists(path: string): Promise<boolean> {
    return this.retrying('exists', async (zk) => (await zk.exists(path, true)) !== undefined);
  }

  async children(path: string, isWatched = true): Promise<readonly string[]> {
    const found = await this.retrying('getChildren', (zk) =>
      unless('noNode', zk.getChildren(path, isWatched)),
    );
    return found?.children ?? [];
  }

  async delete(path: string): Promise<void> {
    this.wrote(path);
    await this.retrying('delete', (zk) => unless('noNode', zk.delete(path)));
  }

  /** `RecoverableZooKeeper`: retries after a lost connection, with growing pauses. */
  async retrying<T>(
    request: Request,
    call: (zk: ZooKeeper, attempt: number) => Promise<T>,
  ): Promise<T> {
    const { conf, log, sys } = this.options;
    // The real server makes two attempts more than the key says, and logs one more.
    const retries = conf.read(hbaseKeys['zookeeper.recovery.retry']) + 1;
    const maxPauseMs = conf.read(hbaseKeys['zookeeper.recovery.retry.maxsleeptime']);
    const pauseMs = conf.read(hbaseKeys['zookeeper.recovery.retry.intervalmill']);
    for (let attempt = 0; ; attempt++) {
      try {
        return await call(this.zk, attempt);
      } catch (error) {
        // A missing parent fails only this operation, and does not abort the server.
        if (error instanceof KeeperException && is(error, 'noNode')) throw toJavaException(error);
        if (!(error instanceof KeeperException) || error.code !== Code.connectionLoss) throw error;
        if (attempt >= retries) {
          const failed = `ZooKeeper ${request} failed after ${retries} attempts`;
          log.error('zookeeper.RecoverableZooKeeper', failed);
          throw error;
        }
        await sys.sleep(Math.min(pauseMs * 2 ** attempt, maxPauseMs > 0 ? maxPauseMs : Infinity));
      }
    }
  }

  private wrote(path: string): void {
    if (this.options.takesAnyPath) return;
    traceOf(this.options.sys).observe('znode-written', { path, parent: this.paths.base });
  }

  dataOf(content: Bytes): Uint8Array {
    const { sys, identifier } = this.options;
    return znodeData(identifier, sys.random('znode salt').bytes(SALT_BYTES), content);
  }

  private async process(event: WatchedEvent): Promise<void> {
    const { sys, identifier } = this.options;
    if (event.type === EventType.none) {
      const isOver = event.state === KeeperState.expired;
      const session = `${identifier}-0x${this.zk.sessionId.toString(16)}`;
      if (isOver) this.options.expired(`${session} received expired from ZooKeeper, aborting`);
      return;
    }

    const method = METHODS[event.type as keyof typeof METHODS];
    const path = event.path ?? '';
    for (const listener of this.listeners) {
      if (!listener[method]) continue;
      traceOf(sys).observe('listener-called', { listener: listener.name, method, path });
      if (sys.hook('slow-listener')) await sys.sleep(SLOW_LISTENER_MS);
      await listener[method](path);
    }
  }
}

/** Awaits `call`, and returns undefined if it fails with the named ZooKeeper error. */
async function unless<T>(name: keyof typeof Code, call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (is(error, name)) return undefined;
    throw error;
  }
}

/** `m1:2181,m2:2181`: hosts without a port get `hbase.zookeeper.property.clientPort`. */
export function quorumOf(conf: Configuration): string {
  const port = conf.read(hbaseKeys['hbase.zookeeper.property.clientPort']);
  const hosts = conf.read(hbaseKeys['hbase.zookeeper.quorum']).split(',');
  return hosts
    .map((host) => host.trim())
    .filter((host) => host !== '')
    .map((host) => (host.includes(':') ? host : `${host}:${port}`))
    .join(',');
}
