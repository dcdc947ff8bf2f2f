/** The state that all NameNode operations share, and the locking and edit logging around each call. */

import type { Lock, System } from '../../../../core/plugin/index.ts';
import { hasDifference, noteDifference } from '../../../../core/plugin/internal.ts';
import {
  type HAServiceState,
  hasBug,
  JAVA,
  JavaException,
  kerberosUserOf,
  OBSERVER_RETRY_ON_ACTIVE,
  type RpcCall,
  type RpcImplementation,
} from '../../../hadoop-common/api.ts';
import { DEFAULT_EC_POLICY } from '../../erasure/policies.ts';
import { BUGS } from '../../history/bugs.ts';
import { isMutantOn } from '../../mutants.ts';
import { SCAN_AFTER_PAUSE } from '../../patch-differences.ts';
import { FIRST_GROUP_ID } from '../../protocols/block-names.ts';
import type { ClientProtocol } from '../../protocols/client-protocol.ts';
import { traceOf } from '../../trace.ts';
import type { BlockInfo } from '../blocks/block-info.ts';
import { BlockManager } from '../blocks/block-manager.ts';
import { type EditOp, recordDigest } from '../ops/edit-op.ts';
import { NamesystemSafeMode } from '../safemode/namesystem-safe-mode.ts';
import { DelegationTokens } from '../security/delegation-tokens.ts';
import type { NamesystemContext, NamesystemLog } from './context.ts';
import { FSDirectory } from './fs-directory.ts';
import { LeaseManager } from './lease-manager.ts';
import { OperationCounts } from './operation-counts.ts';
import { RetryCache } from './retry-cache.ts';
import type { NamesystemSettings } from './settings.ts';
import { UpgradeState } from './upgrade-state.ts';

/** `SequentialBlockIdGenerator.LAST_RESERVED_BLOCK_ID` */
const LAST_RESERVED_BLOCK_ID = 1_073_741_824;
/** `HdfsServerConstants.MAX_BLOCKS_IN_GROUP` */
const MAX_UNITS = 16;
/** `HdfsConstants.LAST_RESERVED_GENERATION_STAMP`; `GenerationStamp` starts above it. */
const LAST_RESERVED_STAMP = 1_000;

export type OperationCategory = 'READ' | 'WRITE' | 'JOURNAL';

/** The parameters of a method of `ClientProtocol`. */
export type ClientParams<M extends keyof ClientProtocol> = Parameters<ClientProtocol[M]>[0];

/** A subset of the `ClientProtocol` handlers. `serveClients` combines the subsets. */
export type ClientMethods = Partial<RpcImplementation<ClientProtocol>>;

export class Namesystem {
  readonly log: NamesystemLog;
  readonly lock: Lock;
  /** The NameNode's own user, or the short name of its Kerberos principal. */
  readonly superuser: string;
  readonly dir: FSDirectory;
  readonly leases: LeaseManager;
  readonly tokens = new DelegationTokens(() => this.blocks.safeMode.endedMs);
  readonly retryCache: RetryCache;
  readonly blocks: BlockManager;
  readonly upgrade = new UpgradeState();
  readonly counts = new OperationCounts();
  lastAppliedTxId = 0;
  generationStamp = LAST_RESERVED_STAMP;
  /** Highest generation stamp accepted in block reports. On a standby it follows the edits. */
  knownStamp = LAST_RESERVED_STAMP;
  lastBlockId = LAST_RESERVED_BLOCK_ID;
  lastGroupId = FIRST_GROUP_ID;
  /** The ids of the enabled erasure coding policies. */
  readonly ecPolicies = new Set([DEFAULT_EC_POLICY]);
  readonly safeMode: NamesystemSafeMode;
  private logged: string[] = [];
  /** For failure reports: the last block for whose pipeline no further DataNode was found. */
  lastShortPipeline: BlockInfo | undefined;

  constructor(
    readonly sys: System,
    readonly settings: NamesystemSettings,
    readonly context: NamesystemContext,
  ) {
    this.log = context.log;
    this.lock = sys.lock('FSNamesystem');
    this.superuser = kerberosUserOf(sys)?.shortName ?? sys.user;
    this.dir = new FSDirectory({ owner: this.superuser, group: settings.superGroup, mode: 0o755 });
    this.leases = new LeaseManager(sys, settings.leaseHardLimitMs);
    this.retryCache = new RetryCache(sys, settings.retryCacheExpiryMs);

    this.blocks = new BlockManager({
      sys,
      settings,
      log: context.log,
      haEnabled: context.haEnabled,
      generationStamp: () => this.knownStamp,
      inSafeMode: () => this.inSafeMode,
    });
    this.safeMode = new NamesystemSafeMode(sys, context.log, this.blocks.safeMode);
  }

  // --- edits -----------------------------------------------------------------------------------

  /** Appends an edit to the edit log's buffer, which is synced when the mutation finishes. */
  logEdit(op: EditOp): void {
    const record = this.context.editLog().logEdit(op);
    this.lastAppliedTxId = record.txid;
    this.logged.push(recordDigest(record));
  }

  nextStamp(): number {
    this.generationStamp += 1;
    this.knownStamp = this.generationStamp;
    this.logEdit({ op: 'OP_SET_GENSTAMP_V2', stamp: this.generationStamp });
    return this.generationStamp;
  }

  nextBlockId(): number {
    this.lastBlockId += 1;
    this.logEdit({ op: 'OP_ALLOCATE_BLOCK_ID', blockId: this.lastBlockId });
    return this.lastBlockId;
  }

  /** Allocates the id of a block group. Its internal blocks get the following ids. */
  nextGroupId(): number {
    this.lastGroupId += MAX_UNITS;
    this.logEdit({ op: 'OP_ALLOCATE_BLOCK_ID', blockId: this.lastGroupId });
    return this.lastGroupId;
  }

  get poolId(): string {
    return this.context.namespaceInfo().blockPoolId;
  }

  get wall(): number {
    return this.sys.clock.wall();
  }

  // --- states ----------------------------------------------------------------------------------

  startCommonServices(): void {
    this.blocks.safeMode.begin(this.blocks.completeTotal);
    this.watchHeartbeats();
    if (this.settings.excludeFile.path !== '') this.watchAdminStates();
  }

  startStandbyServices(): void {
    this.blocks.reports.postponing = true;
    this.blocks.inTransition = false;
    // Leaves low-resource safe mode, since disk space is checked again when this NameNode becomes active.
    if (!hasBug(this.sys, BUGS, 'HDFS-17368')) this.safeMode.forgetResources();
  }

  /** Marks the start of a transition. The tailer and the checkpointer are stopped by `HAContext`. */
  stopStandbyServices(): void {
    this.blocks.inTransition = true;
  }

  catchUpWithDatanodes(): void {
    this.knownStamp = this.generationStamp;
    this.blocks.active = true;
    this.blocks.reports.postponing = false;
    this.blocks.datanodes.markAllStale();
    this.blocks.redundancy.clear();
    this.blocks.reports.processAll();
    if (this.inSafeMode) return;
    this.log.info('namenode.FSNamesystem', 'Reprocessing replication and invalidation queues');
    this.blocks.redundancy.initialize();
  }

  // --- safe mode -------------------------------------------------------------------------------

  get inSafeMode(): boolean {
    return this.safeMode.on;
  }

  /** @throws SafeModeException, RetriableException */
  checkSafeMode(refusal: string): void {
    const { haEnabled } = this.context;
    this.safeMode.check(refusal, haEnabled && this.context.state() === 'active');
  }

  /** @throws StandbyException, RetriableException */
  checkOperation(category: OperationCategory): void {
    const state = this.context.state();
    if (state === 'active') return;
    if (state === 'initializing') {
      throw new JavaException(JAVA.retriable, 'NameNode still not started');
    }
    if (category === 'READ' && this.servesReadsIn(state)) return;
    if (isMutantOn(this.sys, 'skip-operation-check')) return;
    throw standbyException(category, state);
  }

  private servesReadsIn(state: HAServiceState): boolean {
    return state === 'observer' || this.settings.allowStaleReads;
  }

  // --- how calls run ---------------------------------------------------------------------------

  /** Runs `body` under the namesystem lock, waiting if a long operation such as an HA transition holds it. */
  async locked<T>(body: () => T): Promise<T> {
    if (!this.lock.held) return body();
    await this.lock.acquire();
    try {
      return body();
    } finally {
      this.lock.release();
    }
  }

  async read<T>(call: RpcCall, method: string, body: () => T): Promise<T> {
    this.counts.arrived(method);
    this.checkOperation('READ');
    return this.locked(() => {
      this.checkOperation('READ');
      const answer = body();
      this.counts.done(method, answer);
      const state = this.context.state();
      const allowed = state === 'active' || this.servesReadsIn(state);
      const aligned = state === 'observer' && this.settings.hasStateIds && call.state !== undefined;
      traceOf(this.sys).observe('read-served', {
        method,
        state,
        allowed,
        ...(aligned && { aligned }),
      });
      return answer;
    });
  }

  /** Runs a mutation under the namesystem lock, and syncs the edit log before returning. */
  async mutate<T>(method: string, refusal: string, body: () => T): Promise<T> {
    this.counts.arrived(method);
    this.checkOperation('WRITE');

    const done = await this.locked(() => {
      this.checkOperation('WRITE');
      this.checkSafeMode(refusal);
      return this.logging(body);
    });
    if (done.logged.length > 0) {
      const synced = this.context.editLog().logSync();
      if (!isMutantOn(this.sys, 'acknowledge-before-sync')) await synced;
    }
    if ('error' in done) throw done.error;

    this.counts.done(method, done.value);
    if (done.logged.length > 0) {
      const digest = done.logged.join('');
      const state = this.context.state();
      traceOf(this.sys).observe('mutation-acknowledged', {
        method,
        state,
        txid: done.last,
        digest,
      });
    }
    return done.value;
  }

  /** A mutation that a retry must not execute again (`@AtMostOnce`). */
  mutateOnce<T>(call: RpcCall, method: string, refusal: string, body: () => T): Promise<T> {
    this.checkOperation('WRITE');
    return this.retryCache.once(call, () => this.mutate(method, refusal, body));
  }

  /** Runs `body` and captures its result or error, so that edits logged before an error are still synced. */
  private logging<T>(body: () => T) {
    this.logged = [];
    try {
      const value = body();
      return { value, logged: this.logged, last: this.lastAppliedTxId };
    } catch (error) {
      return { error, logged: this.logged, last: this.lastAppliedTxId };
    }
  }

  /** Skips the scan after a long pause of this process, during which it could not have heard any heartbeat. */
  private watchHeartbeats(): void {
    const { clock, release } = this.sys;
    const { heartbeatRecheckMs } = this.settings;
    const dueMs = clock.monotonic() + heartbeatRecheckMs;

    this.sys.timer(heartbeatRecheckMs, () => {
      const wasPaused = clock.monotonic() - dueMs > heartbeatRecheckMs;
      if (wasPaused) noteDifference(this.sys, SCAN_AFTER_PAUSE);

      if (wasPaused && !hasDifference(release, SCAN_AFTER_PAUSE)) {
        const text = 'Skipping next heartbeat scan due to excessive pause';
        this.context.log.warn('blockmanagement.HeartbeatManager', text);
      } else if (!this.safeMode.startup) {
        for (const node of this.blocks.datanodes.takeDead()) {
          if (!node.isMaintained) this.blocks.removeNode(node);
        }
      }
      this.watchHeartbeats();
    });
  }

  private watchAdminStates(): void {
    this.sys.timer(Math.max(1_000, this.settings.adminIntervalMs), () => {
      void this.locked(() => this.blocks.admin.check()).then(() => this.watchAdminStates());
    });
  }
}

export function standbyException(
  category: OperationCategory,
  state: HAServiceState,
): JavaException {
  const text = `Operation category ${category} is not supported in state ${state}. Visit https://s.apache.org/sbnn-error`;
  const isForActive = state === 'observer' && category === 'WRITE';
  return new JavaException(isForActive ? OBSERVER_RETRY_ON_ACTIVE : JAVA.standby, text);
}
