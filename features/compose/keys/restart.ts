/** `restart`, `deploy.restart_policy` and `stop_grace_period`. */

import { DEFAULT_STOP_GRACE_MS } from '../../../core/plugin/declarations/containers.ts';
import type { ComposeField } from '../fields/field.ts';
import { millisOf } from './duration.ts';

export interface RestartPolicy {
  readonly when: 'always' | 'on-failure';
  /** Undefined if there is no limit. */
  readonly retries: number | undefined;
  /** Whether `delay` or `window` replaces Docker's back-off. */
  readonly hasOwnTimes: boolean;
}

export function readRestartPolicy(service: ComposeField): RestartPolicy | undefined {
  const policy = service.get('deploy', 'restart_policy');
  const [condition = 'any', retries] = policy.exists
    ? [policy.get('condition').text, policy.get('max_attempts').text]
    : (service.get('restart').text || 'no').split(':');
  if (['no', 'none', 'false'].includes(condition)) return undefined;

  return {
    when: condition === 'on-failure' ? condition : 'always',
    retries: Number(retries) >= 1 ? Math.floor(Number(retries)) : undefined,
    hasOwnTimes: policy.get('delay').exists || policy.get('window').exists,
  };
}

export function readStopGraceMs(service: ComposeField): number {
  return millisOf(service.get('stop_grace_period')) ?? DEFAULT_STOP_GRACE_MS;
}
