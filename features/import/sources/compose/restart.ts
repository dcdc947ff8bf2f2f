/** How Docker replaces the container of a service: its address, its health check and its restart policy. */

import { compact } from '../../../../core/base/util/lists.ts';
import type { Healthcheck } from '../../../compose/keys/healthcheck.ts';
import type { ComposeService } from '../../../compose/service.ts';
import type { Pod, Readiness } from '../../pods.ts';
import type { PluginCatalog } from '../../systems.ts';
import { type ContainerSpec, mainDaemon } from '../container.ts';
import { adaptProbeCommand, argvToShellLine } from '../probe-command.ts';

export function containerRestartBehaviour(
  service: ComposeService,
  spec: ContainerSpec,
  keepsAddress: boolean,
  systems: PluginCatalog,
): Pod {
  const readiness = readinessOf(service.healthcheck, spec, systems);
  // A container is never ephemeral, since Compose keeps even anonymous volumes when it recreates one.
  const container = { keepsAddress, resolvesWhenReady: false, isEphemeral: false };
  const workload = {
    kind: 'service',
    name: spec.names[0]!,
    isRolledOut: false,
    graceMs: service.stopGraceMs,
    probes: [],
    unfollowed: compact([
      service.replicas > 1 &&
        'has several replicas, which one command of Compose replaces without checks in between',
      service.has('pre_stop') && 'has a `pre_stop` hook, which is not run',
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

function restartOf({ restartPolicy }: ComposeService, roles: readonly string[]): Pod['restart'] {
  if (!restartPolicy) return undefined;

  // Custom timing is not imported. With no `roles`, `restartPoliciesOf` reports the restarts as unknown.
  const { when, retries, hasOwnTimes } = restartPolicy;
  return { when, retries, roles: hasOwnTimes ? [] : roles };
}

function readinessOf(
  check: Healthcheck,
  spec: ContainerSpec,
  systems: PluginCatalog,
): Readiness | undefined {
  const [form, ...words] = check.test;
  if (words.length === 0 || check.isDisabled) return undefined;

  const written = form === 'CMD' ? argvToShellLine(words) : words.join(' ');
  const command = adaptProbeCommand(written, spec, systems);
  // Use the interval as the initial delay, since Docker runs the first health check after one interval.
  const periodMs = check.intervalMs;
  return { written, ...(command && { command }), initialDelayMs: periodMs, periodMs };
}
