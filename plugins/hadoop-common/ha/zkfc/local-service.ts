/** After an election, activates or deactivates the local service, or fences the old active. */

import { isJava, JAVA, JavaException } from '../../../../core/java/index.ts';
import { FailoverController, gracefulFenceLimit, newActiveLimit } from '../failover-controller.ts';
import type { HAContext } from '../ha-context.ts';
import type { HAServiceState } from '../ha-service-protocol.ts';
import type { HAServiceTarget } from '../ha-service-target.ts';
import type { ActiveAttempts } from './active-attempts.ts';

const LOGGER = 'ha.ZKFailoverController';
const SOURCE = 'REQUEST_BY_ZKFC';

export class LocalService {
  /** The last state set by this controller; `initializing` while it is not in the election. */
  state: HAServiceState = 'initializing';

  constructor(
    private readonly context: HAContext,
    private readonly target: HAServiceTarget,
    private readonly attempts: ActiveAttempts,
  ) {}

  /** @throws JavaException ServiceFailedException */
  async becomeActive(): Promise<void> {
    const { conf, log } = this.context;
    const { target } = this;
    log.info(LOGGER, `Trying to make ${target} active...`);
    this.tell('transition-asked', { state: 'active' });
    try {
      await target.proxy(newActiveLimit(conf)).transitionToActive({ source: SOURCE });
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const text = `Couldn't make ${target} active`;
      log.error(LOGGER, text, error);
      this.tell('transition-failed', { state: 'active', why: error.message });
      this.attempts.record(false, `${text}\n${error.text}`);
      if (isJava(error, JAVA.serviceFailed)) throw error;
      throw new JavaException(JAVA.serviceFailed, "Couldn't transition to active");
    }
    const text = `Successfully transitioned ${target} to active state`;
    log.info(LOGGER, text);
    this.enter('active');
    this.attempts.record(true, text);
  }

  /** Failures are only logged, because the service may be down. */
  async becomeStandby(): Promise<void> {
    const { conf, log } = this.context;
    const { target } = this;
    log.info(LOGGER, `ZK Election indicated that ${target} should become standby`);
    this.tell('transition-asked', { state: 'standby' });
    try {
      await target.proxy(gracefulFenceLimit(conf)).transitionToStandby({ source: SOURCE });
      log.info(LOGGER, `Successfully transitioned ${target} to standby state`);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      log.error(LOGGER, `Couldn't transition ${target} to standby state`, error);
      this.tell('transition-failed', { state: 'standby', why: error.message });
    }
    this.enter('standby');
  }

  /** @throws JavaException when fencing fails */
  async fenceOldActive(findTarget: () => HAServiceTarget): Promise<void> {
    try {
      await this.fence(findTarget());
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.attempts.record(false, `Unable to fence old active: ${error.text}`);
      throw error;
    }
  }

  /** `doFence`: requests a graceful step-down first, and fences only if that fails. */
  private async fence(old: HAServiceTarget): Promise<void> {
    const { context } = this;
    const { log, sys } = context;
    log.info(LOGGER, `Should fence: ${old}`);
    const asked = await new FailoverController(context, SOURCE).tryGracefulFence(old);
    const outcome = asked ? 'fenced' : 'failed';
    sys.observe('hadoop-common/fencing', { target: String(old), method: 'graceful', outcome });
    if (asked) {
      log.info(LOGGER, `Successfully transitioned ${old} to standby state without fencing`);
      return;
    }
    try {
      old.checkFencingConfigured();
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      log.error(LOGGER, `Couldn't fence old active ${old}`, error);
      this.attempts.record(false, 'Unable to fence old active');
      throw runtimeException(error.text);
    }
    if (!(await old.fencer?.fence(old))) throw runtimeException(`Unable to fence ${old}`);
  }

  private enter(state: 'active' | 'standby'): void {
    this.state = state;
    this.context.sys.state(state);
    this.tell(state === 'active' ? 'became-active' : 'became-standby', {});
  }

  private tell(kind: string, data: Readonly<Record<string, string>>): void {
    this.context.sys.observe(`hadoop-common/${kind}`, { target: String(this.target), ...data });
  }
}

export function runtimeException(message: string): JavaException {
  return new JavaException('java.lang.RuntimeException', message);
}
