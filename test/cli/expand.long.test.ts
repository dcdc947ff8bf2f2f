/** Expansion through the command line: matrices, parameters, seeds and skips. */

import { describe, expect, test } from 'vitest';
import { quorate, steady } from '../support/cli.ts';

const MATRIX = 'test/fixtures/expand/matrix.yaml';
const USES = 'test/fixtures/expand/uses.yaml';
const SKIPPED = 'test/fixtures/expand/skipped.yaml';

async function json(...parameters: string[]) {
  const { code, stdout } = await quorate([...parameters, '--reporter', 'json']);
  return { code, ...JSON.parse(stdout) };
}

test('a matrix runs one scenario for each cell, named by its values', async () => {
  const { code, stdout } = await quorate(['run', MATRIX, '--verbose']);
  expect(code).toBe(0);
  await expect(steady(stdout)).toMatchFileSnapshot('../golden/cli/matrix.txt');
});

test('--param sets a declared parameter, also in the title', async () => {
  const { code, scenarios } = await json(
    'run',
    MATRIX,
    '--param',
    'who=bob',
    '--param',
    'pause=5s',
  );
  expect(code).toBe(0);
  expect(scenarios.map((scenario: { name: string }) => scenario.name)).toEqual([
    'bob greets [host: m1, step: now]',
    'bob greets [host: m1, step: later]',
    'bob greets [host: m2, step: now]',
    'bob greets [host: m2, step: later]',
  ]);
  const [first] = scenarios;
  expect(first.cell).toEqual({ host: 'm1', step: 'now' });
  expect(first.params).toEqual({ who: 'bob', pause: '5s' });
  expect(first.steps[0]).toMatchObject({ title: 'wait: 5s', endMs: 5000 });
});

test('a parameter applies where it is declared, and is ignored elsewhere', async () => {
  const { code, scenarios } = await json('run', MATRIX, SKIPPED, '--param', 'who=bob');
  expect(code).toBe(0);
  expect(scenarios.at(-1)).toMatchObject({ name: 'what nobody plays', params: {} });
});

test('the replay command of a cell runs only that cell', async () => {
  const pattern = 'alice greets [host: m2, step: later]';
  const { scenarios } = await json('run', MATRIX, '-t', pattern);
  expect(scenarios).toMatchObject([{ name: pattern }]);
});

test('a cell with parameters has the same trace in another process', async () => {
  const cell = ['-t', '[host: m2, step: later]', '--param', 'pause=3s'];
  const { code, stdout } = await quorate(['run', MATRIX, '--verify-determinism', ...cell]);
  expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringContaining('alice greets') });
});

test('each loop iteration and each `use` has its own scope for names', async () => {
  const { code, stdout } = await quorate(['run', USES]);
  expect(code).toBe(0);
  await expect(steady(stdout)).toMatchFileSnapshot('../golden/cli/uses.txt');
});

test('loops and used files give the same trace with every executor', async () => {
  const { code } = await quorate(['run', USES, '--verify-determinism']);
  expect(code).toBe(0);
});

test('a failure inside a used file points to that file', async () => {
  const { code, stdout } = await quorate(['run', 'test/fixtures/expand/uses-fails.yaml']);
  expect(code).toBe(1);
  await expect(steady(stdout)).toMatchFileSnapshot('../golden/cli/uses-fails.txt');
});

describe('a file of steps', () => {
  test('is skipped in a folder, and checked by validate', async () => {
    const { code, stdout } = await quorate(['validate', 'test/fixtures/expand']);
    expect({ code, stdout }).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('no problems'),
    });
    const run = await json('run', 'test/fixtures/expand', '-t', 'loops and used files');
    expect(run).toMatchObject({ code: 0, problems: [] });
  });

  test('cannot be run as a scenario', async () => {
    const { code, stdout } = await quorate(['run', 'test/fixtures/expand/steps/say.yaml']);
    expect(code).toBe(2);
    expect(stdout).toContain('is a steps file and cannot run by itself');
  });

  test('is validated on its own as far as possible', async () => {
    const file = 'test/fixtures/wrong/steps.yaml';
    const { code, stdout } = await quorate(['validate', file]);
    expect(code).toBe(2);
    await expect(stdout).toMatchFileSnapshot('../golden/cli/validate-steps.txt');
  });
});

describe('stages', () => {
  test('build on each other, also on an overridden stage', async () => {
    const { code, stdout } = await quorate(['run', 'test/fixtures/expand/stages/own.yaml']);
    expect(code).toBe(0);
    await expect(steady(stdout)).toMatchFileSnapshot('../golden/cli/stages.txt');
  });

  test('include `formatted`', async () => {
    const { code, scenarios } = await json('run', 'test/fixtures/expand/stages/formatted.yaml');
    expect(code).toBe(0);
    expect(scenarios).toMatchObject([{ start: 'formatted' }]);
  });
});

test('scalars keep their source text, from the file to the terminal', async () => {
  const { code, scenarios } = await json('run', 'test/fixtures/expand/source-text.yaml');
  expect(scenarios[0].failure).toBeUndefined();
  expect(code).toBe(0);
});

describe('the seed', () => {
  test('of the file is used without --seed', async () => {
    const { scenarios } = await json('run', MATRIX, SKIPPED);
    expect(scenarios.map(({ seed }: { seed: number }) => seed)).toEqual([7, 7, 7, 7, 1]);
  });

  test('of the command line wins', async () => {
    const { scenarios } = await json('run', MATRIX, '--seed', '3');
    expect(scenarios.map(({ seed }: { seed: number }) => seed)).toEqual([3, 3, 3, 3]);
  });
});

describe('skip', () => {
  test('a skipped scenario does not run or fail, and its reason is shown', async () => {
    const { code, stdout } = await quorate(['run', SKIPPED]);
    expect(code).toBe(0);
    await expect(steady(stdout)).toMatchFileSnapshot('../golden/cli/skipped.txt');
  });

  test('a skipped step does not run, and its reason is shown', async () => {
    const { scenarios } = await json('run', MATRIX, '-t', '[host: m1, step: later]');
    expect(scenarios[0].steps.at(-1)).toMatchObject({
      title: 'run: whoami',
      passed: true,
      skipped: 'everybody here is root',
      commands: [],
    });
  });
});
