/** `RetryCache`: results of calls that must not run twice. A standby rebuilds the cache from the edit log. */

import type { System } from '../../../../core/plugin/index.ts';
import type { RpcCall } from '../../../hadoop-common/api.ts';
import { isMutantOn } from '../../mutants.ts';

interface CacheEntry {
  readonly expiresMs: number;
  /** Settles when the original call finishes. Retries wait on it. */
  readonly done?: Promise<void>;
  answer?: { readonly value: unknown };
}

const CLEANUP_INTERVAL_MS = 1_000;

export class RetryCache {
  private readonly entries = new Map<string, CacheEntry>();
  private nextLookMs = 0;

  constructor(
    private readonly sys: System,
    private readonly expiryMs: number,
  ) {}

  /** Runs the call unless it has succeeded before. Failures are not cached. */
  async once<T>(call: RpcCall, run: () => Promise<T>): Promise<T> {
    // Calls over HTTP have no client id, so they bypass the cache.
    if (call.clientId === '' || isMutantOn(this.sys, 'forget-retry-cache')) return run();

    const key = keyOf(call.clientId, call.callId);
    for (let known = this.find(key); known; known = this.find(key)) {
      if (known.answer) return known.answer.value as T;
      await known.done;
    }

    let settle = (): void => undefined;
    const entry: CacheEntry = {
      expiresMs: this.sys.clock.monotonic() + this.expiryMs,
      done: this.sys.promise((resolve) => {
        settle = () => resolve(undefined);
      }),
    };
    this.entries.set(key, entry);

    try {
      entry.answer = { value: await run() };
      return entry.answer.value as T;
    } finally {
      if (!entry.answer) this.entries.delete(key);
      settle();
    }
  }

  add(clientId: string, callId: number, value: unknown): void {
    if (clientId === '') return;
    this.forgetExpired();
    const expiresMs = this.sys.clock.monotonic() + this.expiryMs;
    this.entries.set(keyOf(clientId, callId), { expiresMs, answer: { value } });
  }

  get size(): number {
    return this.entries.size;
  }

  private find(key: string): CacheEntry | undefined {
    this.forgetExpired();
    const entry = this.entries.get(key);
    return entry && entry.expiresMs > this.sys.clock.monotonic() ? entry : undefined;
  }

  /** Evicts expired entries, at most once a second: iterating a `Map` with many deleted entries is slow. */
  private forgetExpired(): void {
    const now = this.sys.clock.monotonic();
    if (now < this.nextLookMs) return;
    this.nextLookMs = now + CLEANUP_INTERVAL_MS;
    for (const [oldest, { expiresMs }] of this.entries) {
      if (expiresMs > now) break;
      this.entries.delete(oldest);
    }
  }
}

function keyOf(clientId: string, callId: number): string {
  return `${clientId}:${callId}`;
}
