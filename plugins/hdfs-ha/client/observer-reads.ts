/**
 * `ObserverReadProxyProvider`: sends reads to an observer, and all other calls to the active NameNode.
 * A client stays with one observer until that fails. If none answers, the read goes to the active NameNode too.
 */

import type { Lock, System } from '../../../core/plugin/index.ts';
import {
  type Configuration,
  type FailoverProxyProvider,
  type HAServiceState,
  isFinalAnswer,
  JAVA,
  JavaException,
  loggerOf,
  OBSERVER_RETRY_ON_ACTIVE,
  type ProxyInfo,
  remoteOf,
  resultOrException,
  withLock,
} from '../../hadoop-common/api.ts';
import { hdfsKeys } from '../keys/index.ts';
import { isRead } from '../protocols/state-ids.ts';

const LOGGER = 'ha.ObserverReadProxyProvider';
const TIME_OUTS: readonly string[] = [JAVA.socketTimeout, JAVA.connectTimeout];

/** A NameNode, and the state that it had when the client turned to it. */
interface Candidate<P> extends ProxyInfo<P> {
  readonly state: HAServiceState | 'unreachable';
}

export class ObserverReadProxyProvider<P> implements FailoverProxyProvider<P> {
  private readonly sys: System;
  private readonly combined: ProxyInfo<P>;
  private readonly msyncPeriodMs: number;
  private readonly searchPauseMs: number;
  /** Concurrent reads share one `msync`, and one question for a NameNode's state. */
  private readonly lock: Lock;
  private candidate: Candidate<P> | undefined;
  private turns = 0;
  private activeAnsweredMs: number | undefined;
  private nextSearchMs = 0;

  constructor(
    { sys, conf }: { readonly sys: System; readonly conf: Configuration },
    nameservice: string,
    private readonly nameNodes: readonly ProxyInfo<P>[],
    private readonly active: FailoverProxyProvider<P>,
  ) {
    this.sys = sys;
    this.lock = sys.lock('ObserverReadProxyProvider');
    this.msyncPeriodMs = readMsyncPeriodMs(conf, nameservice);
    this.searchPauseMs = conf.read(hdfsKeys['dfs.client.failover.observer.probe.retry.period']);
    this.combined = {
      name: `[${nameNodes.map(({ name }) => name).join(',')}]`,
      className: '$Proxy',
      proxy: remoteOf<P>((method, params) =>
        isRead(method) && this.now >= this.nextSearchMs
          ? this.read(method, params)
          : this.askActive(method, params),
      ),
    };
  }

  getProxy(): ProxyInfo<P> {
    return this.combined;
  }

  performFailover(): void {
    this.active.performFailover();
  }

  private async askActive(method: string, params: unknown): Promise<unknown> {
    const answer = await ask(this.active.getProxy(), method, params);
    this.activeAnsweredMs = this.now;
    return answer;
  }

  private async read(method: string, params: unknown): Promise<unknown> {
    await withLock(this.lock, () => this.needsMsync && this.askActive('msync', {}));
    const passed: Candidate<P>[] = [];
    let candidate = await this.candidateOtherThan(undefined);
    while (passed.length < this.nameNodes.length) {
      if (candidate.state === 'observer') {
        const answer = await resultOrException(() => ask(candidate, method, params));
        if (!(answer instanceof JavaException)) return answer;
        if (answer.javaClass === OBSERVER_RETRY_ON_ACTIVE) break;
        this.noteFailure(candidate, answer, countIn(passed, 'observer') + 1);
      }
      passed.push(candidate);
      candidate = await this.candidateOtherThan(candidate);
    }

    this.endSearch(method, passed);
    return this.askActive(method, params);
  }

  /** Every answer of the active NameNode renews the state id, as `msync` does. */
  private get needsMsync(): boolean {
    if (this.activeAnsweredMs === undefined) return true;
    return this.msyncPeriodMs >= 0 && this.now - this.activeAnsweredMs >= this.msyncPeriodMs;
  }

  /** Turns to the next NameNode, unless a concurrent read has already left `rejected`. */
  private candidateOtherThan(rejected: Candidate<P> | undefined): Promise<Candidate<P>> {
    return withLock(this.lock, async () => {
      if (this.candidate && this.candidate !== rejected) return this.candidate;
      const next = this.nameNodes[this.turns++ % this.nameNodes.length]!;
      const answer = await resultOrException(() => ask(next, 'getHAServiceState', {}));
      const state = answer instanceof JavaException ? 'unreachable' : (answer as HAServiceState);
      this.candidate = { ...next, state };
      return this.candidate;
    });
  }

  /** @throws JavaException the error, if the client does not try another observer for it */
  private noteFailure({ name }: Candidate<P>, error: JavaException, failures: number): void {
    const log = loggerOf(this.sys);
    if (isFinalAnswer(error)) throw error;
    // Hadoop takes a time-out for an interruption, so each retry goes to the same silent observer.
    if (TIME_OUTS.includes(error.javaClass)) {
      log.warn(LOGGER, `Invocation returned interrupted exception on [${name}];`, error);
      throw error;
    }
    log.warn(
      LOGGER,
      `Invocation returned exception on [${name}]; ${failures} failure(s) so far`,
      error,
    );
  }

  /** After an observer has failed, the next read searches again. Otherwise the client pauses its searches. */
  private endSearch(method: string, passed: readonly Candidate<P>[]): void {
    const failed = countIn(passed, 'observer');
    this.nextSearchMs = failed > 0 ? 0 : this.now + this.searchPauseMs;
    if (failed === 0) return;
    const others = `${countIn(passed, 'standby')} standby, ${countIn(passed, 'active')} active, and ${countIn(passed, 'unreachable')} unreachable`;
    loggerOf(this.sys).warn(
      LOGGER,
      `${failed} observers have failed for read request ${method}; also found ${others}. Falling back to active.`,
    );
  }

  private get now(): number {
    return this.sys.clock.monotonic();
  }
}

function ask<P>({ proxy }: ProxyInfo<P>, method: string, params: unknown): Promise<unknown> {
  return (proxy[method as keyof P] as (params: unknown) => Promise<unknown>)(params);
}

function countIn<P>(candidates: readonly Candidate<P>[], wanted: Candidate<P>['state']): number {
  return candidates.filter(({ state }) => state === wanted).length;
}

/** Hadoop ignores the key without the nameservice. */
function readMsyncPeriodMs(conf: Configuration, nameservice: string): number {
  const key = hdfsKeys['dfs.client.failover.observer.auto-msync-period'];
  return conf.get(`${key.name}.${nameservice}`) === undefined ? -1 : conf.read(key, nameservice);
}
