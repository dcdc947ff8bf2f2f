/**
 * Tracks sessions on one server, in any role.
 *
 * - A global session is replicated. Only a leader or a standalone server expires it. A learner
 *   reports its active clients to the leader with each ping reply.
 * - A local session is known to one server, which expires it. It is upgraded to a global session
 *   before it creates an ephemeral node.
 * - A session is owned by the server to which it connected last. Requests through another server
 *   fail with SessionMoved.
 * - With local sessions enabled, an unknown id issued by another server is accepted, as it may be a
 *   local session of that server.
 */

import { msg } from '../../base/errors/message.ts';
import { hasDifference, noteDifference } from '../../simulator/host/records/release-difference.ts';
import type { System } from '../../simulator/host/system.ts';
import { Code } from '../protocol/codes.ts';
import { UNMODELLED_DIFFERENCES } from '../unmodelled-differences.ts';
import { ExpiryQueue } from './expiry-queue.ts';
import type { SessionOwner } from './request.ts';
import { firstSessionId } from './session-id.ts';

export interface TrackedSession {
  readonly id: bigint;
  /** `upgrading`: no longer local, but its createSession is not committed yet. */
  readonly scope: 'local' | 'upgrading' | 'global';
  timeoutMs: number;
  owner?: SessionOwner;
  isClosing?: boolean;
}

export interface SessionOptions {
  /** The top byte of the ids that this server gives out. */
  readonly serverId: number;
  readonly tickTimeMs: number;
  readonly expiresGlobal: boolean;
  readonly hasLocal: boolean;
  /** The global sessions in the database, with their time-outs. */
  known(): ReadonlyMap<bigint, number>;
  expire(id: bigint, timeoutMs: number): void;
}

const ORIGIN = {
  label: 'no word from the client of a session',
  description: msg`[no-session-heartbeat] a heartbeat from a session's client`,
  key: 'sessionTimeout',
};

export class Sessions {
  /** An expiry queue for each scope whose sessions this server expires. */
  readonly queues: { [scope in TrackedSession['scope']]?: ExpiryQueue<TrackedSession> } = {};
  private readonly table = new Map<bigint, TrackedSession>();
  private unreported = new Map<bigint, number>();
  private nextId: bigint;
  /** The wall clock minus the monotonic clock at the start. Undefined if the release ignores the wall clock. */
  private readonly clockOffsetMs: number | undefined;

  /** Restores the sessions in the database, each with its full time-out remaining. */
  constructor(
    private readonly sys: System,
    private readonly rules: SessionOptions,
  ) {
    this.nextId = firstSessionId(rules.serverId, sys.clock.monotonic());
    const usesWallClock = hasDifference(sys.release, UNMODELLED_DIFFERENCES.wallClockSessions);
    this.clockOffsetMs = usesWallClock ? clockOffsetMs(sys) : undefined;

    const holder = ({ id }: TrackedSession) => `0x${id.toString(16)}`;

    const queue = () =>
      new ExpiryQueue(sys, rules.tickTimeMs, ORIGIN, holder, (session) => {
        this.noteClockStep();
        session.isClosing = true;
        rules.expire(session.id, session.timeoutMs);
      });

    if (rules.hasLocal) this.queues.local = queue();
    if (!rules.expiresGlobal) return;

    this.queues.global = queue();
    for (const [id, timeoutMs] of rules.known()) this.track(id, timeoutMs);
  }

  get hasLocal(): boolean {
    return this.rules.hasLocal;
  }

  get localCount(): number {
    return [...this.table.values()].filter(({ scope }) => scope === 'local').length;
  }

  scopeOf(id: bigint): TrackedSession['scope'] | undefined {
    return this.table.get(id)?.scope;
  }

  /** Assigns a new session id. Skips ids that are still in use from before a restart. */
  open(timeoutMs: number): bigint {
    while (this.rules.known().has(this.nextId)) this.nextId++;
    if (this.hasLocal) this.put({ id: this.nextId, scope: 'local', timeoutMs });
    return this.nextId++;
  }

  /** Begins to make a local session global. @returns its time-out */
  beginUpgrade(id: bigint): number {
    const { timeoutMs } = this.table.get(id) as TrackedSession;
    this.put({ id, scope: 'upgrading', timeoutMs });
    return timeoutMs;
  }

  /** Tracks a global session, when its createSession is prepared or applied. */
  track(id: bigint, timeoutMs: number): void {
    if (!this.rules.expiresGlobal) {
      this.remove(id);
      this.unreported.set(id, timeoutMs);
    } else if (this.scopeOf(id) === 'global') this.touch(id, timeoutMs);
    else this.put({ id, scope: 'global', timeoutMs });
  }

  /** Restarts the session's time-out. @returns false if the session is known to have ended */
  touch(id: bigint, timeoutMs: number): boolean {
    const session = this.table.get(id);
    const queue = session && this.queues[session.scope];
    if (session && queue) {
      if (session.isClosing) return false;
      this.noteClockStep();
      session.timeoutMs = timeoutMs;
      queue.touch(session, timeoutMs);
      return true;
    }
    const { expiresGlobal, hasLocal, known } = this.rules;
    const mayLive = !expiresGlobal && (!hasLocal || session !== undefined || known().has(id));
    if (mayLive) this.unreported.set(id, timeoutMs);
    return mayLive;
  }

  /** Returns and clears the sessions that a learner must report in its next ping reply. */
  takeUnreported(): ReadonlyMap<bigint, number> {
    const { unreported } = this;
    this.unreported = new Map();
    return unreported;
  }

  /** Checks that the session is alive and has not moved away from `owner`. @returns a `Code` */
  check(id: bigint, owner: SessionOwner, mustBeGlobal = false): number {
    const session = this.table.get(id);
    if (mustBeGlobal && session?.scope !== 'global') return Code.sessionExpired;
    const mayBeLocalElsewhere = this.hasLocal && Number(id >> 56n) !== this.rules.serverId;
    if (!session) return mayBeLocalElsewhere ? Code.ok : Code.sessionExpired;
    if (session.isClosing) return Code.sessionExpired;
    session.owner ??= owner;
    return session.owner === owner ? Code.ok : Code.sessionMoved;
  }

  setOwner(id: bigint, owner: SessionOwner): void {
    const session = this.table.get(id);
    if (session) session.owner = owner;
  }

  /** Marks a session as closing, so that its later requests fail with SessionExpired. */
  setClosing(id: bigint): void {
    const session = this.table.get(id);
    if (session) session.isClosing = true;
  }

  /** Forgets a session whose closeSession was applied. */
  closed(id: bigint): void {
    this.remove(id);
    this.unreported.delete(id);
  }

  stop(): void {
    for (const queue of Object.values(this.queues)) queue.stop();
  }

  private noteClockStep(): void {
    if (this.clockOffsetMs === undefined) return;
    const stepMs = Math.abs(clockOffsetMs(this.sys) - this.clockOffsetMs);
    if (stepMs >= this.rules.tickTimeMs)
      noteDifference(this.sys, UNMODELLED_DIFFERENCES.wallClockSessions);
  }

  private put(session: TrackedSession): void {
    this.remove(session.id);
    this.table.set(session.id, session);
    this.queues[session.scope]?.touch(session, session.timeoutMs);
  }

  private remove(id: bigint): void {
    const session = this.table.get(id);
    if (session) this.queues[session.scope]?.remove(session);
    this.table.delete(id);
  }
}

function clockOffsetMs({ clock }: System): number {
  return clock.wall() - clock.monotonic();
}
