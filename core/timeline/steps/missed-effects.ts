/** Rejects or observes a fault whose effects miss real processes. */

import { messageAt } from '../../base/errors/message.ts';
import { QuorateError } from '../../base/errors/quorate-error.ts';
import { BASE_PLUGIN } from '../../plugin/loading/plugin-source.ts';
import { effectsOf, type SentCommand } from '../../scenario/fault-effects.ts';
import { commandPrograms, type MissedEffect, RealMembers } from '../../scenario/real-members.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { StepHandle } from '../view/names.ts';
import type { RunningStep } from './step-context.ts';

/**
 * Looks for missed effects in two passes. The first goes by the hosts' roles, and may reject the fault. The second also
 * counts the hosts on which a real process runs without such a role. It is repeated whenever a real process starts on
 * another host, until the fault is healed.
 * @throws QuorateError, which `if possible` does not excuse
 */
export function checkMissedEffects(
  running: RunningStep<'fault'>,
  sent: readonly SentCommand[],
  handle: StepHandle,
): void {
  const { registry, scenario, timeline, view } = running.context;
  const programs = commandPrograms(scenario.cluster).map(({ name }) => name);
  if (programs.length === 0) return;
  const effects = effectsOf(sent);
  const findMissed = (commandHosts?: ReadonlySet<string>) =>
    new RealMembers(scenario.cluster, registry, commandHosts).findMissedEffects(effects);

  const isBuiltIn = registry.faults.get(running.step.fault)!.plugin === BASE_PLUGIN;
  if (isBuiltIn || scenario.cluster.network.isolated) {
    for (const missed of findMissed().filter(({ kind }) => kind !== 'names')) {
      if (missed.error)
        rejectStep(
          running,
          new QuorateError(missed.error, { fault: running.step.fault, host: missed.host }),
        );
      observeMissed(running, missed);
    }
  }

  const processes = programs.flatMap((program) => view.running(program));
  const commandHosts = new Set(processes.map(({ host }) => host));
  for (const missed of findMissed(commandHosts)) observeMissed(running, missed);
  timeline.on(EVENT_KIND.started, ({ lane, data }) => {
    const host = view.hostOf(lane);
    const isHealed = handle.heal !== undefined && handle.endedAt !== undefined;
    if (isHealed || commandHosts.has(host) || !programs.includes(data.program)) return;
    commandHosts.add(host);
    for (const missed of findMissed(commandHosts)) observeMissed(running, missed);
  });
}

/** Ends the run as if `validate` had found the error. */
export function rejectStep(
  { context, step, scope }: RunningStep<'fault'>,
  error: QuorateError,
): never {
  const [message, hint] = [messageAt(error, 'message'), messageAt(error, 'hint')];
  context.fail({ kind: error.code, message, hint, at: step.at, step: scope.path, exit: 2 });
  throw error;
}

function observeMissed(
  { context, step }: RunningStep<'fault'>,
  { kind: effect, host }: MissedEffect,
): void {
  context.observe({ kind: 'effect-missed', fault: step.fault, host, effect }, step);
}
