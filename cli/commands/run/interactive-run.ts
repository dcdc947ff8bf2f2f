/** `run --break` and `run --pause`: runs a scenario file interactively. */

import { dirname, resolve } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { Breakpoints } from '../../../core/runner/modes/interactive-client.ts';
import type { PlannedRun } from '../../../core/runner/planned-run.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import { FileSteps } from '../../../features/interactive/shell/file-steps.ts';
import { formatStepFailure } from '../../../features/interactive/shell/format.ts';
import { LiveSession } from '../../../features/interactive/shell/live-session.ts';
import { writeScenario } from '../../../features/interactive/shell/save.ts';
import { TroubleHints } from '../../../features/interactive/shell/trouble-hints.ts';
import { MembersChannel } from '../../../features/live/control/live-members.ts';
import type { RunOutput, RunPool, RunRequest } from '../../../features/run/pool/run-pool.ts';
import type { LiveSettings } from '../../../features/services/live/open-members.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { styleForStream } from '../../../report/text/style.ts';
import { pluralize } from '../../../report/text/units.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { MEMBERS_HELP, TerminalMemberCommands } from '../../terminal/member-commands.ts';
import { openShellIO } from '../../terminal/terminal-io.ts';
import { troublesWithExercises } from '../troubles/log-lines.ts';

export type InteractiveFlags = Pick<RunFlags, 'break' | 'pause' | 'color'>;

export interface InteractiveRun {
  /** Set if the cluster has real members. */
  readonly live: LiveSettings | undefined;
  /** Runs the scenario and then restores the terminal. */
  run(request: RunRequest): Promise<RunOutput>;
  leave(): void;
}

const PAUSED_HELP =
  'The run is paused. :next runs the step, :continue runs the rest, :help lists all commands.';

/** @throws QuorateError shell/needs-terminal */
export function assertTerminal(flags: InteractiveFlags): void {
  if (process.stdin.isTTY && process.stdout.isTTY) return;
  throw new QuorateError('shell/needs-terminal', { flag: flagOf(flags) });
}

/** @throws QuorateError shell/one-scenario, shell/no-step */
export function openInteractiveRun(
  runs: readonly PlannedRun[],
  { registries, sources }: LoadedFiles,
  pool: RunPool,
  flags: InteractiveFlags,
): InteractiveRun {
  const [run, secondRun] = runs;
  if (!run || secondRun) {
    throw new QuorateError('shell/one-scenario', { flag: flagOf(flags), count: runs.length });
  }

  const { scenario } = run;
  const steps = new FileSteps(scenario, sources.get(scenario.file) ?? '');
  const style = styleForStream(flags.color, process.stdout);
  const stops = breakpointsOf(flags, steps);
  const greeting = flags.pause ? style.bold(scenario.name) : style.dim(PAUSED_HELP);

  const io = openShellIO(() => live);
  const channel = commandPrograms(scenario.cluster).length > 0 ? new MembersChannel() : undefined;
  const live: LiveSession = new LiveSession({
    members: channel && new TerminalMemberCommands(io, channel),
    mask: new SecretMask(scenario),
    io,
    style,
    scenario,
    registry: registries.get(scenario.cluster)!,
    stops,
    hints: scenario.exercise ? undefined : new TroubleHints(troublesWithExercises),
    pausing: flags.pause ?? false,
    greeting: () => (channel ? [greeting, style.dim(MEMBERS_HELP)] : [greeting]),
    describe: (place) => [
      ...steps.describe(place, style),
      ...(place.failure ? formatStepFailure(place.failure, style) : []),
    ],
    save: (path, overwrite, typed) => {
      requireSameDirectory(path, scenario.file);
      writeScenario(path, overwrite, steps.textWith(typed));
      return [style.dim(`${scenario.file} and ${pluralize(typed.length, 'step')} in ${path}`)];
    },
  });

  return {
    leave: () => live.leave(),
    live: channel && { channel: channel.name, ports: [] },
    run: (request) =>
      runSession(live, pool, request).finally(() => {
        channel?.close();
        io.close();
      }),
  };
}

function breakpointsOf(
  { break: stop, pause = false }: InteractiveFlags,
  steps: FileSteps,
): Breakpoints {
  return {
    ...(typeof stop === 'number' && { at: steps.stopAt(stop) }),
    failure: stop === 'failure',
    every: pause,
  };
}

function requireSameDirectory(path: string, scenarioFile: string): void {
  if (dirname(resolve(path)) === dirname(resolve(scenarioFile))) return;

  const sibling = scenarioFile.replace(/(\.ya?ml)?$/, '-2.yaml');
  const why = `the file has relative paths, so save it in the same directory, as \`${sibling}\``;
  throw new QuorateError('shell/usage', { word: 'save', why, usage: ':save lab.yaml' });
}

function runSession(live: LiveSession, pool: RunPool, request: RunRequest): Promise<RunOutput> {
  // The wall-clock limit does not apply to interactive runs.
  const { onStep: _, timeoutMs: __, onNotice, signal: callerSignal, ...options } = request;
  // The user follows the steps, but would wonder why the run goes on after the last one.
  const onWatch: typeof onNotice = (notice) => notice.kind === 'watches' && onNotice?.(notice);

  return live.run((client, sessionSignal) => {
    const signal = callerSignal ? AbortSignal.any([sessionSignal, callerSignal]) : sessionSignal;
    return pool.run({ ...options, onNotice: onWatch, client, signal });
  });
}

function flagOf({ break: stop }: InteractiveFlags): string {
  return stop === undefined ? '`--pause`' : '`--break`';
}
