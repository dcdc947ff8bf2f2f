/** How Docker replaces the container of a service: its address, and its health check. */

import type { Pod, Readiness } from '../pods.ts';
import type { PluginCatalog } from '../systems.ts';
import type { ComposeField } from './compose-model.ts';
import type { ContainerSpec } from './container.ts';
import { adaptProbeCommand, argvToShellLine } from './probe-command.ts';

const DEFAULT_INTERVAL_MS = 30_000;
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
  return { kind: 'container', ...container, ...(readiness && { readiness }) };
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
  const parts = [...(check.get('interval').text ?? '').matchAll(/([\d.]+)(ms|s|m|h)/g)];
  let intervalMs = 0;
  for (const [, count, unit] of parts) intervalMs += Number(count) * UNIT_MS[unit!]!;
  const periodMs = intervalMs || DEFAULT_INTERVAL_MS;
  // Use the interval as the initial delay, since Docker runs the first health check after one interval.
  return { written, ...(command && { command }), initialDelayMs: periodMs, periodMs };
}
