/**
 * Holds the calls that may trigger a fault, until the run has decided. A call is held before its effect by keeping the
 * kernel's request, and after it by keeping the reply.
 *
 * A process cannot die while one of its calls is held (see sync-queue.ts), so each caller is watched for SIGKILL.
 */

import {
  type HeldCall,
  isWatched,
  type RealCall,
  type WatchedCall,
} from '../../../../core/simulator/host/outside/real-calls.ts';
import type { ErrorName } from './call-error.ts';
import { callNameOf, pathsOf } from './call-names.ts';
import type { Replies, RequestHandler } from './fuse-channel.ts';
import type { FuseRequest } from './fuse-format.ts';
import type { NameTree } from './name-tree.ts';
import { isDying, WATCH_INTERVAL_MS } from './sync-queue.ts';
import { type CallPart, WriteParts } from './write-parts.ts';

const WHOLE_CALL: CallPart = { isFirst: true, isLast: true };

interface SeenCall extends Omit<RealCall, 'when'> {
  readonly threadId: number;
}

interface Hold {
  readonly threadId: number;
  resume(): void;
}

export class HeldCalls implements Replies {
  private watched: readonly WatchedCall[] = [];
  /** By the kernel's id of the request: the calls that have begun, and may have to be held after their effect. */
  private readonly begun = new Map<bigint, SeenCall>();
  private readonly holds = new Map<number, Hold>();
  private readonly writeParts = new WriteParts();
  private lastNumber = 0;
  private watchTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly names: NameTree,
    private readonly channel: Replies,
    private readonly onHeld: (call: HeldCall, threadId: number) => void,
  ) {}

  get isIdle(): boolean {
    return this.holds.size === 0;
  }

  watch(calls: readonly WatchedCall[]): void {
    this.watched = calls;
    if (!calls.some(({ name }) => name === 'write')) this.writeParts.forget();
  }

  /** Passes the request to the handler, now or when it is released. */
  admit(request: FuseRequest, handler: Pick<RequestHandler, 'handle'>): void {
    const name = this.watched.length > 0 && callNameOf(request);
    if (!name || !this.watched.some((watched) => watched.name === name))
      return void handler.handle(request);

    const kept = request.copy();
    const { unique, threadId } = kept;
    const call = { name, paths: pathsOf(kept, this.names), threadId };
    const { isFirst, isLast } = name === 'write' ? this.writeParts.partOf(kept) : WHOLE_CALL;

    const begin = (isCallerDying: boolean) => {
      if (isCallerDying) return this.channel.refuse(unique, 'EIO');
      if (isLast) this.begun.set(unique, call);
      handler.handle(kept);
    };
    if (isFirst) this.pass('before', call, begin);
    else begin(false);
  }

  /** A dying caller gets the true reply too, or the kernel's cache would miss the effect. */
  reply(unique: bigint, body: Uint8Array): void {
    const call = this.begun.size > 0 && this.begun.get(unique);
    if (!call) return this.channel.reply(unique, body);

    this.begun.delete(unique);
    this.pass('after', call, () => this.channel.reply(unique, body));
  }

  /** A call that fails has no effect to come after. */
  refuse(unique: bigint, error: ErrorName): void {
    this.begun.delete(unique);
    this.channel.refuse(unique, error);
  }

  /** Does nothing if the caller has died in the meantime. */
  release(number: number): void {
    const hold = this.holds.get(number);
    this.holds.delete(number);
    if (this.isIdle) {
      clearInterval(this.watchTimer);
      this.watchTimer = undefined;
    }
    hold?.resume();
  }

  private pass(
    when: RealCall['when'],
    { name, paths, threadId }: SeenCall,
    proceed: (isCallerDying: boolean) => void,
  ): void {
    const call = { when, name, paths };
    if (!this.watched.some((watched) => isWatched(call, watched))) return proceed(false);

    const number = ++this.lastNumber;
    this.holds.set(number, { threadId, resume: () => proceed(isDying(threadId)) });
    this.watchTimer ??= setInterval(() => this.releaseCallsOfDying(), WATCH_INTERVAL_MS);
    this.onHeld({ ...call, number }, threadId);
  }

  private releaseCallsOfDying(): void {
    for (const [number, { threadId }] of [...this.holds])
      if (isDying(threadId)) this.release(number);
  }
}
