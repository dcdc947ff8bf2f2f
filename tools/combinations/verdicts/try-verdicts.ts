/** Labels scenarios by their construction, and runs them as a user without any settings would. */

import { writeFileSync } from 'node:fs';
import type { YamlMap } from '../draw/model.ts';
import { type Play, writeInto } from '../try-combination.ts';
import { drawMutant } from './mutants.ts';
import { drawTrueClaim } from './true-claims.ts';

/** A `mutant` must not pass. Its `original`, and a `true` claim of the other generators, must. */
export const LABELS = ['mutant', 'original', 'true'] as const;
export type Label = (typeof LABELS)[number];

/** `invalid` is rejected input. A `crash` is an internal error, and is wrong for every label. */
export const ENDINGS = ['pass', 'fail', 'unknown', 'invalid', 'crash'] as const;
export type Ending = (typeof ENDINGS)[number];

export interface Labelled {
  readonly name: string;
  readonly label: Label;
  /** The mutation of a mutant, or else the label. */
  readonly kind: string;
  readonly scenario: YamlMap;
}

export interface Tried {
  readonly path: string;
  readonly ending: Ending;
  /** Why it has not passed. */
  readonly reason?: string;
}

export function drawLabelled(seed: number, index: number): Labelled[] {
  const { mutation, mutant, original } = drawMutant(seed, index);
  const labelled = (label: Label, kind: string, scenario: YamlMap): Labelled => ({
    name: `v${seed}-${String(index).padStart(3, '0')}.${kind}`,
    label,
    kind,
    scenario,
  });
  return [
    labelled('mutant', mutation, mutant),
    labelled('original', 'original', original),
    labelled('true', 'true', drawTrueClaim(seed, index)),
  ];
}

/**
 * The file stays in `folder`, with its report beside it. `play` gives the verdict of `quorate run`, by the law
 * `agreed`, and saves the start of a process, which costs more than most of these runs.
 */
export async function runByDefault(
  { name, scenario }: Labelled,
  folder: string,
  play: Play,
): Promise<Tried> {
  const path = writeInto(folder, `${name}.yaml`, scenario);
  try {
    const run = await play(path, { config: false });
    writeFileSync(`${path}.txt`, run.report());
    if (!run.failure) return { path, ending: 'pass' };

    const { exit, by, message } = run.failure;
    const ending = exit === 1 ? run.verdict : exit === 2 ? 'invalid' : 'crash';
    return { path, ending, reason: `${by}: ${message}` };
  } catch (error) {
    const reason = String(error);
    writeFileSync(`${path}.txt`, reason);
    const isInvalid = error instanceof Error && error.name === 'WrongScenario';
    return { path, ending: isInvalid ? 'invalid' : 'crash', reason };
  }
}

export function isRight(label: Label, ending: Ending): boolean {
  return ending !== 'crash' && (ending === 'pass') === (label !== 'mutant');
}
