/**
 * A standby polls the shared edits, and may back off while there are no new edits. By default it
 * reads only finalized segments, so it regularly asks the active NameNode to
 * roll its edit log, at most once for each txid that it has reached.
 */

import { type Condition, type Lock, publishCondition } from '../../../../core/plugin/index.ts';
import { msg, noteDifference } from '../../../../core/plugin/internal.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  briefReason,
  DaemonLoop,
  exceptionOf,
  hasBug,
  ioException,
  type JavaException,
  pinnedAddress,
  type Remote,
  withLock,
} from '../../../hadoop-common/api.ts';
import { QJOURNAL_PROTOCOL } from '../../../journalnode/api.ts';
import { BUGS } from '../../history/bugs.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { isMutantOn } from '../../mutants.ts';
import { NAMENODE_PROTOCOL, type NamenodeProtocol } from '../../protocols/namenode-protocol.ts';
import { ROLLS_WHEN_IDLE } from '../../releases.ts';
import { EDIT_LOG_INPUT_EXCEPTION, loadEdits } from '../image/edits-loader.ts';
import type { NameNodeCore } from '../server/core.ts';
import { describePeer, type RemoteNameNode } from '../startup/node-conf.ts';
import { BLOCKED_TAKEOVER } from './blocked-takeover.ts';
import type { StateIdContext } from './state-id-context.ts';

const LOGGER = 'ha.EditLogTailer';
/**
 * With a period of 0 and no back-off, Hadoop polls without a pause, which would fill a run with empty calls.
 * The model then backs off to this limit, and polls at once when a read waits.
 */
const BUSY_POLL_MS = 100;

export class EditLogTailer {
  private readonly loop: DaemonLoop;
  /** Rolls are requested from the first peer. A peer that fails moves to the end. */
  private readonly peers: RemoteNameNode[];
  /** The proxy of the first peer. It is reused, because it caches the peer's address after an address change. */
  private active: Remote<NamenodeProtocol> | undefined;
  private newsMs: number;
  private rolledMs: number;
  private lastRoll: Promise<unknown> | undefined;
  private loadError: JavaException | undefined;
  /** Why the last request for a roll failed, unless edits have arrived since. */
  private failedRoll: { readonly host: string; readonly error: JavaException } | undefined;

  constructor(
    private readonly core: NameNodeCore,
    private readonly checkpointLock: Lock,
    private readonly stateIds: StateIdContext,
  ) {
    this.loop = new DaemonLoop(core.sys);
    this.peers = [...core.node.others];
    for (const { ipc } of this.peers) pinnedAddress(core.sys, ipc);
    this.newsMs = core.sys.clock.monotonic();
    this.rolledMs = this.newsMs;
  }

  get sinceLastLoadMs(): number {
    return this.core.sys.clock.monotonic() - this.newsMs;
  }

  /** Whether the shared edits have answered this tailer, and the latest edits that they offered could be loaded. */
  get isReading(): boolean {
    const { journals } = this.core.image.editLog;
    return journals.every(({ hasAnswered }) => hasAnswered) && !this.loadError;
  }

  private get condition(): Condition | undefined {
    const { loadError, failedRoll } = this;
    const txid = this.core.namesystem.lastAppliedTxId;
    if (loadError) {
      const message = msg`[standby-cannot-load] could not load the edits after transaction ${txid}: ${briefReason(loadError)}`;
      return { message, facts: { txid }, isDegraded: true };
    }
    if (!failedRoll) return undefined;
    const { host, error } = failedRoll;
    const message = msg`[standby-cannot-roll] could not get the NameNode on ${host} to roll its edit log: ${briefReason(error)}`;
    return {
      message,
      facts: { host, txid },
      isDegraded: true,
      waitsFor: { role: 'NameNode', host },
    };
  }

  private get waitedForRollMs(): number {
    const { clock, release } = this.core.sys;
    if (release.behaviours.includes(ROLLS_WHEN_IDLE)) return this.sinceLastLoadMs;
    return clock.monotonic() - this.rolledMs;
  }

  async run(): Promise<void> {
    const { log, namesystem, node, sys } = this.core;
    const rollPeriodMs = node.conf.read(hdfsKeys['dfs.ha.log-roll.period']);
    const shortestMs = node.conf.read(hdfsKeys['dfs.ha.tail-edits.period']);
    const backOffMs = node.conf.read(hdfsKeys['dfs.ha.tail-edits.period.backoff-max']);
    const isBusy = shortestMs === 0 && backOffMs <= 0;
    const longestMs = isBusy ? BUSY_POLL_MS : backOffMs;

    log.info(
      LOGGER,
      rollPeriodMs < 0
        ? 'Not going to trigger log rolls on active node because dfs.ha.log-roll.period is negative.'
        : `Will roll logs on active node every ${Math.floor(rollPeriodMs / 1_000)} seconds.`,
    );
    publishCondition(sys, 'tailing', () => this.loop.running && this.condition);

    const mayAsk = rollPeriodMs >= 0 && this.peers.length > 0;
    let rolledAt: number | undefined;
    for (let pauseMs = shortestMs; this.loop.running;) {
      const heldRead = isBusy ? this.stateIds.nextHeldRead() : undefined;
      const isIdle = (await this.readInTurn()) === 0;
      pauseMs = Math.max(shortestMs, isIdle ? Math.min(2 * (pauseMs || 1), longestMs) : 0);
      if (heldRead) await sys.sleep(pauseMs, heldRead);
      else if (this.loop.running) await this.loop.sleep(pauseMs);

      const position = namesystem.lastAppliedTxId;
      const isDue = mayAsk && this.waitedForRollMs > rollPeriodMs && rolledAt !== position;
      if (this.loop.running && isDue && (await this.askForRoll())) {
        rolledAt = position;
        this.rolledMs = sys.clock.monotonic();
      }
    }
  }

  /** Stops tailing. No edits are being loaded at this point, because the caller holds the namesystem lock. */
  async stop(): Promise<void> {
    const { sys, rpc } = this.core;
    this.loop.stop();
    if (rpc.isConnectingTo(QJOURNAL_PROTOCOL)) noteDifference(sys, BLOCKED_TAKEOVER);
    if (hasBug(sys, BUGS, 'HDFS-4176')) await this.lastRoll;
  }

  /** Applies the remaining edits before this NameNode becomes active. The caller holds the namesystem lock. */
  async catchUp(): Promise<void> {
    // The fix of HDFS-16689 reads only finalized segments. A read of in-progress edits can miss edits, because a
    // lagging JournalNode may not know that the last segment is finalized.
    await this.read(hasBug(this.core.sys, BUGS, 'HDFS-16689'));
  }

  private async readInTurn(): Promise<number> {
    const { namesystem, log, abort } = this.core;
    return withLock(this.checkpointLock, async () => {
      try {
        return await withLock(namesystem.lock, () => (this.loop.running ? this.read(true) : 0));
      } catch (thrown) {
        const error = ioException(thrown);
        if (error.javaClass !== EDIT_LOG_INPUT_EXCEPTION) {
          const text = 'Unknown error encountered while tailing edits. Shutting down standby NN.';
          log.error(LOGGER, text, error);
          await abort(error);
        }
        this.loadError = error;
        log.warn(LOGGER, 'Error while reading edits from disk. Will try again.', error);
        return 0;
      }
    });
  }

  /** Returns the number of edits. @throws JavaException if they cannot be applied */
  private async read(mayBeOpen: boolean): Promise<number> {
    const { sys, log, namesystem, node, image } = this.core;
    const readsUndurable = isMutantOn(sys, 'tail-undurable-edits');
    const readsOpen = mayBeOpen && node.conf.read(hdfsKeys['dfs.ha.tail-edits.in-progress']);
    const streams = await image.editLog.selectInputStreams({
      fromTxId: namesystem.lastAppliedTxId + 1,
      inProgressOk: readsOpen || readsUndurable,
      onlyDurableTxns: !readsUndurable,
    });

    const count = await loadEdits(sys, log, namesystem, streams);
    if (count > 0) {
      this.newsMs = sys.clock.monotonic();
      this.loadError = undefined;
      this.failedRoll = undefined;
    }

    this.stateIds.releaseReads();
    return count;
  }

  /** Asks the active NameNode to roll its edit log. False on failure or time-out; a late call is not cancelled. */
  private async askForRoll(): Promise<boolean> {
    const { sys, log, node } = this.core;
    log.info(LOGGER, 'Triggering log roll on remote NameNode');
    const limitMs = node.conf.read(hdfsKeys['dfs.ha.tail-edits.rolledits.timeout']);
    const answers: boolean[] = [];
    this.lastRoll = this.findActive().then((hasRolled) => answers.push(hasRolled));
    await sys.sleep(limitMs, Promise.race([this.lastRoll, this.loop.stopped]));
    if (answers.length === 0) log.warn(LOGGER, `Unable to finish rolling edits in ${limitMs} ms`);
    else if (!answers[0]) {
      const text = 'Cannot find any valid remote NN to service request!';
      log.warn(LOGGER, 'Unable to trigger a roll of the active NN', ioError(text));
    }
    return answers[0] ?? false;
  }

  private async findActive(): Promise<boolean> {
    const { log, node, rpc, sys } = this.core;
    const { peers } = this;
    const rpcTimeoutKey = 'dfs.ha.log-roll.rpc.timeout';
    const limit = { rpcTimeoutKey, rpcTimeoutMs: node.conf.read(hdfsKeys[rpcTimeoutKey]) };
    const rounds = node.conf.read(hdfsKeys['dfs.ha.tail-edits.namenode-retries']);
    for (let left = rounds * peers.length; left > 0; left--) {
      const peer = peers[0]!;
      const other = this.active ?? rpc.proxy<NamenodeProtocol>(NAMENODE_PROTOCOL, peer.ipc, limit);
      const error = await exceptionOf(() => other.rollEditLog({}));
      this.active = error ? undefined : other;
      this.failedRoll = error && { host: peer.ipc.host, error };
      if (!error) return true;
      const text = `Exception from remote name node ${describePeer(sys, peer)}, try next.`;
      log.warn(LOGGER, text, error);
      peers.push(peers.shift()!);
    }

    return false;
  }
}
