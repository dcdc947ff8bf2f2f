/** Implements `quorate practise`: the user repairs a cluster that does not work. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import {
  CpuLimit,
  GRADING_CPU_LIMIT_MS,
} from '../../../features/interactive/exercise/cpu-limit.ts';
import { exerciseBreakpoints } from '../../../features/interactive/exercise/rules.ts';
import { collectSolutions } from '../../../features/interactive/exercise/solutions.ts';
import { type Language, languageForLocale } from '../../../features/interactive/exercise/texts.ts';
import { Tutor } from '../../../features/interactive/exercise/tutor.ts';
import { createStepLineContext } from '../../../features/interactive/lesson/lines.ts';
import { LiveSession } from '../../../features/interactive/shell/live-session.ts';
import type { TypedStepData } from '../../../features/interactive/shell/plain-step.ts';
import { writeScenario } from '../../../features/interactive/shell/save.ts';
import type { ShellIO } from '../../../features/interactive/shell/shell-io.ts';
import { RunPool } from '../../../features/run/pool/run-pool.ts';
import { USAGE_EXIT } from '../../../report/exit-code.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { findExerciseFile } from '../../exercises/find-exercises.ts';
import { createPoolRunner, openExercises } from '../../exercises/open-exercise.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { TerminalIO } from '../../terminal/terminal-io.ts';
import type { SharedFlags } from '../command.ts';
import { pipedSubmissionIO } from './piped-answer.ts';

export interface PractiseFlags extends SharedFlags {
  readonly lang?: Language;
  readonly seed?: number;
}

const COURSE_HINT = 'It is a course. Name one of its exercises, or open it with `quorate ui`.';

/** Returns 0 if the exercise was solved, otherwise 1. @throws QuorateError */
export async function practiseCommand(name: string, flags: PractiseFlags): Promise<number> {
  const page = new CommandOutput(flags.color);
  const opened = await openExercises(findExerciseFile(name), page);
  if (!opened) return USAGE_EXIT;
  if (opened.course) throw new QuorateError('exercise/none', { file: name }, COURSE_HINT);

  const [exercise] = opened.exercises;
  const { scenario } = exercise;
  const { style } = page;
  const { LC_ALL, LC_MESSAGES, LANG } = process.env;
  const language = flags.lang ?? languageForLocale(LC_ALL || LC_MESSAGES || LANG);
  const seed = flags.seed ?? scenario.seed;

  // One thread runs the student's cluster, and the other grades in the background.
  const pool = new RunPool(2);
  const run = createPoolRunner(pool, scenario, seed);
  const tutor = new Tutor({ ...exercise, seed, language, style, run });
  const { texts } = tutor;
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  const io: ShellIO = isTerminal
    ? new TerminalIO(() => live)
    : pipedSubmissionIO(seed, exercise.registry);
  const limit = new CpuLimit(isTerminal ? Number.POSITIVE_INFINITY : GRADING_CPU_LIMIT_MS);

  let startedAt = performance.now();
  const solved = () => {
    const took = humanDuration(performance.now() - startedAt);
    const text = texts.solved(took, live.steps.length, tutor.hintsUsed);
    return `${style.green('✓')} ${style.bold(text)}`;
  };

  let isExplained = false;
  const explanation = () => {
    if (isExplained) return [];
    isExplained = true;
    const { values = {} } = live.context().place;
    const source = { ...createStepLineContext(scenario, exercise.loaded), values };
    return tutor.explain(collectSolutions(scenario, live.plainSteps, source));
  };

  const monitor = new SolutionMonitor(tutor, () =>
    io.printAbovePrompt(...explanation(), '', solved(), style.dim(texts.howToSubmit)),
  );
  const live: LiveSession = new LiveSession({
    mask: new SecretMask(scenario),
    ...exercise,
    io,
    style,
    stops: exerciseBreakpoints(scenario),
    exercise: tutor,
    greeting: () => {
      startedAt = performance.now();
      return ['', ...tutor.task(), style.dim(texts.instructions)];
    },
    save: (path, over) => {
      writeScenario(path, over, tutor.answer(live.plainSteps));
      return [style.dim(texts.saved(path, live.steps.length))];
    },
    ...(io.isTerminal && { onSteps: (steps) => monitor.follow(steps) }),
  });

  try {
    const runLive = createPoolRunner(pool, scenario, seed, {
      onStep: (step) => tutor.onStep(step),
    });
    const { result } = await live.run((client, signal) =>
      runLive(client, AbortSignal.any([signal, limit.signal])),
    );
    monitor.stop();

    const isEndless = limit.signal.aborted;
    // Skip grading if the run failed, since the grading run would hit the same invariant or limit.
    const problem = result.interrupted ? undefined : result.failure?.message;
    if (problem !== undefined || isEndless) {
      io.print('', style.red(problem ?? texts.commandNeverEnds), style.bold(texts.notSolved));
      return 1;
    }

    const isSolved = (await tutor.verdict(live.plainSteps)).solved;
    const goals = await tutor.check(live.plainSteps);
    if (isSolved) io.print(...explanation());
    io.print('', ...goals, isSolved ? solved() : style.bold(texts.notSolved));
    return isSolved ? 0 : 1;
  } finally {
    limit.stop();
    io.close();
    if (!isTerminal) process.stdin.destroy();
    await pool.close();
  }
}

/** Grades the student's steps in the background, and calls `onSolved` once they solve the exercise. */
class SolutionMonitor {
  private pending: readonly TypedStepData[] | undefined;
  private isBusy = false;
  private isStopped = false;
  private wasSolved = false;

  constructor(
    private readonly tutor: Tutor,
    private readonly onSolved: () => void,
  ) {}

  follow(steps: readonly TypedStepData[]): void {
    this.pending = steps;
    if (!this.isBusy) void this.work();
  }

  stop(): void {
    this.isStopped = true;
  }

  /** Grades one list of steps at a time. If newer steps arrive meanwhile, drops the verdict and grades the newest. */
  private async work(): Promise<void> {
    this.isBusy = true;
    for (let steps = this.pending; steps && !this.isStopped; steps = this.pending) {
      this.pending = undefined;
      const { solved } = await this.tutor.verdict(steps);
      if (this.pending || this.isStopped) continue;
      if (solved && !this.wasSolved) this.onSolved();
      this.wasSolved = solved;
    }
    this.isBusy = false;
  }
}
