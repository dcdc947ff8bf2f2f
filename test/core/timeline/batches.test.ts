/** `batch` beside `each`. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const hosts = ['a', 'b', 'c', 'd', 'e'];
const steps = [{ host: 'h', run: 'if [ $(hostname) = a ]; then sleep 20; else sleep 10; fi' }];

test.each([
  ['a list', hosts],
  ['a selector that only the run resolves', 'each sshd'],
])('the next batch of %s starts when the slowest round has finished', async (_, h) => {
  const timeline = [{ wait: '100ms' }, { each: { h }, batch: 2, steps }];
  const run = (await play({ cluster: { hosts }, start: 'bare', timeline })).expectPassed();
  const starts = run.steps
    .flatMap(({ commands }) => commands)
    .map(({ host, startMs }) => [host, Math.round(startMs / 1_000)]);
  expect(Object.fromEntries(starts)).toEqual({ a: 0, b: 0, c: 20, d: 20, e: 30 });
});

test.each([
  [{ batch: 2, steps: [{ wait: '1s' }] }, /`batch` has no effect without `each`/],
  [{ each: { h: 'all' }, batch: 0, steps }, /at least 1/],
  [
    { each: { h: 'all' }, batch: 2, steps: [{ host: 'a', terminal: 'one', run: 'true' }] },
    /terminal `one`/,
  ],
])('the batch settings %j are rejected', async (step, message) => {
  await expect(play({ cluster: { hosts }, timeline: [step] })).rejects.toThrow(message);
});
