/** A busy machine excuses a real run only if that run was out of time. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { play } from '../../support/play.ts';
import { tempProject } from '../../support/temp-project.ts';

const MISSING_FILE = { file: '/f', host: 'a', exists: true };

test.each([
  [{ expect: MISSING_FILE, within: '1s' }, true],
  [{ host: 'a', run: 'sleep 5', within: '1s' }, true],
  [{ expect: MISSING_FILE }, false],
  [{ host: 'a', run: 'false' }, false],
])('the failure of %j is late: %s', async (step, isLate) => {
  const { result } = await play({ cluster: { hosts: ['a'] }, start: 'bare', timeline: [step] });
  expect(outcomeOf(result).failure?.isLate).toBe(isLate);
});

test.each([
  [{ said: ['any words'], isLate: true }, 'cannot be played'],
  [{ said: ['it came too late'], isLate: false }, 'differs'],
  [{ said: ['not as expected within 5.000 s'] }, 'cannot be played'],
  [{ said: ['not as expected'] }, 'differs'],
])('the saved failure %j of a busy machine gives `%s`', async (failure, verdict) => {
  const read = (name: string) => readFileSync(`clusters/zk-ensemble/${name}`, 'utf8');
  const file = JSON.parse(read('real/leader-killed.json'));
  const [saved] = file.scenarios;
  saved.overload = { load: 20, cores: 2 };
  saved.outcome.passed = false;
  saved.outcome.failure = { step: saved.outcome.steps.at(-1).path, ...failure };
  const project = tempProject({
    'cluster.yaml': read('cluster.yaml'),
    'a.yaml': read('leader-killed.yaml'),
    'real/a.json': JSON.stringify(file),
  });
  const { stdout } = await project.run('compare a.yaml --saved --json');
  expect(JSON.parse(stdout)[0].verdict).toBe(verdict);
});
