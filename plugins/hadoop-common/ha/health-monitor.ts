/**
 * Polls the local service's HA state and health. The service is healthy if both calls succeed, unhealthy if the
 * health check fails, and otherwise not responding. The listener is awaited. It is told of bad health before
 * it gets the HA state, but of good health afterwards.
 */

import { JAVA, type JavaException } from '../../../core/stdlib/java/index.ts';
import { exceptionOf } from '../async-helpers.ts';
import { commonKeys } from '../keys.ts';
import { traceOf } from '../trace.ts';
import { haCallTimeout } from './call-limits.ts';
import type { HAContext } from './ha-context.ts';
import type { HAServiceState } from './ha-service-protocol.ts';
import type { HAServiceTarget } from './ha-service-target.ts';
import { type HealthCheck, publishHealthCondition } from './health-condition.ts';

const LOGGER = 'ha.HealthMonitor';

const VERDICTS = {
  SERVICE_HEALTHY: {
    news: ['state', 'health'],
    pause: commonKeys['ha.health-monitor.check-interval.ms'],
    warning: '',
  },
  SERVICE_UNHEALTHY: {
    news: ['health', 'state'],
    pause: commonKeys['ha.health-monitor.check-interval.ms'],
    warning: 'Service health check failed for',
  },
  SERVICE_NOT_RESPONDING: {
    news: ['health'],
    pause: commonKeys['ha.health-monitor.sleep-after-disconnect.ms'],
    warning: 'Transport-level exception trying to monitor health of',
  },
} as const;

export type Health = keyof typeof VERDICTS;

export interface HealthListener {
  /** Called when the health changes. */
  health(health: Health): Promise<void>;
  /** Called after every check that the service answered. */
  state(state: HAServiceState): Promise<void>;
}

/** Starts polling the service. Returns a function that stops the monitor. */
export function monitorHealth(
  { conf, log, sys }: HAContext,
  target: HAServiceTarget,
  listener: HealthListener,
): () => void {
  const limit = haCallTimeout(conf, 'health');
  const service = target.healthMonitorProxy(limit);
  const check: HealthCheck = { sinceMs: undefined, error: undefined };
  publishHealthCondition(sys, check, limit.key, limit.timeoutMs);

  let isOn = true;
  const run = async () => {
    for (let known: Health | undefined; isOn;) {
      let state: HAServiceState | undefined;
      check.sinceMs = sys.clock.monotonic();

      const error = await exceptionOf(async () => {
        ({ state } = await service.getServiceStatus({}));
        await service.monitorHealth({});
      });

      check.sinceMs = undefined;
      check.error = error;

      const health = verdictOn(error);
      const { news, pause, warning } = VERDICTS[health];
      if (error) log.warn(LOGGER, `${warning} ${target}`, error);

      for (const item of news) {
        if (isOn && item === 'state' && state) await listener.state(state);
        if (!isOn || item !== 'health' || health === known) continue;
        known = health;
        log.info(LOGGER, `Entering state ${health}`);
        traceOf(sys).observe('hadoop-common/health', { target: String(target), state: health });
        await listener.health(health);
      }
      await sys.sleep(conf.read(pause));
    }
  };

  void run();
  return () => {
    log.info(LOGGER, 'Stopping HealthMonitor thread');
    isOn = false;
  };
}

function verdictOn(error: JavaException | undefined): Health {
  if (!error) return 'SERVICE_HEALTHY';
  const isAnswer = error.javaClass === JAVA.healthCheckFailed;
  return isAnswer ? 'SERVICE_UNHEALTHY' : 'SERVICE_NOT_RESPONDING';
}
