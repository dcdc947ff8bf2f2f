/** An option of a fault that another option overrules. */

import { expect, test } from 'vitest';
import { runSteps } from '../lamp.ts';

test.each([
  ['power-off, host: m2, torn: true, synced: true', 'torn', false],
  ['partition, between: [m1, m2], from: m2, to: m1', 'from', true],
  ['delay, by: 1s, between: [m1, m2], to: m1', 'to', true],
  ['disk, host: m1, is: slow, free: 1MB', 'free', false],
  ['disk, host: m1, is: hung, factor: 5', 'factor', false],
])('`%s` gets a note about `%s`, which fails a strict run: %s', async (fault, option, isStrict) => {
  const { result, warnings } = await runSteps([`{ fault: ${fault} }`]);
  const { vacuous } = result;
  expect(warnings).toEqual([]);
  const notes = vacuous.filter(({ code }) => code === 'check/misplaced-option');
  expect(notes.map(({ why }) => why)).toEqual([
    expect.stringContaining(`\`${option}\` has no effect`),
  ]);
  expect(notes[0]!.effect === 'doubts').toBe(isStrict);
});
