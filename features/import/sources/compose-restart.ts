/** How Docker replaces the container of a service: its address, its health check and its restart policy. */

import { compact } from '../../../core/base/util/lists.ts';
import type { Pod, Readiness } from '../pods.ts';
import type { PluginCatalog } from '../systems.ts';
import type { ComposeField } from './compose-model.ts';
import { type ContainerSpec, mainDaemon } from './container.ts';
import { adaptProbeCommand, argvToShellLine } from './probe-command.ts';

const DEFAULT_INTERVAL_MS = 30_000;
const DEFAULT_GRACE_MS = 10_000;
const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

export function containerRestartBehaviour(
  service: ComposeField,
  spec: ContainerSpec,
  keepsAddress: boolean,
  systems: PluginCatalog,
): Pod {
  const readiness = readinessOf(service.get('healthcheck'), spec, systems);
  // A container is never ephemeral, since Compose keeps even anonymous volumes when it recreates one.
  const container = { keepsAddress, resolvesWhenReady: false, isEphemeral: false };
  const replicas = Number(service.get('deploy', 'replicas').text ?? service.get('scale').text ?? 1);
  const workload = {
    kind: 'service',
    name: spec.names[0]!,
    isRolledOut: false,
    graceMs: millisOf(service.get('stop_grace_period')) ?? DEFAULT_GRACE_MS,
    probes: [],
    unfollowed: compact([
      replicas > 1 &&
        'has several replicas, which one command of Compose replaces without checks in between',
      service.get('pre_stop').exists && 'has a `pre_stop` hook, which is not run',
    ]),
  };
  const restart = restartOf(service, compact([mainDaemon(spec, systems)]));

  return {
    kind: 'container',
    ...container,
    workload,
    ...(readiness && { readiness }),
    ...(restart && { restart }),
  };
}

function restartOf(service: ComposeField, roles: readonly string[]): Pod['restart'] {
  const policy = service.get('deploy', 'restart_policy');
  const [condition = 'any', retries] = policy.exists
    ? [policy.get('condition').text, policy.get('max_attempts').text]
    : (service.get('restart').text || 'no').split(':');
  if (['no', 'none', 'false'].includes(condition)) return undefined;
  // Custom timing is not imported. With no `roles`, `restartPoliciesOf` reports the restarts as unknown.
  const hasOwnTimes = policy.get('delay').exists || policy.get('window').exists;
  return {
    when: condition === 'on-failure' ? condition : 'always',
    retries: Number(retries) >= 1 ? Math.floor(Number(retries)) : undefined,
    roles: hasOwnTimes ? [] : roles,
  };
}

function readinessOf(
  check: ComposeField,
  spec: ContainerSpec,
  systems: PluginCatalog,
): Readiness | undefined {
  const test = check.get('test').last;
  const [form, ...words] = test.text === undefined ? test.texts : ['CMD-SHELL', test.text];
  if (words.length === 0 || check.get('disable').text === 'true') return undefined;
  const written = form === 'CMD' ? argvToShellLine(words) : words.join(' ');
  const command = adaptProbeCommand(written, spec, systems);
  const periodMs = millisOf(check.get('interval')) || DEFAULT_INTERVAL_MS;
  // Use the interval as the initial delay, since Docker runs the first health check after one interval.
  return { written, ...(command && { command }), initialDelayMs: periodMs, periodMs };
}

/** Parses a duration such as `1m30s`. */
export function millisOf({ text }: ComposeField): number | undefined {
  if (text === undefined) return undefined;
  const parts = [...text.matchAll(/([\d.]+)(ms|s|m|h)/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNIT_MS[unit!]!, 0);
}
