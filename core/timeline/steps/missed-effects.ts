/** Rejects or notes a fault whose effects miss real processes. */

import { messageAt, msg, type Text } from '../../base/errors/message.ts';
import { QuorateError } from '../../base/errors/quorate-error.ts';
import { BASE_PLUGIN } from '../../plugin/loading/plugin-source.ts';
import { effectsOf, type SentCommand } from '../../scenario/fault-effects.ts';
import { commandPrograms, type MissedEffect, RealMembers } from '../../scenario/real-members.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { StepHandle } from '../view/names.ts';
import type { RunningStep } from './step-context.ts';

/**
 * Looks for missed effects in two passes. The first goes by the hosts' roles, and rejects the fault or adds a note for
 * strict level 3. The second also counts the hosts on which a real process runs without such a role, and adds notes for
 * level 4. It is repeated whenever a real process starts on another host, until the fault is healed.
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

  // Only these cases fail below strict level 4, since released levels let the others pass.
  const isBuiltIn = registry.faults.get(running.step.fault)!.plugin === BASE_PLUGIN;
  if (isBuiltIn || scenario.cluster.network.isolated) {
    for (const missed of findMissed().filter(({ kind }) => kind !== 'names')) {
      if (missed.error) reject(running, missed.error, missed.host);
      addNote(running, missed, 3);
    }
  }

  const processes = programs.flatMap((program) => view.running(program));
  const commandHosts = new Set(processes.map(({ host }) => host));
  for (const missed of findMissed(commandHosts)) addNote(running, missed, 4);
  timeline.on(EVENT_KIND.started, ({ lane, data }) => {
    const host = view.hostOf(lane);
    const isHealed = handle.heal !== undefined && handle.endedAt !== undefined;
    if (isHealed || commandHosts.has(host) || !programs.includes(data.program)) return;
    commandHosts.add(host);
    for (const missed of findMissed(commandHosts)) addNote(running, missed, 4);
  });
}

/**
 * Notes a trigger at the writes of a real process. They are not seen, so it fires when the process that stands in for it
 * copies a line to the log. `pid` is undefined if any process of the host can fire it.
 */
export function noteUnseenWrites(
  { context: { notes, scenario, view }, step }: RunningStep<'fault'>,
  host: string,
  pid: number | undefined,
): void {
  const { subject } = step.armed!;
  if (!('call' in subject) || subject.call !== 'write') return;

  const isReal = commandPrograms(scenario.cluster)
    .flatMap(({ name }) => view.running(name))
    .some((process) => process.host === host && (pid ?? process.pid) === process.pid);
  if (!isReal) return;

  const outcome = msg`[writes-not-seen] fires this trigger after it has printed a line, because its writes are not seen`;
  const fix = msg`[trigger-on-printed] Use \`after: { event: node/printed }\`, with the \`text\` to wait for.`;
  notes.add('check/real-disk:in-step', { host, outcome, fix }, step, []);
}

function reject(
  { context, step, scope }: RunningStep<'fault'>,
  code: NonNullable<MissedEffect['error']>,
  host: string,
): never {
  const error = new QuorateError(code, { fault: step.fault, host });
  const [message, hint] = [messageAt(error, 'message'), messageAt(error, 'hint')];
  context.fail({ kind: code, message, hint, at: step.at, step: scope.path, exit: 2 });
  throw error;
}

function addNote(
  { context, step }: RunningStep<'fault'>,
  { kind, host }: MissedEffect,
  strictLevel: 3 | 4,
): void {
  const isTraffic = kind === 'link' || kind === 'names';
  const code = isTraffic ? 'check/member-traffic' : 'check/real-disk';
  const facts = { fault: step.fault, host, ...(!isTraffic && explainHostEffect(kind)) };
  context.notes.add(strictLevel === 4 ? `${code}:by-effect` : code, facts, step, []);
}

function explainHostEffect(kind: MissedEffect['kind']): { outcome: Text; fix: Text } {
  if (kind === 'data-loss')
    return {
      outcome: msg`[keeps-unsynced-data] is killed, but loses no unsynced data`,
      fix: msg`[add-synced] Add \`disk: { isolated: true }\` to the cluster. If the check does not depend on such a loss, add \`synced: true\` instead.`,
    };
  return {
    outcome: msg`[uses-real-disk-and-clock] is not affected, because it uses your machine's disk and clock`,
    fix: msg`[inject-on-simulated-host] Inject the fault on a host that runs no real process.`,
  };
}
