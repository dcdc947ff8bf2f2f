/**
 * Observes the gaps (core/simulator/host/records/gaps.ts) of a step that has passed: a command was not found, was refused,
 * or could not reach a real process. One that the step expects, or that the cluster declares, is not observed.
 */

import { isDeclaredAbsent } from '../../scenario/absent-programs.ts';
import { expectsRefusalIn, expectsWordsIn } from '../../scenario/expected-refusal.ts';
import { isPluginSpan } from '../../scenario/plugin-span.ts';
import { commandPrograms } from '../../scenario/real-members.ts';
import type { ExpectedResult } from '../../scenario/step-parts.ts';
import { annotateGap, CANNOT_RUN, type ReportedGap } from '../../simulator/host/records/gaps.ts';
import type { TypedCommand } from '../actions/commands.ts';
import type { RunningStep } from '../steps/step-context.ts';

type CommandStep = RunningStep<'run' | 'type' | 'transcript'>;
type UnrunCommand = Extract<ReportedGap, { kind: 'missing' | 'refused' }>;

/** What follows the name of a command that cannot run. On their own, these words may be about a key or a znode. */
const ERROR_WORDS = ['not found', 'No such file', 'Permission denied', 'Is a directory'];

/** Call it for each attempt, once the last one has met the step's expectation. */
export function observeGaps(
  running: CommandStep,
  command: TypedCommand,
  result: ExpectedResult,
): void {
  const { context, step, scope } = running;
  if (scope.byHand || scope.outside) return;

  const observeUnexpected = (gap: ReportedGap) => {
    const isAbsent = isUnrun(gap) && isDeclaredAbsent(context.scenario.cluster, gap.name);
    const isExpected = isUnrun(gap)
      ? expectedNames.includes(gap.name)
      : isHarmless(gap, command, result);
    if (isAbsent || isExpected) return;

    if (isPluginSpan(step.at)) annotateGap(context.timeline.lane, 'start', gap, true);
    else observeGap(running, command, gap);
  };
  const gaps = command.gaps.take(observeUnexpected);
  const expectedNames = expectedGaps(gaps.filter(isUnrun), command, result).map(({ name }) => name);
  for (const gap of gaps) observeUnexpected(gap);
}

function isUnrun(gap: ReportedGap): gap is UnrunCommand {
  return gap.kind === 'missing' || gap.kind === 'refused';
}

/**
 * The gaps that the step is there to show. An expected error excuses the commands that it names, or else the last one
 * that it fits. So `exit: 127` for `sed --nope f; psql` excuses only `psql`.
 */
function expectedGaps(
  gaps: readonly UnrunCommand[],
  command: TypedCommand,
  result: ExpectedResult,
): UnrunCommand[] {
  const expectsStatus = Array.isArray(result.exit) && CANNOT_RUN.includes(command.exit ?? 0);
  const fitsText = ({ kind }: UnrunCommand) =>
    kind === 'refused' ? expectsRefusalIn(result) : expectsWordsIn(result, ['command not found']);

  const namedGaps = gaps
    .filter(({ name }) => expectsWordsIn(result, name.split(' ', 1)))
    .filter((gap) => fitsText(gap) || expectsWordsIn(result, ERROR_WORDS));
  if (namedGaps.length > 0) return namedGaps;
  return gaps.filter((gap) => expectsStatus || fitsText(gap)).slice(-1);
}

function isHarmless(gap: ReportedGap, command: TypedCommand, result: ExpectedResult): boolean {
  // A condition takes any failure for its answer, and the text that the step expects may be the script's own.
  if (gap.kind === 'usage') return !gap.isStatusTested && allowsUsageError(command, result);
  return gap.kind === 'redirect' && expectsWordsIn(result, ['No such file']);
}

/**
 * Whether the step accepts any status, or fails and says how. The real command rejects wrong arguments too, so a usage
 * error is no gap in the simulation. But it can pass for the failure that the step is about, as in `cmd; [ $? -ne 0 ]`.
 */
function allowsUsageError({ exit }: TypedCommand, result: ExpectedResult): boolean {
  // Every text contains the empty one.
  return result.exit === 'any' || (exit !== 0 && expectsWordsIn(result, ['']));
}

function observeGap(
  { context: { observe, scenario }, step }: CommandStep,
  { host, text }: TypedCommand,
  gap: ReportedGap,
): void {
  const roles = scenario.cluster.hosts.flatMap((plan) => plan.roles);
  const realPrograms = commandPrograms(scenario.cluster).map(({ name }) => name);
  observe({ kind: 'command-gap', gap, host, commandLine: text, roles, realPrograms }, step);
}
