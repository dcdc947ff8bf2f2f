/** `run`: runs a command in a host's terminal. With `within`, retries the command until its result matches. */

import { msg } from '../../base/errors/message.ts';
import { mapValues } from '../../base/util/records.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { CommandResult } from '../../result/step.ts';
import { commandResult, type TypedCommand, visibleOutput } from '../actions/commands.ts';
import { compareResult } from '../assertions/compare-result.ts';
import { observeGaps } from '../assertions/gaps.ts';
import { selectHosts } from '../assertions/skipped-members.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepOutcome } from '../outcome.ts';
import { untilSettled } from './hanging.ts';
import { bindResults, type FinishedHost } from './host-results.ts';
import { repeatableCommand } from './repeatable.ts';
import { Retries } from './retries.ts';
import type { RunningStep } from './step-context.ts';
import { heldAt, windowOf } from './within.ts';

interface HostRun {
  readonly host: string;
  readonly retries: Retries;
  readonly attempts: TypedCommand[];
  finished?: FinishedHost;
}

export async function runCommandStep(running: RunningStep<'run'>): Promise<StepOutcome> {
  const { context, step } = running;
  const window = windowOf(running);
  const runs: HostRun[] = selectHosts(running).map((host) => ({
    host,
    attempts: [],
    retries: new Retries(context.timeline, window, step.within?.every ?? 0),
  }));

  // Filled in now, since the step's own captures may bind the same names.
  const line = fillCommand(running);
  const results: CommandResult[] = [];
  const beganUs = context.timeline.now;
  const daemonsBefore = runningDaemons(context);
  try {
    if (step.atOnce) await Promise.all(runs.map((run) => runInTurn(running, [run], results)));
    else await runInTurn(running, runs, results);
  } catch (error) {
    if (error instanceof StepFailure) error.commands = results;
    throw error;
  }

  if (!daemonsBefore.isSubsetOf(runningDaemons(context)))
    context.faultState.disruptiveCommands.push({ beganUs, endedUs: context.timeline.now });

  const lastRun = runs.find(({ host }) => host === results.at(-1)?.host);
  if (lastRun)
    bindResults(
      running,
      runs.map(({ finished }) => finished!),
      lastRun.finished!,
    );

  const endedAt = Math.max(...results.map(({ endMs }) => Math.round(endMs * 1_000)));
  const passedCommands = runs.map(({ finished }) => finished!.command);
  const mismatchedUs = runs.map(({ retries }) => retries.lastMismatchUs).findLast(Boolean);
  const repeatable = repeatableCommand(running, line, passedCommands, mismatchedUs);
  return { commands: results, ...(repeatable && { repeatable }), ...heldAt(running, endedAt) };
}

function runningDaemons({ scenario, view }: RunningStep<'run'>['context']): Set<string> {
  const daemons = scenario.cluster.hosts.flatMap(({ name, roles }) =>
    roles.flatMap((role) => view.running(role, name)),
  );
  return new Set(
    daemons.filter(({ stopped }) => !stopped).map(({ host, pid }) => `${host} ${pid}`),
  );
}

/** Finishes one host after another. With an earliest time the hosts take turns, since each must be observed. */
async function runInTurn(
  running: RunningStep<'run'>,
  runs: readonly HostRun[],
  results: CommandResult[],
): Promise<void> {
  const { timeline } = running.context;
  const takesTurns = Boolean(running.step.within?.min);
  const pending = [...runs];
  while (pending.length > 0) {
    if (takesTurns) pending.sort((a, b) => a.retries.dueAt - b.retries.dueAt);
    const run = pending[0]!;
    if (run.retries.count > 0) await timeline.sleepUntil(run.retries.dueAt);
    const isHostDone = await attempt(running, run, pending.length, results);
    if (isHostDone) pending.shift();
  }
}

/** Types the command once, and returns whether the host is done. @throws StepFailure */
async function attempt(
  running: RunningStep<'run'>,
  run: HostRun,
  hostsLeft: number,
  results: CommandResult[],
): Promise<boolean> {
  const { context, step, scope } = running;
  const { host, retries } = run;
  const { text, options } = fillCommand(running);
  const command = context.commands.typeFor(scope, host, text, options);
  run.attempts.push(command);

  const retryCount = retries.count;
  try {
    await untilSettled(running, command, retries.window);
    if (command.exit === undefined) throw inputWaitFailure(command);
    const mismatch = compareResult(command, step.result, {
      text: scope.names.text,
      bindCaptures(captures) {
        scope.names.bindCaptures(captures);
        run.finished = { command, captures };
      },
    });
    if (!retries.isDone(command, mismatch, hostsLeft)) return false;
  } catch (error) {
    results.push(commandResult(command, retryCount));
    throw error;
  }

  results.push(commandResult(command, retryCount));
  for (const typed of run.attempts) observeGaps(running, typed, step.result);
  return true;
}

/** Returns the command line of a step and its options, with their placeholders filled in. */
export function fillCommand({ context, step, scope }: RunningStep<'run'>) {
  const fill = (text: string) => expandPlaceholders(text, scope.names.text);
  // Keep an exercise's scripted commands out of the shell history, which would reveal how the cluster was broken.
  const isSecret = context.scenario.exercise !== undefined && !scope.byHand && !scope.setup;
  const env = mapValues(isSecret ? { ...step.env, HISTSIZE: '0' } : step.env, fill);
  const stdin = step.stdin && fill(step.stdin);
  // A step that Quorate has generated is in no file, so its source span is empty.
  const isGenerated = step.at.length === 0;
  const isInBuiltInStage = isGenerated && scope.setup;
  const options = { stdin, env, dir: step.dir, isGenerated, isInBuiltInStage };
  return { text: fill(step.text).trimEnd(), options };
}

/** Builds the failure for a program that waits for input in the default terminal, where no step can type. */
function inputWaitFailure(command: TypedCommand): StepFailure {
  const message = msg`[waits-keyboard-nobody] \`${command.waits?.program}\` is waiting for input, but the step provides none`;
  return new StepFailure(message, {
    kind: 'terminal',
    actual: visibleOutput(command).trimEnd(),
    about: command.ended,
    hint:
      command.waits?.program === 'bash'
        ? msg`[shell-needs-lines] Put the commands for a shell that \`su\` or \`sudo\` opens into the same step. Otherwise provide \`stdin:\`, or use a \`terminal:\` and \`type:\`.`
        : msg`[give-stdin-open] Provide \`stdin:\`, or run it in a \`terminal:\` and use \`type:\` to send text, or \`^C\` to interrupt it.`,
  });
}
