/** `quorate/plugin/elector`: the leader election of NameNodes and ResourceManagers, for a user's roles. */

import { ProgramError, type System } from '../../../core/plugin/index.ts';
import { connect, Lost, OPEN_ACL } from '../../../core/plugin/zookeeper.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import { HadoopProcess } from '../daemon/hadoop-process.ts';
import { ActiveStandbyElector } from '../ha/elector/active-standby-elector.ts';
import { traceOf } from '../trace.ts';

export interface ElectionOptions {
  /** The ZooKeeper servers: `m1:2181,m2:2181,m3:2181`. */
  readonly quorum: string;
  /** The znode of the election. It is created if it is missing. */
  readonly path: string;
  /** This candidate's ID, which is passed to the next leader's `fence` callback. Default: the host name. */
  readonly name?: string;
  /** The session timeout. Default: 10 s. */
  readonly timeoutMs?: number;
  /** The configuration property that sets `timeoutMs`, for reports. */
  readonly timeoutKey?: string;
  /**
   * Fences the previous leader, unless it left voluntarily. If this throws a `ProgramError`, the
   * candidate does not lead, and tries again after a second.
   */
  fence?(old: string): Promise<void> | void;
}

export interface Elector {
  /** Waits until this candidate has won and fenced the old leader. @throws ProgramError if it left the election */
  lead(): Promise<Term>;
  /** Leaves the election. Stop acting as leader first, because the next leader will not fence this candidate. */
  leave(): Promise<void>;
}

/** A period of leadership. */
export interface Term {
  /**
   * Settles once this candidate can no longer be sure that it leads. In a paused process, this notification can arrive
   * late.
   */
  readonly lost: Lost;
  /** A fencing token: higher than that of any earlier leader. */
  readonly token: bigint;
}

/** Connects to ZooKeeper and joins the election. The candidate rejoins by itself if its session expires. */
export async function joinElection(sys: System, options: ElectionOptions): Promise<Elector> {
  const { quorum, path, name = sys.host.name, timeoutMs = 10_000, timeoutKey, fence } = options;
  const zk = await connect(sys, quorum, { timeout: timeoutMs });
  await zk.ensure(path);
  await zk.close();

  let term: Term | undefined;
  let end: ProgramError | undefined;
  let changed = new Lost(sys);
  const change = (why: string, next?: Term) => {
    term?.lost.settle(why);
    term = next;
    changed.settle(why);
    changed = new Lost(sys);
  };
  const finish = (why: string) => {
    end = new ProgramError(why);
    change(why);
  };
  const settings = {
    quorum,
    parentZnode: path,
    sessionTimeoutMs: timeoutMs,
    sessionTimeoutKey: timeoutKey,
    acl: OPEN_ACL,
    auth: [],
    maxRetries: Number.POSITIVE_INFINITY,
  };
  const elector: ActiveStandbyElector = new ActiveStandbyElector(new HadoopProcess(sys), settings, {
    becomeActive: async () =>
      change('', { token: await elector.getLockZxid(), lost: new Lost(sys) }),
    becomeStandby: async () => change('another candidate leads'),
    enterNeutralMode: () => change('the lock is in doubt'),
    notifyFatalError: finish,
    fenceOldActive: fence && ((old) => fenced(sys, new TextDecoder().decode(old), fence)),
  });
  await elector.exclusively(() => elector.joinElection(new TextEncoder().encode(name)));
  return {
    async lead() {
      while (!term && !end) await changed;
      if (end) throw end;
      return term!;
    },
    async leave() {
      await elector.exclusively(() => elector.quitElection(false));
      finish('the candidate has left the election');
    },
  };
}

async function fenced(
  sys: System,
  target: string,
  fence: NonNullable<ElectionOptions['fence']>,
): Promise<void> {
  const observe = (outcome: 'failed' | 'fenced') =>
    traceOf(sys).observe('hadoop-common/fencing', { target, method: 'fence', outcome });
  try {
    await fence(target);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    observe('failed');
    throw ioError(`Unable to fence ${target}: ${error.message}`);
  }
  observe('fenced');
}
