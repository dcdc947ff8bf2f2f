/**
 * `ZKConnectionRegistry`: reads the locations of the active master and of `hbase:meta` from ZooKeeper.
 * The session is closed after a minute without requests.
 */

import type { System, Timer } from '../../../core/plugin/index.ts';
import { is, KeeperException, ZooKeeper } from '../../../core/plugin/zookeeper.ts';
import { type Configuration, JAVA, JavaException } from '../../hadoop-common/api.ts';
import { hbaseKeys } from '../conf/keys.ts';
import { readMaster, readMetaLocation, znodeContent } from '../protocols/messages.ts';
import type { ServerName } from '../protocols/regions.ts';
import { clientProperties } from '../zookeeper/client-properties.ts';
import { quorumOf } from '../zookeeper/zk-watcher.ts';
import { readTextContent } from '../zookeeper/znode-contents.ts';

/** The defaults of `zookeeper.recovery.retry` and its interval in `ReadOnlyZKClient`. */
const RETRIES = 30;
const RETRY_INTERVAL_MS = 1_000;
const KEEPER_EXCEPTION = 'org.apache.zookeeper.KeeperException';
const META = 'meta-region-server';
/** `hbase.zookeeper.keep-alive.time`. */
const KEEP_ALIVE_MS = 60_000;

export class NoMetaZnode extends JavaException {
  constructor() {
    super(JAVA.io, 'No meta znode available');
  }
}

export class ZooKeeperRegistry {
  readonly baseZNode: string;
  private readonly quorum: string;
  private readonly timeoutMs: number;
  private zk: ZooKeeper | undefined;
  private idle: Timer | undefined;

  constructor(
    private readonly sys: System,
    private readonly conf: Configuration,
  ) {
    this.baseZNode = conf.read(hbaseKeys['zookeeper.znode.parent']);
    this.timeoutMs = conf.read(hbaseKeys['zookeeper.session.timeout']);
    this.quorum = quorumOf(conf);
  }

  /** @throws JavaException NoNodeException without an active master */
  async activeMaster(): Promise<ServerName | undefined> {
    return readMaster(znodeContent(await this.read('master')));
  }

  /** Returns the server that hosts `hbase:meta`, or undefined while that region is moving. @throws JavaException */
  async metaLocation(): Promise<ServerName | undefined> {
    // Listing the parent distinguishes a wrong `zookeeper.znode.parent` from a cluster that never ran.
    const names = await this.ask((zk) => zk.childNames(this.baseZNode));
    if (!names.includes(META)) throw new NoMetaZnode();
    return readMetaLocation(znodeContent(await this.read(META)));
  }

  async clusterId(): Promise<string> {
    return readTextContent(znodeContent(await this.read('hbaseid')));
  }

  /** The children of a znode; none if it is missing. */
  async names(parent: string): Promise<readonly string[]> {
    const names = await this.ask((zk) => zk.childNames(this.baseZNode));
    return names.includes(parent)
      ? this.ask((zk) => zk.childNames(`${this.baseZNode}/${parent}`))
      : [];
  }

  async close(): Promise<void> {
    this.idle?.cancel();
    const { zk } = this;
    this.zk = undefined;
    await zk?.close();
  }

  private async read(name: string): Promise<Uint8Array> {
    const { data } = await this.ask((zk) => zk.getData(`${this.baseZNode}/${name}`));
    return data ?? new Uint8Array(0);
  }

  private connect(): ZooKeeper {
    const { sys, timeoutMs } = this;
    const properties = clientProperties(sys, this.conf);
    return new ZooKeeper(sys, this.quorum, { timeoutMs, renew: true, properties });
  }

  private async ask<T>(question: (zk: ZooKeeper) => Promise<T>): Promise<T> {
    for (let tries = 0; ; tries++) {
      this.idle?.cancel();
      this.zk ??= this.connect();
      try {
        const answer = await question(this.zk);
        this.idle?.cancel();
        this.idle = this.sys.timer(KEEP_ALIVE_MS, () => void this.close());
        return answer;
      } catch (error) {
        if (!(error instanceof KeeperException)) throw error;
        if (is(error, 'noNode') || tries >= RETRIES) {
          const kind = is(error, 'noNode') ? 'NoNode' : 'ConnectionLoss';
          throw new JavaException(`${KEEPER_EXCEPTION}$${kind}Exception`, error.message);
        }
        await this.sys.sleep(RETRY_INTERVAL_MS);
      }
    }
  }
}
