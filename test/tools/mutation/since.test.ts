/** How `npm run tool -- mutation --since` draws mutants, picks tests and judges results, on scripted test runs. */

import { expect, test } from 'vitest';
import { Batch, type TestRunner } from '../../../tools/mutation/since/batch.ts';
import { nearestTests } from '../../../tools/mutation/since/nearest-tests.ts';
import { reportOf } from '../../../tools/mutation/since/report.ts';
import { drawMutants, type SampledMutant } from '../../../tools/mutation/since/sample.ts';
import type { TestRun } from '../../../tools/mutation/since/sandbox.ts';
import { isUnsafeToMutate } from '../../../tools/mutation/since/unsafe-files.ts';

const MUTANT: SampledMutant = {
  id: '0',
  key: 'key',
  file: 'core/a.ts',
  line: 7,
  column: 3,
  original: 'isOn',
  replacement: 'false',
  code: '',
};

interface Script {
  readonly before?: TestRun['outcome'];
  readonly after: TestRun['outcome'];
  readonly reached?: readonly string[];
  readonly remainingMs?: number;
  readonly file?: string;
  readonly testFile?: string;
}

async function tryMutant({
  before = 'passed',
  after,
  reached = ['key'],
  remainingMs = 600_000,
  file = MUTANT.file,
  testFile = 'a.test.ts',
}: Script) {
  let outcome = before;
  const runner: TestRunner = {
    plantProbes() {},
    plantMutant() {
      outcome = after;
    },
    run: async () => ({ outcome, durationMs: 1_000, reached: new Set(reached) }),
  };
  const batch = new Batch(
    [{ ...MUTANT, file }],
    () => [testFile],
    () => remainingMs,
  );
  await batch.run([runner], () => {});
  const report = reportOf([batch], { lines: [], unsafeFiles: [], hasDrawnAll: true });
  return { status: batch.attempts[0]!.status, ...report };
}

test.each<[Script, string, boolean]>([
  [{ after: 'failed' }, 'killed', true],
  [{ after: 'passed' }, 'survived', false],
  [{ after: 'crashed' }, 'crashed', false],
  [{ before: 'failed', after: 'failed' }, 'pending', false],
  [{ after: 'timed out' }, 'hung', true],
  [{ after: 'timed out', remainingMs: 5_000 }, 'pending', false],
  [{ after: 'failed', reached: [] }, 'not reached', false],
  [
    { after: 'failed', reached: [], file: 'ui/a.tsx', testFile: 'test/ui/page/a.long.test.ts' },
    'killed',
    true,
  ],
  [{ after: 'passed', reached: [], file: 'ui/a.tsx' }, 'pending', false],
])('with the runs %j, a mutant is %s', async (script, status, passed) => {
  expect(await tryMutant(script)).toMatchObject({ status, passed });
});

test('the report lists survivors, untried mutants and tests that already fail', async () => {
  expect((await tryMutant({ after: 'passed' })).text).toContain(
    'core/a.ts:7:3 survived: isOn => false',
  );
  const { text } = await tryMutant({ before: 'failed', after: 'failed' });
  expect(text).toContain('core/a.ts:7:3 not tried');
  expect(text).toContain('a.test.ts: failed');
});

test('the seed orders the changed lines, and each gets one mutant before any gets a second', async () => {
  const lines = [1, 2, 3, 4].map((line) => ({ file: MUTANT.file, line, text: `line ${line}` }));
  const mutants = [1, 1, 2, 2, 3, 4, 5].map((line, at) => ({ ...MUTANT, line, key: `${at}` }));
  const draw = async (seed: number) => {
    const drawn: number[] = [];
    for await (const { line } of drawMutants(lines, seed, async () => mutants)) drawn.push(line);
    return drawn;
  };
  const drawn = await draw(1);
  expect(drawn.slice(0, 4).sort()).toEqual([1, 2, 3, 4]);
  expect(drawn.slice(4).sort()).toEqual([1, 2]);
  expect(await draw(1)).toEqual(drawn);
  expect(await draw(2)).not.toEqual(drawn);
});

test('tests are ranked by imports, names, changes and directories', () => {
  const tests = [
    { path: 'test/cli/a.test.ts', text: "'../../cli/lock.ts'", isChanged: false },
    { path: 'test/cli/lock.test.ts', text: '', isChanged: false },
    { path: 'test/cli/b.test.ts', text: '', isChanged: true },
    { path: 'test/cli/c.test.ts', text: '', isChanged: false },
    { path: 'test/core/d.test.ts', text: '', isChanged: false },
  ];
  expect(nearestTests('cli/lock.ts', tests.toReversed())).toEqual(tests.map(({ path }) => path));
});

test.each([
  ['features/machine/keeper/a.ts', '', true],
  ['cli/a.ts', 'process.kill(pid);', true],
  ['cli/a.ts', "import {\n  rmSync,\n} from 'node:fs';", true],
  ['cli/a.ts', "import { readFileSync } from 'node:fs';", false],
])('%s with %j is unsafe to mutate: %s', (file, text, isUnsafe) => {
  expect(isUnsafeToMutate(file, text)).toBe(isUnsafe);
});
