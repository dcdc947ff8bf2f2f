/** What `node/exclusive` can tell from the output of two processes. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { project, scenarioOf } from '../node/support.ts';

/** m1 and m2 take turns to print these words, one on each line. Returns what fails the run. */
async function failureOf(turns: readonly string[]) {
  const app = `console.log('standby');
${JSON.stringify(turns)}.forEach((words, turn) => {
  if (require('os').hostname() === 'm' + (1 + (turn % 2)))
    setTimeout(() => console.log(words.replaceAll(' ', '\\n')), 1000 * (turn + 1));
});
setInterval(() => {}, 1000);`;
  const program = {
    script: join(project({ 'app.js': app }), 'app.js'),
    states: { leader: 'elected', standby: 'standby' },
    exclusive: { leader: 'acts' },
  };
  const timeline = [{ expect: { count: 'App', is: 2 }, for: '5s' }];
  const { result } = await play(scenarioOf(program, timeline, ['m1', 'm2']), { strict: true });
  return result.failure?.by;
}

test.each([
  [['elected acts elected acts']],
  [['elected acts standby', 'elected acts', 'elected elected acts']],
])('%j passes', async (turns) => {
  expect(await failureOf(turns)).toBeUndefined();
});

test('a leader that acts after its successor breaks the invariant', async () => {
  expect(await failureOf(['elected acts', 'elected acts', 'acts'])).toBe('node/exclusive');
});

test.each([
  [['elected acts', 'elected acts', 'elected acts'], 'check/deposed-leader'],
  [['elected', 'elected'], 'check/nothing-to-check'],
])('%j is unknown, by %s', async (turns, code) => {
  expect(await failureOf(turns)).toBe(code);
});
