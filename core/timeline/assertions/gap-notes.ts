/**
 * Notes a step that passed although one of its commands was not found, or could not reach a real process.
 *
 * Such an incident is a gap (core/simulator/host/records/gaps.ts). It is tested if the shell used the command's result,
 * and optional if the command is followed by `|| true`. It is decisive if the step's pass may rest on it.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Matcher } from '../../plugin/matchers/matcher.ts';
import { expectsRefusalIn, expectsWordsIn } from '../../scenario/expected-refusal.ts';
import { isPluginSpan } from '../../scenario/plugin-span.ts';
import { commandPrograms } from '../../scenario/real-members.ts';
import type { ExpectedResult } from '../../scenario/step-parts.ts';
import { CANNOT_RUN, type ReportedGap } from '../../simulator/host/records/gaps.ts';
import { type TypedCommand, visibleOutput } from '../actions/commands.ts';
import type { RunningStep } from '../steps/step-context.ts';

type CommandStep = RunningStep<'run' | 'type' | 'transcript'>;

/** What follows the name of a command that cannot run. On their own, these words may be about a key or a znode. */
const ERROR_WORDS = ['not found', 'No such file', 'Permission denied', 'Is a directory'];

/** A real process is listed under its program's name, but its sockets are not. */
const SOCKET_TOOLS = ['ss', 'netstat', 'lsof', 'fuser'];

/** Anything in a line that can use the step's directory itself. */
const SHELL_SYNTAX = /[<>|;&$`*?\n]/;

/**
 * Call it once the command has met the step's expectation.
 *
 * The pass can rest on a gap in two ways. The step may expect a failure or the absence of output, as `psql`, `exit: nonzero` does. Or the
 * shell may have used the result in a condition, a pipe, a file or `$?`, as in `psql || echo unavailable`. Then the
 * note fails a strict run. Otherwise it only informs: a script that goes on after a missing `logger` has not lost its point.
 *
 * An expected failure counts even if its status is another command's: `pg_dump -f dump; test -s dump` fails because of the gap.
 */
export function noteGaps(
  running: CommandStep,
  command: TypedCommand,
  result: ExpectedResult,
): void {
  const { step, scope } = running;
  if (scope.byHand || scope.outside || isPluginSpan(step.at)) return;
  const note = (gap: ReportedGap, isDecisive: boolean) => {
    if (!isShown(gap, result)) noteGap(running, command, gap, isDecisive);
  };
  const gaps = command.gaps.take((later) => note(later, later.isTested));
  const isStatusUsed = usesStatus(running, command, result, gaps);
  const { stdout, stderr, output } = result;
  const restsOnAbsence =
    expectsSilence(command, result) || [stdout, stderr, output].some(isNegative);
  for (const gap of gaps) {
    const isDecisive = gap.isOptional
      ? restsOnAbsence && isOnlyCommand(gap, command)
      : restsOnAbsence || gap.isTested || isStatusUsed;
    note(gap, isDecisive);
  }
}

/** Whether the step is there to show this very error. */
function isShown(gap: ReportedGap, result: ExpectedResult): boolean {
  if (gap.kind === 'redirect') return expectsWordsIn(result, ['No such file']);
  if (gap.kind !== 'missing' && gap.kind !== 'refused') return false;
  const { exit } = result;
  if (Array.isArray(exit) && exit.some((status) => CANNOT_RUN.includes(status))) return true;
  if (expectsRefusalIn(result) || expectsWordsIn(result, ['command not found'])) return true;
  return expectsWordsIn(result, [gap.name]) && expectsWordsIn(result, ERROR_WORDS);
}

/** Whether the command that could not run is the line's only real command, as in `psql || true`. */
function isOnlyCommand(gap: ReportedGap, { text }: TypedCommand): boolean {
  return 'name' in gap && text.includes(gap.name) && !/[;\n]|&&/.test(text.trim());
}

/**
 * Whether the pass may rest on an exit status that a gap has caused. That is so in three cases:
 *
 * - The shell has read the status, as with `$?`, and the step does not expect to see 126 or 127.
 * - The step expects a failure, and got one.
 * - The step tolerated status 126 or 127, and yet keeps the result with `as`, or checks a line whose only command could
 *   not run.
 */
function usesStatus(
  { step }: CommandStep,
  command: TypedCommand,
  result: ExpectedResult,
  gaps: readonly ReportedGap[],
): boolean {
  const { exit = 0 } = command;
  // `psql; echo $?` may be there to show the status.
  const showsStatus = expectsWordsIn(result, CANNOT_RUN.map(String));
  if (gaps.some(({ kind }) => kind === 'status') && !showsStatus) return true;
  if (result.exit !== undefined && result.exit !== 'any') return exit !== 0;
  if (!CANNOT_RUN.includes(exit) || step.verb === 'transcript') return false;
  // `exit: any` makes a command optional, unless the scenario looks at its result. `type` has not asked for that.
  const { stdout, stderr, output } = result;
  const isChecked = result.exit === undefined || (stdout ?? stderr ?? output) !== undefined;
  return step.as !== undefined || (isChecked && gaps.some((gap) => isOnlyCommand(gap, command)));
}

function expectsSilence(command: TypedCommand, { stdout, output }: ExpectedResult): boolean {
  const isEmpty = (stream?: 'stdout') => visibleOutput(command, stream).trim() === '';
  return (stdout !== undefined && isEmpty('stdout')) || (output !== undefined && isEmpty());
}

function isNegative(matcher: Matcher | undefined): boolean {
  return matcher?.kind === 'every' ? matcher.matchers.some(isNegative) : matcher?.kind === 'not';
}

function noteGap(
  { context: { notes, scenario }, step }: CommandStep,
  { host, text }: TypedCommand,
  gap: ReportedGap,
  isDecisive: boolean,
): void {
  const add = (message: Text, hint: Text, fails: boolean) =>
    notes.add('check/script-incomplete:in-step', {}, step, [], {
      isMinor: !fails,
      wording: { message, hint },
    });
  const realPrograms = commandPrograms(scenario.cluster).map(({ name }) => name);
  switch (gap.kind) {
    case 'missing':
      return add(
        msg`[gap-missing] \`${gap.name}\` is missing or not executable, so it did not run`,
        msg`[gap-missing-hint] Check its name, and for a real tool, its \`command\` under \`programs\`. If it is optional, test for it with \`command -v\`, or put \`|| true\` directly after it and do not check its output. To test that it is missing, expect status 127.`,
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
    case 'redirect': {
      const client = realPrograms.find((name) => gap.argv.includes(name));
      if (client === undefined) return;
      return add(
        msg`[gap-redirect] ${client} did not run, because a redirection failed on the simulated disk`,
        msg`[gap-redirect-hint] Pass a real file as an argument, or create a simulated one with \`write\`.`,
        !gap.isOptional,
      );
    }
    case 'port':
      return add(
        msg`[gap-port] a simulated command cannot reach a real process at ${`${gap.host}:${gap.port}`}, so it is always refused`,
        msg`[gap-port-hint] Declare the port as the program's \`http\`, or use a real client from \`programs\`.`,
        true,
      );
    case 'unseen': {
      // The simulation knows the answer if the command asks about one of its roles, programs or ports.
      const roles = scenario.cluster.hosts.flatMap((plan) => plan.roles);
      const known = SOCKET_TOOLS.includes(gap.tool)
        ? roles.filter((role) => !realPrograms.includes(role))
        : [...roles, ...realPrograms];
      // `grep [N]ameNode` is the usual way to leave out grep itself.
      const words = (gap.wanted ?? text).replace(/\[(\w)\]/g, '$1').split(/[^\w-]+/);
      if ([...known, ...gap.knownPorts].some((name) => words.includes(String(name)))) return;
      return add(
        msg`[gap-unseen] \`${gap.tool}\` does not see the real processes on ${gap.host}, nor their sockets`,
        msg`[gap-unseen-hint] Use a \`process\` check, or a real client from \`programs\`.`,
        // A search in vain proves nothing, and `pkill … || true` has killed nothing.
        isDecisive || gap.isOptional || gap.wanted !== undefined,
      );
    }
    case 'clock': {
      const outcome = msg`[uses-real-disk-and-clock] is not affected, because it uses your machine's disk and clock`;
      const fix = msg`[set-clock-elsewhere] Set the clock of a host that runs no real process.`;
      return notes.add('check/real-disk:in-step', { host, outcome, fix }, step, []);
    }
    case 'directory': {
      const message = msg`[gap-directory] ${gap.program} always starts in its own directory, so \`dir\` does not apply to it`;
      const hint = msg`[gap-directory-hint] Change the directory in the program's \`command\` or \`script\`.`;
      const isOnlyUse =
        text.split(/\s+/).includes(gap.program) && !SHELL_SYNTAX.test(text.replaceAll('2>&1', ''));
      const severity = { isMinor: !isOnlyUse, wording: { message, hint } };
      return notes.add('check/misplaced-option:in-step', {}, step, [], severity);
    }
  }
}
