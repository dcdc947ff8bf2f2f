/** Tracking gives the results of evaluating everything after every event, and the comparison notices a read that is not tracked. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ReadTracker } from '../../../../core/timeline/view/reads.ts';
import { drawWatched } from '../../../../tools/combinations/draw/combination.ts';
import {
  differingFields,
  PlainEvaluation,
  resultWith,
} from '../../../../tools/combinations/plain-evaluation.ts';
import { writeInto } from '../../../../tools/combinations/try-combination.ts';
import { Counting, Missing } from './trackers.ts';

const SEED = 11;
const folder = mkdtempSync(join(tmpdir(), 'quorate-tracking-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each([2, 4])(
  'combination %i gives the same result with tracking, but not if processes are untracked',
  async (index) => {
    const { name, scenario } = drawWatched(SEED, index);
    const path = writeInto(folder, `${name}.yaml`, scenario);
    const plain = await resultWith(path, new PlainEvaluation());
    expect(plain.failure).toBeUndefined();
    expect(differingFields(plain, await resultWith(path, new ReadTracker()))).toEqual([]);
    const missing = await resultWith(path, new Missing('processes'));
    expect(differingFields(plain, missing)).not.toEqual([]);
  },
);

const ZOOKEEPER = { hosts: { 'm[1:3]': { roles: ['QuorumPeerMain'] }, c1: {} } };
const HDFS = { hosts: { m1: { roles: ['NameNode'] }, 'w[1:4]': { roles: ['DataNode'] } } };

/** Each check changes only through this part of the view. */
const CHANGES = {
  power: { fault: { fault: 'power-off', host: 'c1' }, never: { count: ['c1'], is: 0 } },
  faults: {
    fault: { fault: 'partition', between: ['m1', 'm2', 'm3'], for: '1ms' },
    never: { not: { cluster: 'led' } },
  },
  events: { fault: { fault: 'power-off', host: 'c1' }, never: { event: 'host/powered-off' } },
  workloads: {
    workloads: { app: { workload: 'zookeeper/counters', host: 'c1', clients: 1, every: '1s' } },
    fault: { wait: '5s' },
    never: { measure: 'app.acknowledged', is: 2 },
  },
  paused: {
    fault: { fault: 'pause', process: 'each QuorumPeerMain' },
    always: { znode: '/zookeeper', exists: true },
  },
};

test.each(Object.entries(CHANGES))(
  'a change to %s is detected, and would be missed without tracking',
  async (part, { fault, ...watch }) => {
    const scenario = {
      cluster: ZOOKEEPER,
      timeline: [{ wait: '1s' }, fault, { wait: '1s' }],
      ...watch,
    };
    const path = writeInto(folder, `${part}.yaml`, scenario);
    const plain = await resultWith(path, new PlainEvaluation());
    expect(plain.failure?.exit).toBe(1);
    expect(differingFields(plain, await resultWith(path, new ReadTracker()))).toEqual([]);
    expect((await resultWith(path, new Missing(part))).passed).toBe(true);
  },
);

test('heartbeats in an idle cluster trigger no evaluations', async () => {
  const always = [
    ...['led', 'whole', 'serving'].map((cluster) => ({ cluster })),
    { count: 'DataNode', is: 4 },
    { not: { process: 'DataNode', host: 'w1', is: 'gone' } },
    { datanode: 'each DataNode', is: 'live' },
    { hdfs: '/', exists: true },
  ];
  const evaluationsIn = async (wait: string) => {
    const tracker = new Counting();
    const path = writeInto(folder, 'idle.yaml', { cluster: HDFS, always, timeline: [{ wait }] });
    expect((await resultWith(path, tracker)).failure).toBeUndefined();
    return tracker.evaluations;
  };
  expect(await evaluationsIn('2m')).toBe(await evaluationsIn('20s'));
});

test('a failure is explained by the last heartbeat, even if it came after the last evaluation', async () => {
  const wrong = [
    { count: 'DataNode', is: 1 },
    { process: 'DataNode', host: 'w1', is: 'gone' },
  ];
  const timeline = [{ expect: { any: wrong }, within: '20s' }];
  const path = writeInto(folder, 'explained.yaml', { cluster: HDFS, timeline });
  const plain = await resultWith(path, new PlainEvaluation());
  expect(plain.passed).toBe(false);
  expect(differingFields(plain, await resultWith(path, new ReadTracker()))).toEqual([]);
});
