/** Reads and writes answer files, which hold the steps that a student took in an exercise. */

import { msg, type Text } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import {
  type PlainMap,
  type PlainYaml,
  parsePlainYaml,
  type TypedStepData,
} from '../shell/plain-step.ts';
import { formatStep } from '../shell/step-text.ts';

const VERSION_KEY = 'quorate-answer';
const VERSION = '1';

export interface Answer {
  /** The exercise's file name, without folder and extension. */
  readonly exercise: string;
  /** The run's seed. It is saved because commands may contain process ids and ports, which depend on it. */
  readonly seed: number;
  readonly steps: readonly TypedStepData[];
}

export function exerciseName(file: string): string {
  return file.replace(/^.*[/\\]|\.ya?ml$/gi, '');
}

export function formatAnswer({ exercise, seed, steps }: Answer): string {
  const lines = steps.map(({ exit: _, ...step }) => formatStep(step));
  const head = `${VERSION_KEY}: ${VERSION}\nexercise: ${JSON.stringify(exercise)}\nseed: ${seed}\n`;
  return `${head}steps:${lines.length === 0 ? ' []' : ''}\n${lines.join('')}`;
}

/** Returns undefined if the text is not an answer file. @throws QuorateError exercise/bad-answer, InputError */
export function readAnswer(text: string): Answer | undefined {
  if (!new RegExp(`^${VERSION_KEY}:`, 'm').test(text)) return undefined;

  const parsed = parsePlainYaml(text);
  const fields: PlainMap = isMap(parsed) ? parsed : {};
  const { [VERSION_KEY]: version, exercise = '', seed, steps } = fields;
  if (version !== VERSION)
    throwBadAnswer(
      msg`[version-not-newer] its version is not ${VERSION}; a newer Quorate may read it`,
    );

  if (typeof seed !== 'string' || !/^\d{1,15}$/.test(seed))
    throwBadAnswer(msg`[no-seed] it has no \`seed\``);
  if (!Array.isArray(steps) || !steps.every(isMap))
    throwBadAnswer(msg`[no-list-steps] it has no list of \`steps\``);
  return { exercise: String(exercise), seed: Number(seed), steps };
}

const isMap = (value: PlainYaml): value is PlainMap =>
  typeof value === 'object' && !Array.isArray(value);

export function throwBadAnswer(why: Text): never {
  throw new QuorateError('exercise/bad-answer', { why });
}
