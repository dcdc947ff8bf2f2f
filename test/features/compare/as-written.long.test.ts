/** `compare` judges the scenario as written. A simulation of a changed scenario stands in for the real software. */

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ScenarioComparison } from '../../../cli/commands/compare/comparison.ts';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import { loadClusterRegistry } from '../../../core/runner/machines.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { withSlack } from '../../../features/apache/slack.ts';
import { outcomeOf } from '../../../features/compare/outcome.ts';
import { saveOutcome } from '../../../features/compare/saved.ts';
import { quorate } from '../../support/cli.ts';
import { tempProject } from '../../support/temp-project.ts';
import { play } from '../../support/ways.ts';

const SLACK_MS = 3_000;
const CLUSTER = 'name: a\ncluster: { hosts: { m1: { roles: QuorumPeerMain }, c1: {} } }\n';
const WORKLOAD =
  'workloads: { users: { workload: zookeeper/counters, host: c1, clients: 1, counters: 1, every: 1s } }\n';

/** @param isOld saves the outcome without the fields that 0.1.7 lacked */
async function compare(
  text: string,
  [from, to] = ['', ''],
  { isOld = false } = {},
): Promise<ScenarioComparison> {
  const { root } = tempProject({
    'a.yaml': CLUSTER + text,
    'b.yaml': CLUSTER + text.replace(from, to),
  });
  const load = async (name: string) => {
    const { scenarios, problems } = await loadScenarios([join(root, name)]);
    expect(problems).toEqual([]);
    return scenarios[0]!;
  };
  const changed = await load('b.yaml');
  const relaxed = withSlack(changed, SLACK_MS, await loadClusterRegistry(changed, IMPORT_SOURCE));
  const outcome = outcomeOf((await play(relaxed, 1)).result);
  const { failure } = outcome;
  saveOutcome(await load('a.yaml'), {
    versions: {},
    slackMs: SLACK_MS,
    simulationMs: 1,
    ...(!isOld && { hasExactCounts: true }),
    outcome:
      isOld && failure ? { ...outcome, failure: { ...failure, monitor: undefined } } : outcome,
  });
  return JSON.parse(
    (await quorate(['compare', 'a.yaml', '--saved', '--json'], {}, root)).stdout,
  )[0];
}

describe('a count', () => {
  const COUNT = `${WORKLOAD}timeline:
  - { wait: 3s }
  - { fault: pause, process: QuorumPeerMain, for: 10ms }
  - { expect: { measure: users.acknowledged, is: at least 20 }, within: 50s }`;

  test('that slow clients miss fails the real run, and is no difference', async () => {
    expect(await compare(COUNT, ['every: 1s', 'every: 5s'])).toMatchObject({
      verdict: 'cannot be played',
      differences: [],
      slowClients: { step: '3', reached: expect.any(Number) },
      real: { outcome: { passed: false } },
    });
  });

  test('that slow clients reach late is the same', async () => {
    expect(await compare(COUNT, ['every: 1s', 'every: 2s'])).toMatchObject({
      verdict: 'same',
      slowClients: { step: '3' },
    });
  });

  test.each([
    ['20s', 'timing'],
    ['40s', 'result'],
    ['90s', 'result'],
  ])('that an outage of %s holds up differs in %s', async (length, aspect) => {
    const { differsIn, slowClients } = await compare(COUNT, ['10ms', length]);
    expect([differsIn, slowClients]).toEqual([[aspect], undefined]);
  });

  test('that is reached late does not hide a later wait', async () => {
    const timeline = 'timeline:\n  - { host: c1, run: "(sleep 22; touch /tmp/a) &" }';
    const text = `${COUNT.replace('timeline:', timeline)}\n  - { expect: { file: /tmp/a, host: c1 }, within: 5m }`;
    const from = `1s } }\n${timeline}`;
    const to = from.replace('1s', '2s').replace('22', '200');
    expect(await compare(text, [from, to])).toMatchObject({ differsIn: ['timing'] });
  });

  test('that fails is not the same as another failed check of its step', async () => {
    const text = `${WORKLOAD}timeline:
  - { expect: [{ measure: users.acknowledged, is: at least 20 }, { file: /tmp/a, host: c1 }], within: 30s }`;
    expect(await compare(text, ['every: 1s', 'every: 5s'])).toMatchObject({
      differsIn: ['result'],
    });
  });

  test('in an older outcome is unconfirmed, unless the saved total proves it', async () => {
    const text = `${COUNT}\neventually: { measure: users.acknowledged, is: at least 15 }`;
    expect(await compare(text, undefined, { isOld: true })).toMatchObject({
      verdict: 'partly same',
      weakenedCounts: [{ line: 7 }],
    });
  });
});

describe('a failed `always`', () => {
  const MONITORED = `always:
  - { file: /tmp/a, host: c1, exists: false }
  - { file: /tmp/b, host: c1, exists: false }
timeline:
  - { host: c1, run: "(sleep 4.5; touch /tmp/a) &" }
  - { wait: 5s }
  - { wait: 30s }
  - { fault: kill, process: QuorumPeerMain }
  - { wait: 30s }`;

  test.each([
    ['a second later, in another step', '4.5', '5.5', []],
    ['much later', '4.5', '25', ['timing']],
    ['only after another fault', '4.5', '40', ['result']],
    ['in another check', 'touch /tmp/a', 'touch /tmp/b', ['result']],
  ])('%s', async (_, from, to, differsIn) => {
    expect(await compare(MONITORED, [from, to])).toMatchObject({ differsIn });
  });

  test.each([
    [
      'only at a later command',
      '{ wait: 60s }, { host: c1, run: touch /tmp/a }, { wait: 5s }',
      '140',
    ],
    [
      'only after a heal',
      '{ fault: pause, process: QuorumPeerMain }, { wait: 50s }, { heal: all }, { wait: 1m }',
      '58',
    ],
    ['much later, long after a fault', '{ wait: 5m }', '140'],
  ])('%s', async (_, steps, later) => {
    const text = `always: { file: /tmp/a, host: c1, exists: false }
timeline: [{ fault: pause, process: QuorumPeerMain, for: 10ms }, { wait: 10m },
  { host: c1, run: "(sleep 48; touch /tmp/a) &" }, ${steps}]`;
    expect(await compare(text, ['48', later])).toMatchObject({ differsIn: ['timing'] });
  });

  test('in the first step is no failure to start', async () => {
    const text =
      'always: { file: /tmp/a, host: c1, exists: false }\ntimeline: [{ host: c1, run: "touch /tmp/a; sleep 5" }]';
    expect(await compare(text)).toMatchObject({ verdict: 'same' });
  });

  test('in an older outcome is unconfirmed if another step was running', async () => {
    expect(await compare(MONITORED, ['4.5', '5.5'], { isOld: true })).toMatchObject({
      verdict: 'partly same',
      unconfirmed: [{ line: 4 }],
    });
  });
});

describe('a number in the output', () => {
  const PRINTED = `${WORKLOAD}timeline:
  - { wait: 10s }
  - { host: m1, run: "zkCli.sh stat $(zkCli.sh ls -R /counters | tail -1) | grep dataVersion; echo dataVersion = 1000" }`;

  test.each([
    ['that follows the workload', 'every: 1s', 'every: 700ms', []],
    ['that does not', '1000', '1001', ['output']],
    ['that is 0 on the real side only', 'tail -1', 'tail -2 | head -1', ['output']],
  ])('%s', async (_, from, to, differsIn) => {
    expect(await compare(PRINTED, [from, to])).toMatchObject({ differsIn });
  });
});

test('the end of a long output counts', async () => {
  const text = 'timeline: [{ host: c1, run: "seq 500; echo HEALTHY" }]';
  expect(await compare(text, ['HEALTHY', 'CORRUPT'])).toMatchObject({ differsIn: ['output'] });
});
