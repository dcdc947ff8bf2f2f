/**
 * A session ends only when a leader or standalone server expires it, or when its client closes it. The
 * closing transaction deletes exactly the session's ephemeral nodes, and no node is created for the
 * session afterwards.
 */

import { msg, type Text } from '../../../core/plugin/internal.ts';
import { defineInvariant, type EventOf } from '../trace.ts';
import { sessionOf } from './client-events.ts';
import { type Fail, hex, processKey } from './history.ts';
import { ReferenceModel, type TracedTransaction } from './reference/reference.ts';

class SessionEnds {
  readonly reference = new ReferenceModel((contents) => this.checkTransaction(contents));
  /** By server: its mode. */
  readonly modes = new Map<number, string>();
  /** Sessions of clients whose messages are in the trace. */
  readonly held = new Set<string>();
  /** Sessions that may end: expired by a leader, or closed by their client. */
  readonly due = new Set<string>();
  /** By server: a session that it has just expired, which its next transaction must end. */
  private readonly expiring = new Map<number, string>();
  /** Sessions created by a transaction. Local sessions are not checked. */
  private readonly opened = new Set<string>();
  private readonly ended = new Set<string>();
  /** Errors found while transactions were applied. */
  private readonly violations: Text[] = [];

  expired(event: EventOf<'session-expired'>, fail: Fail): void {
    const session = sessionOf(event);
    if (!this.opened.has(session)) return;
    this.due.add(session);
    this.expiring.set(processKey(event), session);
    const mode = this.modes.get(processKey(event));
    if (mode === 'follower' || mode === 'observer') {
      fail(msg`[expired] ${event.host} expired 0x${session}, and is a ${mode}`);
    }
  }

  recordContents(event: EventOf<'contents'>, fail: Fail): void {
    this.reference.recordContents(event);
    const session = this.expiring.get(processKey(event));
    this.expiring.delete(processKey(event));
    const isEnd = event.data.changes.startsWith('[{"closeSession"');
    if (session === undefined || (isEnd && session === sessionOf(event))) return;
    fail(msg`[expired-does-not] ${event.host} expired 0x${session}, and does not end it`);
  }

  report(fail: Fail): void {
    for (const why of this.violations.splice(0)) fail(why);
  }

  private checkTransaction({ zxid, session, changes }: TracedTransaction): void {
    for (const change of changes) {
      if ('openSession' in change) this.begin(session);
      else if ('closeSession' in change) this.end(zxid, session, change.closeSession);
      else if ('create' in change && change.mode === 'ephemeral' && this.ended.has(session)) {
        this.violations.push(
          msg`[creates-ended] ${hex(zxid)} creates ${change.create} for 0x${session}, which has ended`,
        );
      }
    }
  }

  /** Marks a session as open, even if its id has ended before: ids may be reused after a reboot. */
  private begin(session: string): void {
    this.opened.add(session);
    this.ended.delete(session);
    this.due.delete(session);
    this.held.delete(session);
  }

  private end(zxid: number, session: string, paths: readonly string[]): void {
    this.ended.add(session);
    const own = this.reference.tree.ephemeralsOf(session);
    if (own.join() !== [...paths].sort().join()) {
      this.violations.push(
        msg`[ends-whose-own] transaction ${hex(zxid)} ends session 0x${session} and deletes [${paths}], but the session owns [${own}]`,
      );
    }
    if (this.held.has(session) && !this.due.has(session)) {
      this.violations.push(
        msg`[ends-had-neither] transaction ${hex(zxid)} ends session 0x${session}, which had neither expired nor been closed`,
      );
    }
  }
}

export const sessionEnds = defineInvariant({
  summary:
    'only the client or the leader ends a session, and its ephemeral znodes are deleted in the same transaction',
  start: () => new SessionEnds(),
  on: {
    'client-identified': ({ reference }, event) => reference.recordIdentity(event),
    contents: (ends, event, fail) => ends.recordContents(event, fail),
    established: (ends, event, fail) => {
      ends.reference.established(event);
      ends.report(fail);
    },
    committed: (ends, event, fail) => {
      ends.reference.commitUpTo(event);
      ends.report(fail);
    },
    delivered: (ends, event, fail) => {
      ends.reference.delivered(event);
      ends.report(fail);
    },
    serving: ({ modes }, event) => {
      modes.set(processKey(event), event.data.mode);
    },
    'client-connected': ({ held }, event) => {
      held.add(sessionOf(event));
    },
    'client-asked': ({ reference, due }, event) => {
      if (reference.recordRequest(event).op === 'closeSession') due.add(sessionOf(event));
    },
    'session-expired': (ends, event, fail) => ends.expired(event, fail),
  },
});
