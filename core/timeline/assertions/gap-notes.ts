/** Notes a step that passed although one of its commands was not found, or could not reach a real process. */

import { msg, type Text } from '../../base/errors/message.ts';
import { expectsWordsIn } from '../../scenario/expected-refusal.ts';
import { isPluginSpan } from '../../scenario/plugin-span.ts';
import type { ExpectedResult } from '../../scenario/step-parts.ts';
import { NOT_MODELLED } from '../../simulator/host/records/caveat.ts';
import type { ReportedGap } from '../../simulator/host/records/gaps.ts';
import { SCRIPT_INCOMPLETE } from '../../simulator/host/records/mistakes.ts';
import { type TypedCommand, visibleOutput } from '../actions/commands.ts';
import type { RunningStep } from '../steps/step-context.ts';

type CommandStep = RunningStep<'run' | 'type' | 'transcript'>;

const NOT_FOUND_STATUS = 127;
/** A step that expects one of these is there to show the error. */
const ERROR_WORDS = ['not found', 'No such file', NOT_MODELLED];

/** Anything in a line that can use the step's directory without a real process. */
const SHELL_SYNTAX = /[<>|;&$`*?\n]/;

/**
 * Call it once the command has met the step's expectation.
 *
 * The pass can rest on a gap in two ways. The step may expect a failure or silence, as `psql`, `exit: nonzero` does. Or the
 * shell may have used the result in a condition, a pipe or a substitution, as in `psql || echo unavailable`. Then the note
 * fails a strict run. Otherwise it only informs: a script that goes on after a missing `logger` has not lost its point.
 */
export function noteGaps(
  running: CommandStep,
  command: TypedCommand,
  result: ExpectedResult,
): void {
  const { step, scope } = running;
  if (scope.byHand || scope.outside || isPluginSpan(step.at)) return;
  const showsError =
    expectsWordsIn(result, ERROR_WORDS) ||
    (Array.isArray(result.exit) && result.exit.includes(NOT_FOUND_STATUS));
  const note = (gap: ReportedGap, isExpected: boolean) => {
    const isError = gap.kind === 'missing' || gap.kind === 'refused';
    if (!isError || !showsError) noteGap(running, command, gap, isExpected);
  };
  const isExpected = restsOnFailure(command, result);
  for (const gap of command.gaps.take((later) => note(later, false))) note(gap, isExpected);
}

function restsOnFailure(command: TypedCommand, result: ExpectedResult): boolean {
  const acceptsFailure = result.exit !== undefined && result.exit !== 'any';
  const readsOutput = (result.stdout ?? result.output) !== undefined;
  const isSilent = visibleOutput(command, 'stdout').trim() === '';
  return (acceptsFailure && command.exit !== 0) || (readsOutput && isSilent);
}

function noteGap(
  { context: { notes, scenario }, step }: CommandStep,
  { host, text }: TypedCommand,
  gap: ReportedGap,
  isExpected: boolean,
): void {
  const isDecisive = isExpected || gap.isTested;
  const add = (message: Text, hint: Text, fails: boolean) =>
    notes.add(SCRIPT_INCOMPLETE, {}, step, [], { isMinor: !fails, wording: { message, hint } });
  switch (gap.kind) {
    case 'missing':
      return add(
        msg`[gap-missing] \`${gap.name}\` was not found, so it did not run`,
        msg`[gap-missing-hint] Correct the name, or declare it under \`programs\`. To test that it is missing, expect \`not found\` in its output.`,
        isDecisive,
      );
    case 'refused':
      // The report lists every refusal anyway.
      if (!isDecisive) return;
      return add(
        msg`[gap-refused] ${gap.name} is not modelled, so its result proves nothing`,
        msg`[use-command-modelled] Use a command that is modelled, or expect \`not modelled\` in its output.`,
        true,
      );
    case 'port':
      return add(
        msg`[gap-port] a simulated command cannot reach a real process at ${`${gap.host}:${gap.port}`}, so it is always refused`,
        msg`[gap-port-hint] Declare the port as the program's \`http\`, or use a real client from \`programs\`.`,
        true,
      );
    case 'unseen': {
      const roles = scenario.cluster.hosts.flatMap((plan) => plan.roles);
      if (roles.some((role) => text.includes(role))) return;
      return add(
        msg`[gap-unseen] \`${gap.tool}\` does not see the real processes on ${host}, nor their sockets`,
        msg`[gap-unseen-hint] Use the name of the program, a \`process\` check, or a real client from \`programs\`.`,
        gap.wanted === undefined ? isExpected : isDecisive,
      );
    }
    case 'clock': {
      const outcome = msg`[uses-real-disk-and-clock] is not affected, because it uses your machine's disk and clock`;
      const fix = msg`[set-clock-elsewhere] Set the clock of a host that runs no real process.`;
      return notes.add('check/real-disk', { host, outcome, fix }, step, []);
    }
    case 'directory': {
      const message = msg`[gap-directory] \`dir\` is on the simulated host, so the real process ${gap.program} does not run in it`;
      const hint = msg`[gap-directory-hint] Change the directory in the program's \`command\`.`;
      const severity = { isMinor: SHELL_SYNTAX.test(text), wording: { message, hint } };
      return notes.add('check/misplaced-option', {}, step, [], severity);
    }
  }
}
