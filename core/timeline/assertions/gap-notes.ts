/**
 * Notes a step that passed although one of its commands was not found, was refused, or could not reach a real process.
 *
 * Such an incident is a gap (core/simulator/host/records/gaps.ts). It does not matter where the command stood, or whether
 * anything used its result: a script whose `sed` is refused goes on, ends with status 0, and has changed nothing.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import { isDeclaredAbsent } from '../../scenario/absent-programs.ts';
import { expectsRefusalIn, expectsWordsIn } from '../../scenario/expected-refusal.ts';
import type { ClusterModel } from '../../scenario/model.ts';
import { isPluginSpan } from '../../scenario/plugin-span.ts';
import { commandPrograms } from '../../scenario/real-members.ts';
import type { ExpectedResult } from '../../scenario/step-parts.ts';
import {
  annotateGap,
  CANNOT_RUN,
  type ReportedGap,
  START_GAP_RULE,
} from '../../simulator/host/records/gaps.ts';
import type { TypedCommand } from '../actions/commands.ts';
import type { RunningStep } from '../steps/step-context.ts';

const BRACKETED_LETTER = /\[(\w)\]/g;

type CommandStep = RunningStep<'run' | 'type' | 'transcript'>;
type UnrunCommand = Extract<ReportedGap, { kind: 'missing' | 'refused' }>;

/** What follows the name of a command that cannot run. On their own, these words may be about a key or a znode. */
const ERROR_WORDS = ['not found', 'No such file', 'Permission denied', 'Is a directory'];

/** A real process is listed under its program's name, but its sockets are not. */
const SOCKET_TOOLS = ['ss', 'netstat', 'lsof', 'fuser'];

/** Anything in a line that can use the step's directory itself. */
const SHELL_SYNTAX = /[<>|;&$`*?\n]/;

/** Call it for each attempt, once the last one has met the step's expectation. */
export function noteGaps(
  running: CommandStep,
  command: TypedCommand,
  result: ExpectedResult,
): void {
  const { context, step, scope } = running;
  if (scope.byHand || scope.outside) return;

  const note = (gap: ReportedGap) => {
    const isAbsent = isUnrun(gap) && isDeclaredAbsent(context.scenario.cluster, gap.name);
    const isExpected = isUnrun(gap)
      ? expectedNames.includes(gap.name)
      : isHarmless(gap, command, result);
    if (isAbsent || isExpected) return;

    if (isPluginSpan(step.at)) annotateGap(context.timeline.lane, 'start', gap, START_GAP_RULE);
    else noteGap(running, command, gap);
  };
  const gaps = command.gaps.take(note);
  const expectedNames = expectedGaps(gaps.filter(isUnrun), command, result).map(({ name }) => name);
  for (const gap of gaps) note(gap);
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

function noteGap(
  { context: { notes, scenario }, step }: CommandStep,
  { host, text }: TypedCommand,
  gap: ReportedGap,
): void {
  const add = (message: Text, hint: Text) =>
    notes.add('check/script-incomplete:in-step', {}, step, [], { wording: { message, hint } });
  const realPrograms = commandPrograms(scenario.cluster).map(({ name }) => name);

  switch (gap.kind) {
    case 'missing':
      return add(
        msg`[gap-missing] \`${gap.name}\` is missing or not executable, so it did not run`,
        gap.offPath
          ? msg`[gap-off-path-hint] On ${gap.offPath.host}, it is installed but not on the PATH. A command that \`ssh\` or \`sudo\` starts does not get the PATH of a login. Write \`${gap.offPath.path}\`.`
          : msg`[gap-missing-hint] Check its name, and for a real tool, its \`command\` under \`programs\`. If your hosts lack it too, list it under \`absent-programs\`. Otherwise, \`write\` a script that stands in for it.`,
      );
    case 'refused':
      return add(
        msg`[gap-refused] ${gap.name} is not modelled, so the step did not do all that it says`,
        msg`[use-command-modelled] Use a command that is modelled, or expect \`not modelled\` in its output.`,
      );
    case 'simplified':
      return add(
        msg`[gap-simplified] ${gap.name} is not modelled, so a real host may give another result`,
        msg`[gap-simplified-hint] Change the command, or turn this note off in the cluster's \`without\` if the result does not matter.`,
      );
    case 'limit':
      return add(
        msg`[gap-limit] \`${gap.setting}\` is not enforced, so no process runs into this limit`,
        msg`[gap-limit-hint] Remove the limit, and inject the failure that it would cause as a fault.`,
      );
    case 'usage':
      return add(
        msg`[gap-usage] ${gap.tool} failed because it rejected its arguments, so it has tried nothing`,
        msg`[gap-usage-hint] Correct the command. To test the usage error itself, run the command on its own and expect its text.`,
      );
    case 'redirect': {
      const client = realPrograms.find((name) => gap.argv.includes(name));
      if (client === undefined) return;
      return add(
        msg`[gap-redirect] ${client} did not run, because a redirection failed on the simulated disk`,
        msg`[gap-redirect-hint] Pass a real file as an argument, or create a simulated one with \`write\`.`,
      );
    }
    case 'port':
      return add(
        msg`[gap-port] a simulated command cannot reach a real process at ${`${gap.host}:${gap.port}`}, so it is always refused`,
        msg`[gap-port-hint] Declare the port as the program's \`http\`, or use a real client from \`programs\`.`,
      );
    case 'unseen': {
      if (asksAboutKnownName(gap, text, scenario.cluster, realPrograms)) return;
      return add(
        msg`[gap-unseen] \`${gap.tool}\` does not see the real processes on ${gap.host}, nor their sockets`,
        msg`[gap-unseen-hint] Use a \`process\` check, or a real client from \`programs\`.`,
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

/** The simulation knows the answer if the command asks about one of its roles, programs or ports. */
function asksAboutKnownName(
  gap: Extract<ReportedGap, { kind: 'unseen' }>,
  commandText: string,
  cluster: ClusterModel,
  realPrograms: readonly string[],
): boolean {
  const roles = cluster.hosts.flatMap((plan) => plan.roles);
  const visibleNames = SOCKET_TOOLS.includes(gap.tool)
    ? roles.filter((role) => !realPrograms.includes(role))
    : [...roles, ...realPrograms];

  // `grep [N]ameNode` is the usual way to leave out grep itself.
  const words = (gap.wanted ?? commandText).replace(BRACKETED_LETTER, '$1').split(/[^\w-]+/);
  return [...visibleNames, ...gap.knownPorts].some((name) => words.includes(String(name)));
}
