/** A real NameNode does not sync the image that it saves (test/real/power-cuts/hdfs-new-image.yaml). */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const CLUSTER = { hosts: { m1: { roles: ['NameNode', 'DataNode'] } } };
const SAVE = { host: 'm1', run: 'hdfs dfsadmin -safemode enter && hdfs dfsadmin -saveNamespace' };
const POWER_OFF = { fault: 'power-off', host: 'm1' };
const FORMAT = [
  { host: 'm1', run: 'hdfs namenode -format' },
  { host: 'm1', run: 'hdfs --daemon start namenode' },
];
const RECOVERY = [{ heal: 'everything' }, { host: 'm1', run: 'hdfs dfs -test -d /', within: '1m' }];

test.each([
  ['after a save', 'running', [SAVE, POWER_OFF], false],
  ['after its write-back', 'running', [SAVE, { wait: '35s' }, POWER_OFF], true],
  ['with `synced`', 'running', [SAVE, { ...POWER_OFF, synced: true }], true],
  ['after the format of the built-in stage', 'running', [POWER_OFF], true],
  ['after a format in the timeline', 'configured', [...FORMAT, POWER_OFF], false],
])('does a NameNode survive a power failure %s?', async (_, start, steps, starts) => {
  const run = await play({ cluster: CLUSTER, start, timeline: [...steps, ...RECOVERY] });

  expect(run.passed).toBe(starts);
  expect(run.report().includes('Failed to load FSImage')).toBe(!starts);
});

test('no seed keeps a new image', async () => {
  const isEmpty = { host: 'm1', run: 'find /tmp /root /var -name "fsimage_*" -size 0 | grep -q .' };
  const timeline = [SAVE, POWER_OFF, { heal: 'everything' }, { ...isEmpty, within: '1m' }];

  for (let seed = 1; seed <= 12; seed++)
    (await play({ cluster: CLUSTER, timeline }, { seed })).expectPassed();
});
