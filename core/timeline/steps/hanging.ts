/** How long a step waits for a command, and the failure of one that does not end. */

import { concat, joinTexts, msg, type Text } from '../../base/errors/message.ts';
import { compact } from '../../base/util/lists.ts';
import type { WaitingProgram } from '../../simulator/host/terminal/waiting.ts';
import { formatPlainSeconds } from '../../simulator/kernel/time.ts';
import {
  PATIENCE_US,
  type TypedCommand,
  untilExitOrPrompt,
  visibleOutput,
} from '../actions/commands.ts';
import type { HungStart } from '../actions/supervisor.ts';
import { StepFailure } from '../failure-draft.ts';
import type { Window } from '../temporal/within.ts';
import type { RunningStep, StepContext } from './step-context.ts';

/** A command may run this long past its deadline, because its own error explains the failure best. */
const OVERRUN_US = 600_000_000;
const MAX_PROGRAMS = 3;

type CommandStep = RunningStep<'run' | 'type' | 'transcript'>;

/**
 * Waits until the command exits or reads the keyboard.
 *
 * The limit is the step's `within`. Where waiting costs wall-clock time (`commandGraceUs` is set), the upper bound of
 * `took` serves if there is no `within`. The command may overrun either limit by a grace period, which the failure
 * message (`allowedUs`) leaves out. Without a limit, it gets `patienceUs`.
 * @throws StepFailure if it does neither in time
 */
export async function untilSettled(
  running: CommandStep,
  command: TypedCommand,
  window?: Window,
): Promise<void> {
  const { context } = running;
  const { commandGraceUs } = context.mode;
  const costsWallClockTime = commandGraceUs !== undefined;
  const limit = window ?? (costsWallClockTime ? limitOfTook(running, command) : undefined);
  const allowedUs = limit ? limit.deadline - limit.start : patienceUs(running);
  const deadline = limit
    ? Math.max(limit.deadline, command.startedAt) + (commandGraceUs ?? OVERRUN_US)
    : command.startedAt + allowedUs;
  if (await untilExitOrPrompt(context.timeline, command, deadline)) return;

  const failure = await hangFailure(
    context,
    command,
    allowedUs,
    limit ? undefined : hintFor(running),
  );
  if (costsWallClockTime) killTerminal(context, command);
  throw failure;
}

function limitOfTook({ step }: CommandStep, { startedAt }: TypedCommand) {
  const took = step.verb === 'transcript' ? undefined : step.result.took;
  if (took?.kind !== 'quantity' || !Number.isFinite(took.max)) return undefined;
  return { start: startedAt, deadline: startedAt + took.max };
}

/**
 * Kills the processes in a hung command's terminal, so that the remaining steps of `eventually` do not queue behind it.
 */
function killTerminal({ timeline, view }: StepContext, { host, terminal }: TypedCommand): void {
  for (const { pid } of view.inTerminal(terminal).filter((process) => process.host === host))
    timeline.send(host, { verb: 'signal', pid, signal: 'KILL' });
}

/** For steps that start daemons. @throws StepFailure */
export async function failOnHungStart(context: StepContext, command: HungStart): Promise<void> {
  if (!command) return;
  const hint = msg`[start-hangs] A fault such as a hung disk can block startup on ${command.host}. Heal the fault first, or limit it with \`for\`.`;
  const { active, injected } = context.faultState;
  const isHit = [...active.keys()].some((id) => injected.get(id)?.hosts.includes(command.host));
  throw await hangFailure(context, command, PATIENCE_US, isHit ? hint : undefined);
}

async function hangFailure(
  context: StepContext,
  command: TypedCommand,
  allowedUs: number,
  hint: Text | undefined,
): Promise<StepFailure> {
  // The shell stops at the line that hangs, so that is the last one typed.
  const { text } = command.output.findLast(({ stream }) => stream === 'typed') ?? command;
  const what = msg`[failure-not-ended] ${text.split('\n')[0]} has not finished`;
  const waits = (await askWaiting(context, command)).slice(0, MAX_PROGRAMS).map(describeWaiting);

  return new StepFailure(msg`[timed-out] ${what} within ${formatPlainSeconds(allowedUs)}`, {
    actual: joinTexts(compact([...waits, visibleOutput(command).trimEnd()]), '\n'),
    ...(hint && { hint }),
  });
}

function patienceUs({ step, scope }: CommandStep): number {
  // Somebody who runs a command by hand can end it.
  if (step.verb === 'run' && (scope.byHand || scope.outside)) return Infinity;
  const took = step.verb === 'transcript' ? undefined : step.result.took;
  if (took?.kind !== 'quantity') return PATIENCE_US;
  return PATIENCE_US + (Number.isFinite(took.max) ? took.max : took.min);
}

async function askWaiting(context: StepContext, { host, terminal }: TypedCommand) {
  const { probes, timeline } = context;
  const probe = probes.ask({ kind: 'waiting', host, terminal });
  await timeline.until(() => probe.answered || undefined);
  probes.forget(probe);
  return (probe.firstAnswer ?? []) as readonly WaitingProgram[];
}

function describeWaiting({ command, isPaused, peers, keys }: WaitingProgram): Text {
  if (isPaused) return msg`[waits-for-paused] it is waiting for \`${command}\`, which is paused`;
  const connected =
    peers.length > 0 ? msg`[waits-with-peers] , which has a connection to ${peers.join(', ')}` : '';
  const limits = keys.length > 0 ? ` (${keys.join(', ')})` : '';
  return concat`${msg`[waits-for-program] it is waiting for \`${command}\``}${connected}${limits}`;
}

function hintFor({ step }: CommandStep): Text {
  return step.verb === 'transcript'
    ? msg`[pasted-runs-on] To give it more time, move it into a \`run\` step with \`within\`.`
    : msg`[typed-runs-on] It has not exited or asked for input. End the line with \`&\` to run it in the background, or allow more time with \`within\`.`;
}
