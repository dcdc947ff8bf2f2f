/**
 * `ProcedureExecutor`: runs the master's multi-step operations, and resumes those that an earlier master began.
 *
 * An operation such as creating a table changes HDFS, `hbase:meta` and RegionServers, and the master can die between
 * any two changes. A plain async function would leave the work half done. A procedure is instead a state machine whose
 * record is kept in `MasterStore`. `submit` stores the record before the first step runs, so the next master knows of
 * every operation that may have had an effect. That master fences the store as it opens it (`MasterStore.open`), so
 * that its predecessor cannot record any more progress.
 *
 * Steps must be idempotent, since a step's effect and its record cannot be written atomically. In fact, `step` stores
 * the record only when a step returns data or children, so a new master may repeat several steps. A decision that must
 * survive belongs in `data`. For example, SplitWALProcedure returns its chosen worker as data, and sends the request in
 * the next step. A new master repeats the request to the same worker, instead of starting a second split elsewhere.
 *
 * `step` stores a waiting parent and its children in one entry. If they were stored separately, a crash in between
 * would either start the children twice or let the parent continue without them. The children start only after that
 * write, or they could have effects of which the next master knows nothing. A master can also die after storing the
 * last child's result but before waking the parent. `resume` wakes such a parent, which would otherwise wait forever.
 *
 * A parent keeps its locks while it waits, and its children may use its exclusive lock (`procedure-locks.ts`). Locks
 * are not stored, so `recover` retakes those of waiting parents before anything runs. Otherwise another procedure could
 * change a table in the middle of an operation. `resume` runs in two phases, because most procedures need `hbase:meta`,
 * while those that bring it online (`needsNoMeta`) cannot wait for it.
 *
 * Despite its name, ROLLEDBACK undoes nothing here: it only ends the procedure with an error. A step that can fail
 * after changes have been made needs a `retryMessage`, which makes `step` retry it (see `retriedOnceBegun`), unless the
 * exception is from `java.lang` or the procedure has `failsAfterPause`.
 */

import { JavaException } from '../../hadoop-common/api.ts';
import type { RemoteError } from '../protocols/client-service.ts';
import { HBASE_EXCEPTION } from '../protocols/exceptions.ts';
import type { LockInfo, ProcedureInfo } from '../protocols/master-service.ts';
import type { RegionInfo } from '../protocols/regions.ts';
import { traceOf } from '../trace.ts';
import type { MasterContext } from './context.ts';
import type { MasterStore } from './master-store.ts';
import type { ProcedureType, StepOutcome } from './procedure.ts';
import { ProcedureLocks } from './procedure-locks.ts';
import type { NewProcedure, ProcedureRecord } from './procedure-record.ts';
import { procedureInfo } from './procedure-text.ts';
import { PROCEDURES } from './procedures/index.ts';

/** How long the result of a finished procedure is kept. */
const KEPT_MS = 900_000;
/** Limits the record of a procedure that repeats its steps without end. */
const KEPT_STATES = 50;
/** The pause before a failed step is retried. The real master retries some steps without any pause. */
const FIRST_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 8_000;
/** The state of a procedure that has no steps left and only waits for its children. */
const END = 'END';

/** The children of a waiting procedure. */
interface Family {
  readonly ids: number[];
  left: number;
  error: RemoteError | undefined;
}

export class ProcedureExecutor {
  /** The procedures that are repeating a failed step, by id. */
  readonly retried = new Map<number, { readonly type: string; readonly error: JavaException }>();
  private readonly locks: ProcedureLocks;
  /** The ids of the procedures recovered from an earlier master. */
  private inherited: readonly number[] = [];
  private readonly families = new Map<number, Family>();
  private readonly listeners = new Map<number, (() => void)[]>();

  constructor(
    private readonly master: MasterContext,
    private readonly store: MasterStore,
  ) {
    this.locks = new ProcedureLocks(master.server.sys, (id) => this.find(id));
  }

  /** Restores the children and locks of stored procedures. Nothing runs yet. */
  async recover(): Promise<void> {
    const all = [...this.store.procedures.values()];
    this.inherited = all.map(({ id }) => id);
    for (const record of all) this.addChild(record);
    for (const record of all) if (record.status === 'WAITING') await this.lock(record);
  }

  /** Resumes recovered procedures: those that need `hbase:meta` if `isMetaLoaded`, and otherwise those that don't. */
  resume(isMetaLoaded: boolean): void {
    for (const record of this.inherited.flatMap((id) => this.find(id) ?? [])) {
      const needsMeta = !typeOf(record).needsNoMeta?.(record.data);
      if (needsMeta !== isMetaLoaded) continue;
      if (record.status === 'RUNNABLE') void this.run(record);
      // Wake a parent whose last child finished just before the earlier master died.
      if (record.status === 'WAITING' && !this.families.get(record.id)?.left)
        void this.resumeParent(record);
    }
  }

  /** @returns the id, once the procedure is stored */
  async submit(procedure: NewProcedure): Promise<number> {
    const record = this.newRecord(procedure);
    await this.store.save([record]);
    void this.run(record);
    return record.id;
  }

  /** Waits for a procedure to finish. @throws JavaException if the procedure failed */
  async result(id: number): Promise<void> {
    const record = this.find(id);
    if (record && isRunning(record)) {
      await this.master.server.sys.promise<void>((resolve) => {
        this.listeners.set(id, [...(this.listeners.get(id) ?? []), resolve]);
      });
    }
    const error = this.find(id)?.error;
    if (error) throw new JavaException(error.javaClass, error.message);
  }

  async run(first: ProcedureRecord): Promise<void> {
    await this.lock(first);
    let record = first;
    while (record.status === 'RUNNABLE') {
      record = await this.step(record);
      this.retried.delete(record.id);
    }
    if (!isRunning(record)) await this.finish(record);
  }

  private async step(before: ProcedureRecord, pauseMs = FIRST_PAUSE_MS): Promise<ProcedureRecord> {
    const { steps, retryMessage, failsAfterPause, maxPauseMs = MAX_PAUSE_MS } = typeOf(before);
    const { state, id, data } = before;
    const begun = { ...before, trail: [...before.trail, state].slice(-KEPT_STATES) };
    this.store.procedures.set(id, begun);

    let outcome: StepOutcome<object>;
    try {
      outcome = (await steps[state]?.(this.master, data, id)) ?? {};
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;

      const { javaClass, message } = error;
      const warning = retryMessage?.(state, pauseMs, data);
      if (warning !== undefined && !javaClass.startsWith('java.lang.')) {
        const { log, sys } = this.master.server;
        log.warn(typeOf(before).javaClass, warning, error);
        if (!failsAfterPause) this.retried.set(id, { type: before.type, error });
        await sys.sleep(pauseMs);
        if (failsAfterPause)
          return { ...begun, status: 'ROLLEDBACK', error: timeoutAfter(pauseMs) };
        return this.step(before, Math.min(2 * pauseMs, maxPauseMs));
      }
      return { ...begun, status: 'ROLLEDBACK', error: { javaClass, message } };
    }

    const states = Object.keys(steps);
    const next = outcome.isOver ? END : (outcome.next ?? states[states.indexOf(state) + 1] ?? END);
    const children = (outcome.children ?? []).map((child) => this.newRecord(child, id));
    const status = children.length > 0 ? 'WAITING' : next === END ? 'SUCCESS' : 'RUNNABLE';
    const updatedMs = this.master.server.sys.clock.wall();
    const changed = outcome.data ? { ...data, ...outcome.data } : data;
    const after: ProcedureRecord = { ...begun, state: next, status, data: changed, updatedMs };
    this.store.procedures.set(id, after);

    // Steps are idempotent, so the record is stored only if a step has added data or children.
    if (children.length > 0 || outcome.data) await this.store.save([after, ...children]);
    for (const child of children) this.addChild(child);
    for (const child of children) void this.run(child);
    return after;
  }

  private async finish(record: ProcedureRecord): Promise<void> {
    const { sys, log } = this.master.server;
    const { id, parent, status, error, type } = record;
    if (error) {
      const text = `Rolled back pid=${id}, exception=${error.javaClass}: ${error.message}`;
      log.info('procedure2.ProcedureExecutor', text);
    }

    await this.store.save([record]);
    this.release(record);

    const seconds = `in ${((sys.clock.wall() - record.submittedMs) / 1_000).toFixed(4)} sec`;
    const text = `Finished pid=${id}, state=${status}; ${type} ${seconds}`;
    log.info('procedure2.ProcedureExecutor', text);
    traceOf(sys).observe('procedure-finished', { procedure: type, id, status });
    for (const listener of this.listeners.get(id) ?? []) listener();
    this.listeners.delete(id);
    if (parent === undefined) sys.timer(KEPT_MS, () => void this.store.remove([id]));
    else await this.childEnded(parent, error);
  }

  /** Records that a child finished. After the last child, the parent resumes or fails with the first child error. */
  private async childEnded(id: number, failure: RemoteError | undefined): Promise<void> {
    const family = this.families.get(id);
    const parent = this.find(id);
    if (!family || !parent) return;
    family.left -= 1;
    family.error ??= failure;
    if (family.left === 0) await this.resumeParent(parent);
  }

  private async resumeParent(parent: ProcedureRecord): Promise<void> {
    const { ids = [], error } = this.families.get(parent.id) ?? {};
    this.families.delete(parent.id);
    const status = error ? 'ROLLEDBACK' : parent.state === END ? 'SUCCESS' : 'RUNNABLE';
    const after: ProcedureRecord = { ...parent, status, ...(error && { error }) };
    await this.store.save([after]);
    await this.store.remove(ids);
    await this.run(after);
  }

  /** Counts a procedure as a child of its parent, if it has one. */
  private addChild(child: ProcedureRecord): void {
    if (child.parent === undefined) return;
    const family = this.families.get(child.parent) ?? { ids: [], left: 0, error: undefined };
    this.families.set(child.parent, family);
    family.ids.push(child.id);
    family.error ??= child.error;
    if (isRunning(child)) family.left += 1;
  }

  private newRecord({ type, data, state }: NewProcedure, parent?: number): ProcedureRecord {
    const now = this.master.server.sys.clock.wall();
    this.store.lastId += 1;

    return {
      id: this.store.lastId,
      ...(parent !== undefined && { parent }),
      type,
      state: state ?? Object.keys(PROCEDURES[type]?.steps ?? {})[0] ?? END,
      status: 'RUNNABLE',
      data,
      trail: [],
      submittedMs: now,
      updatedMs: now,
    };
  }

  private async lock(record: ProcedureRecord): Promise<void> {
    const type = typeOf(record);
    const shared = type.share?.(record.data);
    const own = type.lock?.(record.data);
    if (shared !== undefined) await this.locks.acquire(shared, record, true);
    if (own !== undefined) await this.locks.acquire(own, record);
  }

  private release(record: ProcedureRecord): void {
    const type = typeOf(record);
    for (const key of [type.lock?.(record.data), type.share?.(record.data)]) {
      if (key !== undefined) this.locks.release(key, record.id);
    }
  }

  /** Whether a procedure of this type is unfinished. */
  runs(type: string): boolean {
    return [...this.store.procedures.values()].some(
      (record) => record.type === type && isRunning(record),
    );
  }

  /** Whether a procedure has locked the region, or its whole table. */
  isBusy({ encodedName, tableName }: RegionInfo): boolean {
    const { held } = this.locks;
    return held.has(`REGION ${encodedName}`) || held.get(`TABLE ${tableName}`)?.owner !== undefined;
  }

  // --- for list_procedures and list_locks ----------------------------------------------------

  find(id: number): ProcedureRecord | undefined {
    return this.store.procedures.get(id);
  }

  infos(): readonly ProcedureInfo[] {
    return [...this.store.procedures.values()].map(describe);
  }

  lockInfos(): readonly LockInfo[] {
    return [...this.locks.held].map(([key, { owner, sharers, waiting }]) => {
      const [resourceType = '', ...name] = key.split(' ');
      const record = owner === undefined ? undefined : this.find(owner);
      return {
        resourceType: resourceType as LockInfo['resourceType'],
        resourceName: name.join(' '),
        lockType: record ? 'EXCLUSIVE' : 'SHARED',
        ...(record && { exclusiveLockOwnerProcedure: describe(record) }),
        sharedLockCount: sharers.size,
        waitingProcedures: waiting.flatMap(({ id }) => this.find(id) ?? []).map(describe),
      };
    });
  }
}

export function isRunning({ status }: ProcedureRecord): boolean {
  return status === 'RUNNABLE' || status === 'WAITING';
}

function timeoutAfter(pauseMs: number): RemoteError {
  const message = `Operation timed out after ${(pauseMs / 1_000).toFixed(4)} sec`;
  return { javaClass: HBASE_EXCEPTION.timeout, message };
}

const describe = (record: ProcedureRecord): ProcedureInfo => procedureInfo(record, typeOf(record));

function typeOf({ type }: ProcedureRecord): ProcedureType<object> {
  const found = PROCEDURES[type];
  if (found) return found;
  throw new Error(`no procedure ${type}`);
}
