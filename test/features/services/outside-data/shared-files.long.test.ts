/** A restart proves nothing about data in the working directory, which all hosts share, and which no step can wipe. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { IDLE, TWO } from '../support.ts';

/** The notes of a run in which a member runs `start`, then `between` happens, and it starts again. */
async function notesOf(start: string, between: object[] = [], cwd = tempProject().root) {
  const Member = { ...IDLE, command: `${start}; echo is up; exec sleep 1000`, cwd };
  const cluster = { plugins: [], programs: { Member }, hosts: TWO };
  const timeline = [
    { fault: 'stop', process: 'Member', host: 's1' },
    ...between,
    { heal: 'everything' },
    { expect: { count: 'up Member', is: 2 }, within: '1m', for: '100ms' },
  ];
  const { result } = await play({ cluster, timeline }, { allowCommands: true });
  expect(result.failure).toBeUndefined();
  return result.vacuous.map(({ code }) => code).join() || 'no note';
}

test.each([
  ['check/data-outside-disk', 'cat dump || { echo a > dump; sleep 0.1; }'],
  ['check/data-outside-disk', 'mkdir -p .db; cat .db/dump; echo a > new$$; mv new$$ .db/dump'],
  ['check/data-outside-disk', 'test -e initialized || touch initialized'],
  ['no note', 'true > quiet.log'],
  ['no note', 'echo a >> trace.txt'],
  ['no note', 'cd ${{ data }}; cat dump || echo a > dump'],
])('%s for a member that runs `%s`', async (expected, start) => {
  expect(await notesOf(start)).toBe(expected);
});

test('later runs are doubted too, until the file is gone', async () => {
  const { root } = tempProject();
  await notesOf('cat dump || { echo a > dump; sleep 0.1; }', [], root);
  expect(await notesOf('cat dump', [], root)).toBe('check/data-outside-disk');

  rmSync(join(root, 'dump'));
  expect(await notesOf('cat dump', [], root)).toBe('no note');
});

test('a simulated `rm -f` that finds nothing has not wiped the member', async () => {
  const wipe = (run: string) => notesOf('true', [{ host: 's1', run }]);

  expect(await wipe('rm -rf /var/lib/member/*')).toBe('check/script-incomplete');
  expect(await wipe('touch /tmp/a; rm -f /tmp/a')).toBe('no note');
});
