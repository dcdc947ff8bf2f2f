/** Turns the commands of a procedure into what the operator types, and that into scenario steps. */

import type { ShellCommand } from '../../../core/plugin/declarations/procedure.ts';
import type { RolloutClusters } from '../../changes/subject.ts';
import { CLIENT_HOSTS } from '../../trials/identifiers.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import type { OperatorLine, StepCommands, TrialDaemon } from '../plan/plan.ts';
import { typedInPod } from '../plan/pods.ts';
import { formatMillis, type RoleCatalog } from '../plan/roles.ts';
import { POLL_SECONDS, USUAL_ADVICE, withHelpers } from './helpers.ts';
import { simulatedBlocks } from './script.ts';
import { withHostVariable, withName } from './shell-text.ts';

export interface PlannedCommand extends ShellCommand {
  /** The daemon that this command checks. */
  readonly verifies?: TrialDaemon;
  /** The daemon that this command makes read its files again. It may be on another host. */
  readonly refreshes?: TrialDaemon;
}

/** With `worker`, the commands are one iteration of a loop over equivalent hosts. */
export function commandsOf(
  planned: readonly ShellCommand[],
  subject: RolloutClusters,
  roles: RoleCatalog,
  worker?: string,
): StepCommands {
  const typed = planned.map((command): OperatorLine => {
    const onHost = typedOf(command, roles);
    if (subject.pods.has(command.host))
      return typedInPod(
        { ...onHost, run: withHelpers(command.run, roles.helpers) },
        command,
        subject,
      );
    if (worker === undefined) return onHost;

    const loop = { from: roles.adminHost, names: [worker], alike: hostsLike(subject, [worker]) };
    return inLoop(onHost, worker, { ...loop, isOnEach: command.host === worker });
  });

  if (subject.pods.size === 0) return pasted(typed, subject);
  // `kubectl` and `docker` are not simulated, so each command runs in its pod.
  return { typed, commands: planned.map((command) => plainStep(command, roles)) };
}

export function typedOf(command: ShellCommand, { checkTimeoutMs }: RoleCatalog): OperatorLine {
  const { host, run, simulatedAs, isRepeated, shows, limitMs = checkTimeoutMs } = command;
  const { otherwise = USUAL_ADVICE } = command;
  const repeat = isRepeated ? { seconds: Math.ceil(limitMs / 1_000), otherwise } : undefined;
  return { hosts: [host], run, note: shows, repeat, ...(simulatedAs && { simulatedAs }) };
}

/** Returns a command for the host `name` as the body of a loop. */
export function inLoop(
  { run, simulatedAs, note, repeat, hosts }: OperatorLine,
  name: string,
  loop: NonNullable<OperatorLine['loop']>,
): OperatorLine {
  return {
    hosts,
    run: withHostVariable(run!, name),
    ...(simulatedAs && { simulatedAs: withHostVariable(simulatedAs, name) }),
    note: note && withName(note, name, '$host'),
    repeat: repeat && { ...repeat, otherwise: withName(repeat.otherwise, name, '$host') },
    loop,
  };
}

/** Pairs the operator's commands with scenario steps that run the same blocks as the runbook prints. */
export function pasted(
  typed: readonly OperatorLine[],
  { client, leftOut }: RolloutClusters,
): StepCommands {
  const absent = new Set(leftOut.flatMap(({ hosts }) => hosts));
  const simulatedHosts = (names: readonly string[]) =>
    names.flatMap((name) => {
      if (name === CLIENT_HOSTS) return client;
      return absent.has(name) ? [] : name;
    });
  return { typed, commands: simulatedBlocks(typed, simulatedHosts) };
}

/** Returns a scenario step for a command that is not part of a block. */
export function plainStep(command: ShellCommand, { checkTimeoutMs, helpers }: RoleCatalog): Plain {
  const { host, run, simulatedAs = run, isRepeated, shows, limitMs = checkTimeoutMs } = command;
  return {
    host,
    run: withHelpers(simulatedAs, helpers),
    ...(isRepeated && { every: `${POLL_SECONDS}s`, within: formatMillis(limitMs) }),
    ...(shows && { note: shows }),
  };
}

/** Returns the workers that are not simulated, since one of `names` stands for them. */
export function hostsLike({ leftOut }: RolloutClusters, names: readonly string[]): string[] {
  return leftOut.flatMap(({ like, hosts }) => (names.includes(like) ? hosts : []));
}
