/** Successive ZooKeeper sessions, each with its own client, so that old events can be ignored. */

import { JAVA, JavaException } from '../../../../core/java/index.ts';
import {
  type Acl,
  Code,
  KeeperException,
  PathError,
  type WatchedEvent,
  ZooKeeper,
} from '../../../../core/plugin/zookeeper.ts';
import type { HAContext } from '../ha-context.ts';
import { isUncertain, javaOf } from './keeper-errors.ts';

const LOGGER = 'ha.ActiveStandbyElector';
const CLIENT_LOGGER = 'zookeeper.ZooKeeper';
const SLEEP_AFTER_FAILURE_MS = 5_000;

/** Credentials of the session: `digest:user:password`. */
export interface ZkAuth {
  readonly scheme: string;
  readonly auth: string;
}

export interface ElectorSettings {
  readonly quorum: string;
  readonly sessionTimeoutMs: number;
  readonly sessionTimeoutKey?: string;
  /** `/hadoop-ha/hdfs-cluster` */
  readonly parentZnode: string;
  readonly acl: readonly Acl[];
  readonly auth: readonly ZkAuth[];
  readonly maxRetries: number;
}

/** Runs on the event thread of its session and blocks it until done. */
export type SessionTask = (session: ZooKeeper) => Promise<void>;

export class ElectorConnection {
  client: ZooKeeper | undefined;
  private readonly threads = new Map<ZooKeeper, (task: SessionTask) => void>();

  constructor(
    private readonly context: HAContext,
    private readonly settings: ElectorSettings,
    private readonly heard: (session: ZooKeeper, event: WatchedEvent) => Promise<void>,
  ) {}

  onEventThread(session: ZooKeeper, task: SessionTask): void {
    this.threads.get(session)?.(task);
  }

  /**
   * `createConnection`: waits for the first event of a new session.
   * @throws KeeperException ConnectionLoss, JavaException IllegalArgumentException
   */
  async connect(): Promise<void> {
    await this.close();
    const { log, sys } = this.context;
    const { quorum, sessionTimeoutMs, auth } = this.settings;
    log.info(
      CLIENT_LOGGER,
      `Initiating client connection, connectString=${quorum} sessionTimeout=${sessionTimeoutMs} watcher=org.apache.hadoop.ha.ActiveStandbyElector$WatcherWithClientRef`,
    );
    const thread = sys.thread('main-EventThread');
    let firstEvent = () => {};
    const received = sys.promise<true>((resolve) => {
      firstEvent = () => resolve(true);
    });
    const session: ZooKeeper = openSession(sys, quorum, {
      timeoutMs: sessionTimeoutMs,
      watcher: (event) => {
        firstEvent();
        this.onEventThread(session, () => this.heard(session, event));
      },
    });
    this.threads.set(session, (task) => thread.run(() => task(session)));
    for (const { scheme, auth: identity } of auth) session.addAuth(scheme, identity);
    let isTimedOut = true;
    received.then(() => {
      isTimedOut = false;
    });
    await sys.sleep(sessionTimeoutMs, received, {
      label: 'not connected to ZooKeeper',
      key: this.settings.sessionTimeoutKey ?? '',
      awaits: session.servers,
    });
    if (isTimedOut) {
      const text = `Connection timed out: couldn't connect to ZooKeeper in ${sessionTimeoutMs} milliseconds`;
      log.error(LOGGER, text);
      await session.close();
      throw new KeeperException(Code.connectionLoss);
    }
    this.client = session;
  }

  /** `reEstablishSession`: tries to connect a few times. Returns whether it succeeded. */
  async reEstablish(): Promise<boolean> {
    for (let attempt = 0; attempt < this.settings.maxRetries; attempt++) {
      try {
        await this.connect();
        return true;
      } catch (error) {
        if (!(error instanceof KeeperException)) throw error;
        this.context.log.warn(LOGGER, javaOf(error).text);
      }
      await this.context.sys.sleep(SLEEP_AFTER_FAILURE_MS);
    }
    return false;
  }

  /** Closes the session, which also releases the lock. */
  async close(): Promise<void> {
    const { client } = this;
    if (!client) return;
    this.client = undefined;
    await client.close();
    this.context.log.info(CLIENT_LOGGER, `Session: 0x${client.sessionId.toString(16)} closed`);
  }

  /** `zkDoWithRetries`: retries if the result is unknown or `retryCode`. @throws KeeperException */
  async retrying<T>(action: (client: ZooKeeper) => Promise<T>, retryCode?: number): Promise<T> {
    for (let tries = 1; ; tries++) {
      const { client } = this;
      if (!client) throw new KeeperException(Code.sessionExpired);
      try {
        return await action(client);
      } catch (error) {
        if (!(error instanceof KeeperException)) throw error;
        const again = isUncertain(error.code) || error.code === retryCode;
        if (!again || tries >= this.settings.maxRetries) throw error;
      }
    }
  }
}

/** @throws JavaException for an invalid connect string */
function openSession(...given: ConstructorParameters<typeof ZooKeeper>): ZooKeeper {
  try {
    return new ZooKeeper(...given);
  } catch (error) {
    if (!(error instanceof PathError)) throw error;
    throw new JavaException(JAVA.illegalArgument, error.message);
  }
}
