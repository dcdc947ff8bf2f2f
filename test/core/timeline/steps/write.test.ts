/** `write` on several hosts. */

import { expect, test } from 'vitest';
import { EVENT_KIND } from '../../../../core/simulator/host/kinds.ts';
import { scenarioOf } from '../../../support/scenario-text.ts';
import { play } from '../../../support/ways.ts';

test.each([
  [true, 1],
  [false, 2],
])('with `at once: %s`, two hosts write the file at %i distinct times', async (atOnce, count) => {
  const step = `  - { write: /etc/motd, host: all, content: hi, at once: ${atOnce} }\n`;
  const { result, trace } = await play(await scenarioOf(step), 1, undefined, true);
  expect(result.failure).toBeUndefined();
  const times = trace.filter(({ kind }) => kind === EVENT_KIND.edited).map(({ time }) => time);
  expect(times).toHaveLength(2);
  expect(new Set(times).size).toBe(count);
});
