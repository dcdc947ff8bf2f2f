/** Reads and judges one answer. Whatever is wrong with it becomes its note. */

import { lstatSync, readFileSync } from 'node:fs';
import { fileReason } from '../../../errors/file-reason.ts';
import { SIZE_LIMITS } from '../../../errors/limits.ts';
import { QuorateError } from '../../../errors/quorate-error.ts';
import type { RunPool } from '../../../pool/run-pool.ts';
import { styleFor } from '../../../report/style.ts';
import type { GradedAnswer } from '../../../report/web/embedded.ts';
import { decodeText } from '../../../scenario/load/decode.ts';
import { exerciseName, readAnswer, refuseAnswer } from '../../exercise/answer.ts';
import {
  judge,
  mistakeOf,
  type OpenExercise,
  type Verdict,
  verdictOf,
} from '../../exercise/judge.ts';
import { runIn } from '../../exercise/open-exercise.ts';
import { stopsOf } from '../../exercise/rules.ts';
import { goalNames } from '../../exercise/tutor.ts';
import { Desk, type Typed } from '../../shell/desk.ts';
import type { RunWith } from '../../shell/live-options.ts';
import { LiveSession } from '../../shell/live-session.ts';
import type { PlainStep } from '../../shell/plain-step.ts';

interface Grading extends OpenExercise {
  readonly pool: RunPool;
  /** For all runs of one answer together. */
  readonly timeoutMs: number;
}

export async function gradeAnswer(
  name: string,
  path: string,
  grading: Grading,
): Promise<GradedAnswer> {
  const { scenario, pool, timeoutMs } = grading;
  const endMs = performance.now() + timeoutMs;
  let { seed } = scenario;
  let steps: readonly PlainStep[] = [];
  const notes: string[] = [];
  const run: RunWith = async (visitor, signal) => {
    const left = Math.max(1, endMs - performance.now());
    const end = await runIn(pool, scenario, seed, { timeoutMs: left })(visitor, signal);
    if (end.result.failure?.kind === 'executor/timed-out') refuseAnswer('it does not end in time');
    return end;
  };
  let verdict: Verdict;
  try {
    const text = textOf(path);
    const answer = readAnswer(text);
    if (answer && answer.exercise !== exerciseName(scenario.file)) {
      notes.push(`it was saved for ${answer.exercise}`);
    }
    seed = answer?.seed ?? seed;
    steps = answer?.steps ?? (await stepsOfLines(text, grading, run));
    verdict = await judge(grading, steps, run);
  } catch (error) {
    steps = [];
    verdict = verdictOf(scenario, [], mistakeOf(error));
  }
  const { solved, hold, points, problem } = verdict;
  const broken = goalNames(scenario, 'en')
    .filter((_, at) => scenario.eventually[at]!.points === 0 && !hold[at])
    .map((goal) => `not kept: ${goal}`);
  const note = [...notes, ...(problem === undefined ? broken : [problem])].join('; ');
  return { name, solved, points, note, seed, steps };
}

/** @throws QuorateError exercise/bad-answer */
function textOf(path: string): string {
  let bytes: Uint8Array | undefined;
  try {
    const status = lstatSync(path);
    if (status.isFile() && status.size <= SIZE_LIMITS.answerBytes.most) bytes = readFileSync(path);
  } catch (error) {
    refuseAnswer(fileReason(error));
  }
  if (!bytes)
    refuseAnswer(`it is not a plain file of at most ${SIZE_LIMITS.answerBytes.most} bytes`);
  const decoded = decodeText('', bytes);
  if ('why' in decoded) refuseAnswer(decoded.why);
  if (decoded.text.includes('\0')) refuseAnswer('it is not text');
  return decoded.text;
}

/** Types the lines as `quorate practise` does from a pipe. Nothing is printed or saved. */
async function stepsOfLines(text: string, exercise: OpenExercise, run: RunWith) {
  const silent = () => [];
  const desk = new ListDesk(text.split(/\r\n?|\n/));
  const live = new LiveSession({
    ...{ ...exercise, desk, style: styleFor(false), stops: stopsOf(exercise.scenario) },
    ...{ greeting: silent, describe: silent, save: silent },
    exercise: { task: silent, hint: silent, check: async () => [] },
  });
  await live.play(run);
  if (live.refusal !== undefined) refuseAnswer(`line ${desk.history.length}: ${live.refusal}`);
  return live.plainSteps;
}

class ListDesk extends Desk {
  readonly isTerminal = false;
  readonly history: string[] = [];

  constructor(private readonly list: readonly string[]) {
    super();
  }

  async read(): Promise<Typed> {
    const line = this.list[this.history.length];
    if (line === undefined) return { key: '^D' };
    this.history.push(line);
    return { line };
  }

  async edit(_name: string, _text: string, editor: string): Promise<never> {
    throw new QuorateError('shell/needs-terminal', { flag: `\`${editor}\`` });
  }

  close(): void {}
  clear(): void {}
  protected write(): void {}
}
