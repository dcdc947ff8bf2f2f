/** The candidates of Tab completion, and its scripts. `shells.long.test.ts` tries them in real shells. */

import { describe, expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';

/** What comes back for the words after `quorate`, the last being typed. */
async function offered(...words: string[]): Promise<string[]> {
  const { stdout } = await quorate(['complete', 'zsh', '--', ...words]);
  return stdout
    .trimEnd()
    .split('\n')
    .map((line) => line.split('\t')[0]!);
}

const TAGGED = 'test/fixtures/tagged';
const PASSES = 'test/fixtures/scenarios/passes.yaml';
const MATRIX = 'test/fixtures/expand/matrix.yaml';

describe('candidates', () => {
  const cases: [string[], string[]][] = [
    [['va'], ['validate']],
    [
      ['run', '--s'],
      ['--seed', '--seeds', '--shard', '--software', '--strict', '--slack'],
    ],
    [['run', '--seed', '3', '--see'], ['--seeds']],
    [
      ['run', '--executor', ''],
      ['threads', 'inline', 'real'],
    ],
    [['run', '--executor=in'], ['--executor=inline']],
    [['run', '--reporter', 'p'], ['pretty']],
    [['run', '--bail', 'test/fixtures/tag'], ['test/fixtures/tagged/']],
    [['run', `${TAGGED}/s`], [`${TAGGED}/slow.yaml`]],
    [
      ['run', TAGGED, '-t', ''],
      ['disks and nets', 'nets', 'slow disks'],
    ],
    [['run', TAGGED, '--name=n'], ['--name=nets']],
    [
      ['run', TAGGED, '--tag', ''],
      ['disks', 'nets', 'slow'],
    ],
    [['run', TAGGED, '--tag', 'nets', '--tag', '!s'], ['!slow']],
    [
      ['run', `${PASSES}:1`],
      [`${PASSES}:10`, `${PASSES}:11`, `${PASSES}:12`, `${PASSES}:13`],
    ],
    [['plugins', PASSES, 'zoo'], ['zookeeper']],
    [
      ['completion', ''],
      ['bash', 'zsh', 'fish'],
    ],
    [['nobody', ''], ['']],
    [['run', '--seed', ''], ['']],
  ];
  test.each(cases)('%j: %j', async (words, expected) => {
    expect(await offered(...words)).toEqual(expected);
  });

  test('offers the parameters of the named files, with their descriptions', async () => {
    const { stdout } = await quorate(['complete', 'fish', '--', 'run', MATRIX, '--param', '']);
    for (const line of stdout.trimEnd().split('\n')) expect(line).toMatch(/^[\w-]+=(\t.+)?$/);
    expect(stdout).not.toBe('');
  });
});

test.each(['bash', 'zsh', 'fish'])('the script for %s matches its golden file', async (shell) => {
  const { code, stdout } = await quorate(['completion', shell]);
  expect(code).toBe(0);
  await expect(stdout).toMatchFileSnapshot(`../../../golden/cli/completion.${shell}.txt`);
});
