/**
 * Keeps a service in the election while it is eligible, and applies the result of the election to it.
 *
 * A service is eligible if it is healthy, not an observer, and not banned. It is banned for a while when
 * another controller asks it to cede, or when two checks in a row find it in an unexpected state. The
 * breadcrumb is kept when the service leaves, unless the service is known to be standby.
 */

import type { Lock } from '../../../../core/plugin/index.ts';
import { msg } from '../../../../core/plugin/internal.ts';
import { KeeperException } from '../../../../core/plugin/zookeeper.ts';
import { ioError, JAVA, JavaException } from '../../../../core/stdlib/java/index.ts';
import { exceptionOf, withLock } from '../../async-helpers.ts';
import type { RpcCall } from '../../ipc/types.ts';
import { traceOf } from '../../trace.ts';
import { haCallTimeout } from '../call-limits.ts';
import { ActiveStandbyElector } from '../elector/active-standby-elector.ts';
import type { ElectorSettings } from '../elector/session.ts';
import type { HAContext } from '../ha-context.ts';
import type { HAServiceState } from '../ha-service-protocol.ts';
import type { HAServiceTarget } from '../ha-service-target.ts';
import { askToStepDown } from '../hand-over.ts';
import type { Health, HealthListener } from '../health-monitor.ts';
import { haMutant } from '../mutants.ts';
import { type ControlledService, runtimeException, ZKFC_LOG } from './controlled-service.ts';

const BY_CONTROLLER = { source: 'REQUEST_BY_ZKFC' } as const;
const BAN_AFTER_SURPRISE_MS = 1_000;

/** The result of an attempt to make the service active. */
export interface Takeover {
  readonly isActive: boolean;
  readonly text: string;
}

export class Candidate implements HealthListener {
  readonly elector: ActiveStandbyElector;
  /** Callbacks of graceful failovers that are waiting for the next attempt to become active. */
  readonly watchers = new Set<(takeover: Takeover) => void>();
  /** The result of the last health check. Undefined before the first check. */
  lastHealth: Health | undefined;
  /** The lock that serializes RPCs to the service and checks of its eligibility. */
  private readonly orders: Lock;
  private readonly target: HAServiceTarget;
  /** The state that the service should have; undefined outside the election. */
  private expectedState: HAServiceState | undefined;
  private trust: 'full' | 'surprised' | 'expelled' = 'full';
  bannedUntilMs = 0;
  /** The old active that is being fenced. */
  fencing: HAServiceTarget | undefined;
  /** The old active that the last takeover could not fence. */
  unfenced: HAServiceTarget | undefined;
  isPromoting = false;
  /** Why the service did not become active in the last takeover. */
  promotionError: JavaException | undefined;

  constructor(
    private readonly context: HAContext,
    readonly service: ControlledService,
    settings: ElectorSettings,
    giveUp: (why: string) => void,
  ) {
    this.target = service.target;
    this.orders = context.sys.lock('ZKFailoverController');
    this.elector = new ActiveStandbyElector(context, settings, {
      becomeActive: () => withLock(this.orders, () => this.promote()),
      becomeStandby: () => withLock(this.orders, () => this.demote()),
      fenceOldActive: (name) => withLock(this.orders, () => this.fenceOld(name)),
      enterNeutralMode: () => {},
      notifyFatalError: giveUp,
    });
  }

  async health(health: Health): Promise<void> {
    await withLock(this.orders, () => {
      this.say(`Local service ${this.target} entered state: ${health}`);
      this.lastHealth = health;
      return this.service.healthChanged(health);
    });
    await this.review();
  }

  state(found: HAServiceState): Promise<void> {
    return this.withBothLocks(async () => {
      const { log, sys } = this.context;
      const { expectedState, trust } = this;
      if (!expectedState) return trust === 'expelled' ? this.enrolOrLeave() : undefined;
      if (found === 'observer') return this.leave({ isStandby: false, as: 'observer' });

      const isSurprise = found !== expectedState && !haMutant(sys, 'hadoop-10251');
      this.trust = !isSurprise ? 'full' : trust === 'surprised' ? 'expelled' : 'surprised';
      if (this.trust !== 'expelled') return;

      log.error(
        ZKFC_LOG,
        `Local service ${this.target} has changed the serviceState to ${found}. Expected was ${expectedState}. Quitting election marking fencing necessary.`,
      );
      await this.leave({ isStandby: false, banMs: BAN_AFTER_SURPRISE_MS });
    });
  }

  /** Gives up the active role and leaves the election for `banMs`. With 0 or less, only lifts an earlier ban. */
  async cede(banMs: number, { user, address }: RpcCall): Promise<void> {
    await this.withBothLocks(async () => {
      if (banMs <= 0) {
        this.bannedUntilMs = 0;
        return;
      }

      const { log } = this.context;
      this.say(`Requested by ${user} (auth:SIMPLE) at ${address} to cede active role.`);

      const error = await this.order('standby');
      if (error) {
        log.warn(ZKFC_LOG, `Unable to transition local node to standby: ${error.message}`);
        log.warn(ZKFC_LOG, 'Quitting election but indicating that fencing is necessary');
      } else this.say('Successfully ensured local node is in standby mode');
      await this.leave({ isStandby: !error, banMs });
    });
    await this.review();
  }

  /** Returns the reason if the service cannot take over now. */
  handicap(): Promise<string | undefined> {
    return withLock(this.orders, () => {
      if (this.lastHealth !== 'SERVICE_HEALTHY') return 'is not currently healthy';
      return this.expectedState === 'observer' ? 'is in observer state' : undefined;
    });
  }

  /** @throws JavaException */
  async lockHolder(): Promise<HAServiceTarget | undefined> {
    try {
      const name = await this.withBothLocks(() => this.elector.getActiveData());
      return name && this.service.named(name);
    } catch (error) {
      if (!(error instanceof KeeperException)) throw error;
      throw ioError('Unexpected ZooKeeper issue fetching active node info');
    }
  }

  // --- joining and leaving -----------------------------------------------------------------------

  /** Runs `task` while holding the locks of both the elector and this controller. */
  private withBothLocks<T>(task: () => Promise<T>): Promise<T> {
    return this.elector.exclusively(() => withLock(this.orders, task));
  }

  private review(): Promise<void> {
    return this.withBothLocks(() => this.enrolOrLeave());
  }

  private async enrolOrLeave(): Promise<void> {
    const { sys } = this.context;
    const { lastHealth, target } = this;
    const banMs = this.bannedUntilMs - sys.clock.monotonic();
    if (banMs > 0) sys.timer(banMs, () => void this.review());

    if (lastHealth === 'SERVICE_HEALTHY') {
      if (banMs > 0) {
        const rest = `${Math.floor(banMs)} more ms`;
        return this.say(
          `Would have joined master election, but this node is prohibited from doing so for ${rest}`,
        );
      }
      if (this.expectedState !== 'observer') await this.elector.joinElection(this.service.name);
      if (this.trust === 'expelled') this.trust = 'full';
    } else if (banMs <= 0 && !(lastHealth && haMutant(sys, 'keep-lock-when-unhealthy'))) {
      this.say(
        lastHealth
          ? `Quitting master election for ${target} and marking that fencing is necessary`
          : `Ensuring that ${target} does not participate in active master election`,
      );
      await this.leave({ isStandby: !lastHealth });
    }
  }

  private async leave(how: { isStandby: boolean; banMs?: number; as?: 'observer' }): Promise<void> {
    const { sys } = this.context;
    this.forgetTakeover();
    if (how.banMs) this.bannedUntilMs = sys.clock.monotonic() + how.banMs;
    await this.elector.quitElection(!how.isStandby);
    // The controller of an observer stays out of the election, and is right to.
    sys.publish({ idleState: how.as ? 'withdrawn' : null });
    if (!how.as || this.expectedState !== how.as) sys.state('withdrawn');
    this.expectedState = how.as;
  }

  // --- results of the election -------------------------------------------------------------------

  /** @throws JavaException ServiceFailedException */
  private async promote(): Promise<void> {
    const { target } = this;
    this.say(`Trying to make ${target} active...`);

    const failure = `Couldn't make ${target} active`;
    this.unfenced = undefined;
    this.isPromoting = true;

    const error = await this.transition('active', failure);
    this.isPromoting = false;
    this.promotionError = error;

    if (error) {
      this.announce(false, `${failure}\n${error.text}`);
      if (error.javaClass === JAVA.serviceFailed) throw error;
      throw new JavaException(JAVA.serviceFailed, "Couldn't transition to active");
    }

    this.announce(true, `Successfully transitioned ${target} to active state`);
  }

  private async demote(): Promise<void> {
    this.forgetTakeover();
    this.say(`ZK Election indicated that ${this.target} should become standby`);
    await this.transition('standby', `Couldn't transition ${this.target} to standby state`);
  }

  /** Transitions the service. A failed transition to standby counts as done, because the service may be down. */
  private async transition(state: 'active' | 'standby', failure: string) {
    const { log, sys } = this.context;
    const target = String(this.target);
    traceOf(sys).observe('hadoop-common/transition-asked', { target, state });
    sys.show({ to: this.target.address.host, text: msg`[become] become ${state}` });

    const error = await this.order(state);
    if (error) {
      log.error(ZKFC_LOG, failure, error);
      traceOf(sys).observe('hadoop-common/transition-failed', {
        target,
        state,
        why: error.message,
      });
    } else this.say(`Successfully transitioned ${target} to ${state} state`);
    if (!error || state === 'standby') {
      this.expectedState = state;
      sys.state(state);
      traceOf(sys).observe(
        state === 'active' ? 'hadoop-common/became-active' : 'hadoop-common/became-standby',
        { target },
      );
    }

    return error;
  }

  private order(state: 'active' | 'standby'): Promise<JavaException | undefined> {
    const { conf } = this.context;
    return exceptionOf(() =>
      state === 'active'
        ? this.target.proxy(haCallTimeout(conf, 'activation')).transitionToActive(BY_CONTROLLER)
        : this.target.proxy(haCallTimeout(conf, 'stepDown')).transitionToStandby(BY_CONTROLLER),
    );
  }

  /** Asks the last active to step down, and fences it if it does not. @throws JavaException */
  private async fenceOld(name: Uint8Array): Promise<void> {
    const { context } = this;
    const error = await exceptionOf(async () => {
      const old = this.service.named(name);
      this.fencing = old;
      this.say(`Should fence: ${old}`);

      const obeys = await askToStepDown(context, old, BY_CONTROLLER.source);
      const outcome = obeys ? 'fenced' : 'failed';
      traceOf(context.sys).observe('hadoop-common/fencing', {
        target: String(old),
        method: 'graceful',
        outcome,
      });
      if (obeys)
        return this.say(`Successfully transitioned ${old} to standby state without fencing`);

      const { fencer, fencingProblem } = old;
      if (fencingProblem)
        context.log.error(ZKFC_LOG, `Couldn't fence old active ${old}`, fencingProblem);
      if (await fencer?.fence(old)) return;
      throw runtimeException(fencingProblem?.text ?? `Unable to fence ${old}`);
    });
    this.unfenced = error && this.fencing;
    this.fencing = undefined;
    if (!error) return;

    this.announce(false, `Unable to fence old active: ${error.text}`);
    throw error;
  }

  private forgetTakeover(): void {
    this.unfenced = undefined;
    this.promotionError = undefined;
  }

  private announce(isActive: boolean, text: string): void {
    for (const watcher of this.watchers) watcher({ isActive, text });
  }

  private say(text: string): void {
    this.context.log.info(ZKFC_LOG, text);
  }
}
