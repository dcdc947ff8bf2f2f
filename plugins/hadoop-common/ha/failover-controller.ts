/** `org.apache.hadoop.ha.FailoverController`: graceful step-down and manual failover. */

import { isJava, JAVA, JavaException } from '../../../core/java/index.ts';
import type { Configuration } from '../conf/configuration.ts';
import { commonKeys } from '../keys.ts';
import type { HAContext } from './ha-context.ts';
import type { RequestSource } from './ha-service-protocol.ts';
import { type CallLimit, type HAServiceTarget, sameAddress } from './ha-service-target.ts';

const LOGGER = 'ha.FailoverController';
export const FAILOVER_FAILED = 'org.apache.hadoop.ha.FailoverFailedException';

export interface FailoverOptions {
  readonly forceFence: boolean;
  readonly forceActive: boolean;
}

export function newActiveLimit(conf: Configuration): CallLimit {
  return {
    timeoutMs: conf.read(commonKeys['ha.failover-controller.new-active.rpc-timeout.ms']),
    key: 'ha.failover-controller.new-active.rpc-timeout.ms',
  };
}

export function gracefulFenceLimit(conf: Configuration): CallLimit {
  const key = commonKeys['ha.failover-controller.graceful-fence.rpc-timeout.ms'];
  return { timeoutMs: conf.read(key), key: key.name };
}

export function cliCheckLimit(conf: Configuration): CallLimit {
  return {
    timeoutMs: conf.read(commonKeys['ha.failover-controller.cli-check.rpc-timeout.ms']),
    key: 'ha.failover-controller.cli-check.rpc-timeout.ms',
  };
}

export class FailoverController {
  constructor(
    private readonly context: HAContext,
    private readonly source: RequestSource,
  ) {}

  /** Returns whether the service became standby on request. */
  async tryGracefulFence(target: HAServiceTarget): Promise<boolean> {
    const { conf, log } = this.context;
    try {
      const proxy = target.gracefulFenceProxy(gracefulFenceLimit(conf));
      await proxy.transitionToStandby({ source: this.source });
      return true;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      if (isJava(error, JAVA.serviceFailed)) {
        log.warn(LOGGER, `Unable to gracefully make ${target} standby (${error.message})`);
      } else {
        log.warn(LOGGER, `Unable to gracefully make ${target} standby (unable to connect)`, error);
      }
      return false;
    }
  }

  /** Falls back to `from` unless it was fenced. @throws JavaException FailoverFailedException */
  async failover(
    from: HAServiceTarget,
    to: HAServiceTarget,
    options: FailoverOptions,
  ): Promise<void> {
    const { conf, log } = this.context;
    if (!from.fencer) {
      throw new JavaException(JAVA.illegalArgument, 'failover requires a fencer');
    }
    await this.checkTarget(from, to, options.forceActive);
    const steppedDown = await this.tryGracefulFence(from);
    const mustFence = !steppedDown || options.forceFence;
    if (mustFence && !(await from.fencer.fence(from, to))) {
      throw failed(`Unable to fence ${from}. Fencing failed.`);
    }
    try {
      await to.proxy(newActiveLimit(conf)).transitionToActive({ source: this.source });
      return;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      if (isJava(error, JAVA.serviceFailed)) {
        log.error(LOGGER, `Unable to make ${to} active (${error.message}). Failing back.`);
      } else {
        log.error(LOGGER, `Unable to make ${to} active (unable to connect). Failing back.`, error);
      }
    }
    throw failed(`Unable to failover to ${to}${mustFence ? '' : await this.failBack(to, from)}`);
  }

  /** Text to append to the failover error; empty when the old active is active again. */
  private async failBack(from: HAServiceTarget, to: HAServiceTarget): Promise<string> {
    try {
      await this.failover(from, to, { forceFence: true, forceActive: true });
      return '';
    } catch (error) {
      if (!isJava(error, FAILOVER_FAILED)) throw error;
      const more = `. Failback to ${to} failed (${error.message})`;
      this.context.log.error(LOGGER, `Unable to failover to ${from}${more}`);
      return more;
    }
  }

  /** `preFailoverChecks`. @throws JavaException FailoverFailedException */
  private async checkTarget(
    from: HAServiceTarget,
    to: HAServiceTarget,
    forceActive: boolean,
  ): Promise<void> {
    const { conf, log } = this.context;
    if (sameAddress(from, to)) throw failed("Can't failover a service to itself");
    const proxy = to.proxy(newActiveLimit(conf));
    const status = await proxy.getServiceStatus({}).catch((error: unknown) => {
      if (!(error instanceof JavaException)) throw error;
      const text = `Unable to get service state for ${to}`;
      log.error(LOGGER, text, error);
      throw failed(text);
    });
    if (status.state !== 'standby') throw failed(`Can't failover to an ${status.state} service`);
    if (!status.readyToBecomeActive) {
      const reason = status.notReadyReason ?? 'null';
      if (!forceActive) throw failed(`${to} is not ready to become active: ${reason}`);
      log.warn(LOGGER, `Service is not ready to become active, but forcing: ${reason}`);
    }
    await proxy.monitorHealth({}).catch((error: unknown) => {
      if (!(error instanceof JavaException)) throw error;
      const unwell = isJava(error, JAVA.healthCheckFailed);
      throw failed(unwell ? "Can't failover to an unhealthy service" : 'Got an IO exception');
    });
  }
}

function failed(message: string): JavaException {
  return new JavaException(FAILOVER_FAILED, message);
}
