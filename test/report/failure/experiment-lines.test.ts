/** The result of `run --why` on a terminal. */

import { expect, test } from 'vitest';
import type { Failure } from '../../../core/result/failure.ts';
import { formatExperiment } from '../../../report/failure/experiment-lines.ts';
import { styleFor } from '../../../report/text/style.ts';

const KEY = 'ha.failover-controller.active-standby-elector.zk.op.retries';
const step = (line: number, text: string) => ({ file: 'scenarios/restart.yaml', line, text });
const STEPS = [
  step(1, `run: ${'hdfs dfs -mkdir /a; '.repeat(12)}`),
  ...[2, 3, 4, 5, 6].map((line) => step(line, 'run: stop-dfs.sh')),
];

const failure = {
  passesWithout: STEPS,
  passesWith: [{ text: `${KEY}: 30`, conf: 'core-site.xml', key: KEY, value: '30', was: '3' }],
  experiment: {
    end: 'done',
    runs: 30,
    candidates: 9,
    untried: 0,
    unconfirmed: [step(7, 'run: jps')],
    withoutEvidence: [],
    failingSeeds: [2, 3],
    passingSeeds: [],
  },
} as Partial<Failure> as Failure;

test('the --why summary is short, fits 80 columns with its margin, and does not split a property name', () => {
  const lines = formatExperiment(failure, styleFor(false));
  expect(lines.filter((line) => line.length > 77)).toEqual([]);
  expect(lines.length).toBeLessThanOrEqual(10);
  expect(lines.join(' ').replace(/ +/g, ' ')).toContain(`and 2 more passes with ${KEY}: 30`);
  expect(lines.join()).not.toContain('jps');
});

test('verbose --why output includes all details', () => {
  const text = formatExperiment(failure, styleFor(false), true).join('\n');
  expect(text.match(/restart\.yaml/g)).toHaveLength(7);
  expect(text.match(/mkdir/g)).toHaveLength(12);
});
