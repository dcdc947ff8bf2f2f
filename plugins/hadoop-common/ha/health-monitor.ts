/** `org.apache.hadoop.ha.HealthMonitor`: checks the local service and reports changes. */

import { isJava, JAVA, JavaException } from '../../../core/java/index.ts';
import type { Remote } from '../ipc/types.ts';
import { commonKeys } from '../keys.ts';
import type { HAContext } from './ha-context.ts';
import type { HAServiceProtocol, HAServiceStatus } from './ha-service-protocol.ts';
import type { HAServiceTarget } from './ha-service-target.ts';

const LOGGER = 'ha.HealthMonitor';

export type HealthState =
  | 'INITIALIZING'
  | 'SERVICE_NOT_RESPONDING'
  | 'SERVICE_HEALTHY'
  | 'SERVICE_UNHEALTHY';

/** Called on changes. The monitor waits for each callback to finish. */
export interface HealthCallbacks {
  enteredState(state: HealthState): Promise<void>;
  /** Called after every successful check, before `enteredState`. */
  reportServiceStatus(status: HAServiceStatus): Promise<void>;
}

export class HealthMonitor {
  private current: HealthState = 'INITIALIZING';
  private isStopped = false;

  constructor(
    private readonly context: HAContext,
    private readonly target: HAServiceTarget,
    private readonly callbacks: HealthCallbacks,
  ) {}

  get state(): HealthState {
    return this.current;
  }

  async run(): Promise<void> {
    const { conf, sys } = this.context;
    const limit = {
      timeoutMs: conf.read(commonKeys['ha.health-monitor.rpc-timeout.ms']),
      key: 'ha.health-monitor.rpc-timeout.ms',
    };
    const proxy = this.target.healthMonitorProxy(limit);
    while (!this.isStopped) {
      const isReached = await this.check(proxy);
      const pause = isReached
        ? commonKeys['ha.health-monitor.check-interval.ms']
        : commonKeys['ha.health-monitor.sleep-after-disconnect.ms'];
      await sys.sleep(conf.read(pause));
    }
  }

  shutdown(): void {
    this.context.log.info(LOGGER, 'Stopping HealthMonitor thread');
    this.isStopped = true;
  }

  /** One iteration of `doHealthChecks`. Returns whether the service answered. */
  private async check(proxy: Remote<HAServiceProtocol>): Promise<boolean> {
    const { log } = this.context;
    let status: HAServiceStatus | undefined;
    let isHealthy = false;
    try {
      status = await proxy.getServiceStatus({});
      await proxy.monitorHealth({});
      isHealthy = true;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      if (!isJava(error, JAVA.healthCheckFailed)) {
        const text = `Transport-level exception trying to monitor health of ${this.target}`;
        log.warn(LOGGER, text, error);
        await this.enter('SERVICE_NOT_RESPONDING');
        return false;
      }
      log.warn(LOGGER, `Service health check failed for ${this.target}`, error);
      await this.enter('SERVICE_UNHEALTHY');
    }
    if (this.isStopped) return true;
    if (status) await this.callbacks.reportServiceStatus(status);
    if (isHealthy) await this.enter('SERVICE_HEALTHY');
    return true;
  }

  private async enter(state: HealthState): Promise<void> {
    if (state === this.current || this.isStopped) return;
    const { log, sys } = this.context;
    log.info(LOGGER, `Entering state ${state}`);
    this.current = state;
    sys.observe('hadoop-common/health', { target: String(this.target), state });
    await this.callbacks.enteredState(state);
  }
}
