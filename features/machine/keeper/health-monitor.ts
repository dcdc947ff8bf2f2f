/**
 * Follows the health of one start of a container.
 *
 * A healthcheck runs on Docker's schedule, and decides by Docker's rules. To save time, it also runs as soon as all ports
 * are open, and a pass then counts at once. It must not run earlier: PostgreSQL's entrypoint starts a temporary server
 * that passes `pg_isready`, and listens on no port. Once the run has asked for a recheck, as it does from its first
 * fault on, the check is repeated often, since a long `interval` would hide a relapse.
 *
 * Without a check, the ports decide. A service may declare more than it opens, as with `expose: [3306, 33060]` for
 * MariaDB. So its first start is also over once some ports are open, and none has been added for `SETTLE_MS`. From then
 * on, it must open every declared port that it has ever had open. If only some return, the ports cannot tell: a
 * ZooKeeper server opens 2888 only while it leads.
 */

import { setTimeout } from 'node:timers/promises';
import { unique } from '../../../core/base/util/lists.ts';
import { isSameJson } from '../../../core/base/util/records.ts';
import type { Port } from '../../../core/plugin/declarations/containers.ts';
import type { HealthReport, PollAnswer } from '../../../core/simulator/host/outside/stand-ins.ts';
import { findOpenPorts } from './open-ports.ts';
import type { Probe } from './probe.ts';
import type { Health, HealthChange } from './protocol.ts';

const TICK_MS = 50;
/** A member that is ready needs less attention. */
const READY_TICK_MS = 500;
const SETTLE_MS = 10_000;
/** The least pause before a check that is not on Docker's schedule. */
const RETRY_MS = 500;
/**
 * A pause is this many times the duration of the check before it, so that an expensive one leaves the CPU to others. A
 * check that starts Node takes 150 ms, and even a look at the ports walks the kernel's table of all connections.
 */
const REST_FACTOR = 15;
/** A slow check may have waited for its member, and cost nothing. */
const MAX_REST_MS = { afterPass: 5_000, afterFailure: 1_500, afterLook: 500 };
const MAX_REASON_LENGTH = 200;

type Check = NonNullable<Health['check']>;

export class HealthMonitor {
  private readonly startMs = performance.now();
  private status: HealthReport['status'] = 'starting';
  private why = '';
  private servedPorts: readonly Port[] | undefined;
  private openPorts: readonly Port[] = [];
  private portsChangedMs = this.startMs;
  private failingStreak = 0;
  private scheduledMs = this.startMs;
  private retryMs = this.startMs;
  private readonly rechecks = { asked: 0, answered: 0 };
  private wake = () => {};
  private isStopped = false;

  /** @param probe runs `health.check` */
  constructor(
    private readonly health: Health,
    private readonly probe: Probe | undefined,
  ) {
    this.servedPorts = health.servedPorts;
    if (health.check) this.schedule(health.check);
  }

  async run(onChange: (change: HealthChange) => void): Promise<void> {
    const { check, ports } = this.health;
    let last: HealthChange | undefined;

    while (!this.isStopped) {
      const lookedMs = performance.now();
      if (ports.length > 0) this.lookAtPorts();
      const tickMs = restAfter(lookedMs, TICK_MS, MAX_REST_MS.afterLook);
      if (check) await this.checkIfDue(check);
      else this.judgePorts();

      const change = { report: this.report, servedPorts: this.servedPorts };
      if (!this.isStopped && !isSameJson(change, last)) onChange(change);
      last = change;
      await this.pause(tickMs);
    }
  }

  recheck(number: number): void {
    this.rechecks.asked = number;
    this.retryMs = performance.now();
    this.wake();
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.probe?.kill();
  }

  private get report(): HealthReport {
    const { status, why, rechecks, health } = this;
    return {
      status,
      why,
      answeredRecheck: rechecks.answered,
      hasCheck: health.check !== undefined,
    };
  }

  private get closedPorts(): Port[] {
    const awaited = this.servedPorts?.length ? this.servedPorts : this.health.ports;
    return awaited.filter((port) => !this.openPorts.includes(port));
  }

  /** After the first request, the check is repeated soon, whatever its `interval`. */
  private get isWatched(): boolean {
    return this.probe !== undefined && this.rechecks.asked > 0;
  }

  private pause(tickMs: number): Promise<void> {
    const { status, health } = this;
    const isCalm = ['healthy', 'unchecked'].includes(status);
    const dueMs = Math.min(this.scheduledMs, isCalm && this.isWatched ? this.retryMs : Infinity);
    const untilCheckMs = health.check ? dueMs - performance.now() : Infinity;
    const pauseMs = Math.min(isCalm ? READY_TICK_MS : tickMs, untilCheckMs);

    return new Promise((resolve) => {
      this.wake = resolve;
      void setTimeout(Math.max(0, pauseMs)).then(resolve);
    });
  }

  private lookAtPorts(): void {
    const isOfUse = (port: Port) => port.endsWith('/tcp') || this.health.ports.includes(port);
    const open = unique(findOpenPorts().filter(isOfUse)).sort();
    if (!isSameJson(open, this.openPorts)) this.portsChangedMs = performance.now();
    this.openPorts = open;
    if (this.servedPorts) this.learnPorts();
  }

  private learnPorts(): void {
    const { health, openPorts, servedPorts = [] } = this;
    this.servedPorts = health.ports.filter(
      (port) => openPorts.includes(port) || servedPorts.includes(port),
    );
  }

  private judgePorts(): void {
    if (!this.servedPorts && this.isFirstStartOver()) this.learnPorts();

    const closed = this.closedPorts;
    const hasNoPorts = this.servedPorts?.length === 0;
    this.why =
      hasNoPorts || closed.length === 0 ? '' : `it does not listen on ${closed.join(', ')}`;

    const hasSomePorts = closed.length > 0 && closed.length < (this.servedPorts?.length ?? 0);
    const isSettled = performance.now() - this.portsChangedMs >= SETTLE_MS;
    const isUnchecked = hasNoPorts || (hasSomePorts && isSettled);
    if (isUnchecked) this.status = 'unchecked';
    else if (closed.length === 0) this.status = 'healthy';
    else if (this.status !== 'starting') this.status = 'unhealthy';
  }

  private isFirstStartOver(): boolean {
    const { health, openPorts, closedPorts } = this;
    const quietMs = performance.now() - this.portsChangedMs;
    if (closedPorts.length === 0) return true;
    if (closedPorts.length < health.ports.length) return quietMs >= SETTLE_MS;

    // A worker may have the image of a web server, and a server may be configured for another port.
    const { giveUpMs } = health;
    return giveUpMs !== undefined && quietMs >= (openPorts.length > 0 ? SETTLE_MS : giveUpMs);
  }

  private async checkIfDue(check: Check): Promise<void> {
    const { rechecks, status, health } = this;
    const beganMs = performance.now();
    const isScheduled = beganMs >= this.scheduledMs;
    const hasOpenPorts = health.ports.length > 0 && this.closedPorts.length === 0;
    const isWanted = status === 'healthy' ? this.isWatched : hasOpenPorts;
    if (!isScheduled && (!isWanted || beganMs < this.retryMs)) return;

    const { asked } = rechecks;
    const answer = await this.probe!.ask(check.timeoutMs);
    rechecks.answered = asked;

    const maxRestMs = MAX_REST_MS[answer.outcome === 'answered' ? 'afterPass' : 'afterFailure'];
    if (rechecks.asked === asked)
      this.retryMs = performance.now() + restAfter(beganMs, RETRY_MS, maxRestMs);

    if (answer.outcome === 'answered') this.onPass();
    else {
      this.why = describeFailure(answer);
      if (isScheduled) this.countFailure(check, beganMs);
    }
    if (isScheduled) this.schedule(check);
  }

  private onPass(): void {
    this.status = 'healthy';
    this.why = '';
    this.failingStreak = 0;
    this.learnPorts();
  }

  private countFailure(check: Check, beganMs: number): void {
    if (this.isInStartPeriod(check, beganMs)) return;
    if (++this.failingStreak >= check.retries) this.status = 'unhealthy';
  }

  private schedule(check: Check): void {
    const nowMs = performance.now();
    const isStarting = this.isInStartPeriod(check, nowMs);
    this.scheduledMs = nowMs + (isStarting ? check.startIntervalMs : check.intervalMs);
  }

  private isInStartPeriod({ startPeriodMs }: Check, atMs: number): boolean {
    return this.status === 'starting' && atMs - this.startMs < startPeriodMs;
  }
}

function restAfter(beganMs: number, minMs: number, maxMs: number): number {
  return Math.min(maxMs, Math.max(minMs, (performance.now() - beganMs) * REST_FACTOR));
}

function describeFailure({ outcome, text }: PollAnswer): string {
  if (outcome === 'timeout') return 'its healthcheck does not answer in time';

  const line = text.split('\n').findLast((candidate) => candidate.trim() !== '');
  const isQuotable = line !== undefined && line.length <= MAX_REASON_LENGTH;
  return isQuotable ? `its healthcheck fails with "${line.trim()}"` : 'its healthcheck fails';
}
