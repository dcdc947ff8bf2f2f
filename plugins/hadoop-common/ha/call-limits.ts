/** The RPC time-outs that failover controllers and `haadmin` use for calls to an HA service. */

import type { Configuration } from '../conf/configuration.ts';
import { commonKeys } from '../keys.ts';
import type { CallLimit } from './ha-service-target.ts';

const KEYS = {
  activation: commonKeys['ha.failover-controller.new-active.rpc-timeout.ms'],
  stepDown: commonKeys['ha.failover-controller.graceful-fence.rpc-timeout.ms'],
  question: commonKeys['ha.failover-controller.cli-check.rpc-timeout.ms'],
  health: commonKeys['ha.health-monitor.rpc-timeout.ms'],
};

export function haCallTimeout(conf: Configuration, call: keyof typeof KEYS): CallLimit {
  return { timeoutMs: conf.read(KEYS[call]), key: KEYS[call].name };
}
