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
import type { Style } from '../../../report/text/style.ts';
import { humanDuration } from '../../../report/text/units.ts';
import { findExerciseFile } from '../../exercises/find-exercises.ts';
import type { LoadedExercise } from '../../exercises/open-exercise.ts';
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

  const session = new PracticeSession(opened.exercises[0], flags, page.style);
  try {
    const isSolved = await session.run();
    return isSolved ? 0 : 1;
  } finally {
    await session.close();
  }
}

/** A student's shell, with the tutor that grades what is typed in it. */
class PracticeSession {
  /** One thread runs the student's cluster, and the other grades in the background. */
  private readonly pool = new RunPool(2);
  private readonly isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  private readonly seed: number;
  private readonly tutor: Tutor;
  private readonly io: ShellIO;
  private readonly limit: CpuLimit;
  private readonly monitor: SolutionMonitor;
  private readonly live: LiveSession;
  private startedAt = performance.now();
  private isExplained = false;

  constructor(
    private readonly exercise: LoadedExercise,
    flags: PractiseFlags,
    private readonly style: Style,
  ) {
    const { LC_ALL, LC_MESSAGES, LANG } = process.env;
    const language = flags.lang ?? languageForLocale(LC_ALL || LC_MESSAGES || LANG);
    const seed = flags.seed ?? exercise.scenario.seed;
    const run = createPoolRunner(this.pool, exercise.scenario, seed);

    this.seed = seed;
    this.tutor = new Tutor({ ...exercise, seed, language, style, run });
    this.io = this.isTerminal
      ? new TerminalIO(() => this.live)
      : pipedSubmissionIO(seed, exercise.registry);
    this.limit = new CpuLimit(this.isTerminal ? Number.POSITIVE_INFINITY : GRADING_CPU_LIMIT_MS);
    this.monitor = new SolutionMonitor(this.tutor, () => this.announceSolution());
    this.live = this.createShell();
  }

  /** Runs until the student leaves. Returns whether the exercise is solved. */
  async run(): Promise<boolean> {
    const { tutor, io, limit, style } = this;
    const { texts } = tutor;

    const runLive = createPoolRunner(this.pool, this.exercise.scenario, this.seed, {
      onStep: (step) => tutor.onStep(step),
    });
    const { result } = await this.live.run((client, signal) =>
      runLive(client, AbortSignal.any([signal, limit.signal])),
    );
    this.monitor.stop();

    const isEndless = limit.signal.aborted;
    // Skip grading if the run failed, since the grading run would hit the same invariant or limit.
    const problem = result.interrupted ? undefined : result.failure?.message;
    if (problem !== undefined || isEndless) {
      io.print('', style.red(problem ?? texts.commandNeverEnds), style.bold(texts.notSolved));
      return false;
    }

    return this.grade();
  }

  async close(): Promise<void> {
    this.limit.stop();
    this.io.close();
    if (!this.isTerminal) process.stdin.destroy();
    await this.pool.close();
  }

  private createShell(): LiveSession {
    const { exercise, tutor, io, style } = this;

    return new LiveSession({
      mask: new SecretMask(exercise.scenario),
      ...exercise,
      io,
      style,
      stops: exerciseBreakpoints(exercise.scenario),
      exercise: tutor,
      greeting: () => {
        this.startedAt = performance.now();
        return ['', ...tutor.task(), style.dim(tutor.texts.instructions)];
      },
      save: (path, overwrite) => {
        writeScenario(path, overwrite, tutor.answer(this.live.plainSteps));
        return [style.dim(tutor.texts.saved(path, this.live.steps.length))];
      },
      ...(io.isTerminal && { onSteps: (steps) => this.monitor.follow(steps) }),
    });
  }

  private async grade(): Promise<boolean> {
    const { tutor, live, io, style } = this;
    const { solved } = await tutor.verdict(live.plainSteps);
    const goals = await tutor.check(live.plainSteps);

    if (solved) io.print(...this.explainOnce());
    io.print('', ...goals, solved ? this.solvedLine() : style.bold(tutor.texts.notSolved));
    return solved;
  }

  private announceSolution(): void {
    const howToSubmit = this.style.dim(this.tutor.texts.howToSubmit);
    this.io.printAbovePrompt(...this.explainOnce(), '', this.solvedLine(), howToSubmit);
  }

  private solvedLine(): string {
    const { tutor, live, style } = this;
    const took = humanDuration(performance.now() - this.startedAt);
    const text = tutor.texts.solved(took, live.steps.length, tutor.hintsUsed);
    return `${style.green('✓')} ${style.bold(text)}`;
  }

  private explainOnce() {
    if (this.isExplained) return [];
    this.isExplained = true;

    const { scenario, loaded } = this.exercise;
    const { values = {} } = this.live.context().place;
    const source = { ...createStepLineContext(scenario, loaded), values };
    return this.tutor.explain(collectSolutions(scenario, this.live.plainSteps, source));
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
    if (!this.isBusy) void this.gradePending();
  }

  stop(): void {
    this.isStopped = true;
  }

  /** Grades one list of steps at a time. If newer steps arrive meanwhile, drops the verdict and grades the newest. */
  private async gradePending(): Promise<void> {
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
