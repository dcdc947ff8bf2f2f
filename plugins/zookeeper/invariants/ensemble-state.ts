/**
 * The state of one invariant for one ensemble. It begins anew when commands have deleted the data of all servers.
 * Servers start one by one, so the old and the new state are both kept until it is known which one holds.
 */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { msg, type Text } from '../../../core/plugin/internal.ts';
import type { Deletion } from '../../linux/api.ts';
import { emptiesServer, touchesServer } from '../deletions.ts';
import type { EventOf } from '../trace.ts';
import { type Fail, ServerIds, zxidOf } from './history.ts';

export type FailWithHint = (why: Text, hint?: Text) => void;
export type Handler = (state: unknown, event: TraceEvent, fail: Fail) => void;

interface FreshStart {
  readonly state: unknown;
  /** The servers that have started without data. */
  readonly emptied: Set<number>;
  hasLeader?: boolean;
  /** What the old state has found. It counts if a server turns out to have kept its data. */
  violation?: Text;
}

export class EnsembleState {
  private state: unknown;
  private fresh: FreshStart | undefined;
  readonly ids = new ServerIds();
  /** The host of each server that has run. */
  private readonly servers = new Map<number, string>();
  /** The servers whose data a command has deleted since they last started or joined an epoch. */
  private readonly deletions = new Set<number>();
  private lastDeletion: Deletion | undefined;
  /** The hosts of servers that have lost their data without a command, until a leader sends them a history. */
  private readonly blank = new Set<string>();
  /** The servers that have joined an epoch, and so have had data. */
  private readonly filled = new Set<number>();

  constructor(private readonly start: () => unknown) {
    this.state = start();
  }

  /** A step has said that the servers are meant to come back with other data. */
  beginAgain(prepare: (state: unknown) => void): void {
    this.state = this.start();
    prepare(this.state);
    this.fresh = undefined;
    this.deletions.clear();
    this.blank.clear();
    this.filled.clear();
    this.lastDeletion = undefined;
  }

  recordDeletion(deletion: Deletion): void {
    for (const [server, host] of this.servers) {
      if (host !== deletion.host) continue;
      if (emptiesServer(deletion)) this.deletions.add(server);
      if (touchesServer(deletion)) this.lastDeletion = deletion;
    }
  }

  /** @param event the first `recovered` of a process */
  recordStart(event: EventOf<'recovered'>, fail: FailWithHint): void {
    this.ids.recordId(event);
    const server = this.ids.keyOf(event);
    const isEmpty = zxidOf(event) === 0 && event.data.epoch === 0;
    const isJoining = this.fresh !== undefined && !this.servers.has(server);
    const wasDeleted = this.deletions.delete(server);
    this.servers.set(server, event.host);
    if (isEmpty && this.filled.delete(server) && !wasDeleted) this.blank.add(event.host);
    if (!isEmpty || !(wasDeleted || isJoining)) return this.recordActivity(event, fail);

    this.fresh ??= { state: this.start(), emptied: new Set() };
    this.fresh.emptied.add(server);
    if (this.fresh.emptied.size < this.servers.size) return;

    this.state = this.fresh.state;
    this.fresh = undefined;
    this.lastDeletion = undefined;
  }

  /** A server that still has the old data takes part, so the old history goes on. */
  recordActivity(event: TraceEvent, fail: FailWithHint): void {
    if (this.fresh && !this.fresh.emptied.has(this.ids.keyOf(event))) this.keepOldState(fail);
  }

  recordLeader(event: EventOf<'established'>): void {
    this.recordEpochWritten(event);
    if (this.fresh) this.fresh.hasLeader = true;
  }

  /** Transactions that arrive before the empty servers have a leader of their own are old ones. */
  recordSync(event: EventOf<'synced'>, fail: FailWithHint): void {
    this.recordEpochWritten(event);
    if (zxidOf(event) > 0) this.blank.delete(event.host);
    if (this.fresh && !this.fresh.hasLeader && zxidOf(event) > 0) this.keepOldState(fail);
  }

  check(handler: Handler, event: TraceEvent, fail: FailWithHint): void {
    if (this.fresh || this.lastDeletion || this.blank.size > 0)
      this.checkAfterLoss(handler, event, fail);
    else handler(this.state, event, fail);
  }

  private checkAfterLoss(handler: Handler, event: TraceEvent, fail: FailWithHint): void {
    const { fresh } = this;
    if (fresh?.violation) return handler(fresh.state, event, fail);
    handler(this.state, event, (why) => {
      if (fresh && this.isAllDeleted(fresh)) fresh.violation = why;
      else fail(why, this.hint());
    });
    // As long as the old state fits the events, it is the judge.
    if (fresh) handler(fresh.state, event, () => {});
  }

  private recordEpochWritten(event: TraceEvent): void {
    const server = this.ids.keyOf(event);
    this.deletions.delete(server);
    this.filled.add(server);
  }

  private keepOldState(fail: FailWithHint): void {
    const violation = this.fresh?.violation;
    this.fresh = undefined;
    if (violation) fail(violation, this.hint());
  }

  private isAllDeleted({ emptied }: FreshStart): boolean {
    return [...this.servers.keys()].every((one) => emptied.has(one) || this.deletions.has(one));
  }

  private hint(): Text | undefined {
    if (!this.lastDeletion && this.blank.size > 0) {
      const hosts = [...this.blank].sort().join(', ');
      return msg`[restarted-empty] ZooKeeper restarted without its data on ${hosts}. If you changed \`dataDir\`, move \`version-2\` too. If the loss is intended, add the step \`accept-loss: QuorumPeerMain\` while all servers are stopped.`;
    }
    if (!this.lastDeletion) return undefined;
    const { command, host } = this.lastDeletion;
    return msg`[restore-needs-step] Before this, \`${command}\` ran on ${host}. If the loss is intended, as in a restore, add the step \`accept-loss: ${'QuorumPeerMain'}\` while all of them are stopped.`;
  }
}
