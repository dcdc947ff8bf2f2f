/** A real NameNode does not sync the image that it saves (test/real/power-cuts/hdfs-new-image.yaml). */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const SAVE = { host: 'm1', run: 'hdfs dfsadmin -safemode enter && hdfs dfsadmin -saveNamespace' };
const POWER_OFF = { fault: 'power-off', host: 'm1' };

test.each([
  ['after a save', [SAVE, POWER_OFF], true],
  ['after its write-back', [SAVE, { wait: '35s' }, POWER_OFF], false],
  ['with `synced`', [SAVE, { ...POWER_OFF, synced: true }], false],
  ['after the format', [POWER_OFF], false],
])('without an isolated disk, is a power failure %s noted?', async (_, steps, isNoted) => {
  const cluster = { hosts: { m1: { roles: ['NameNode', 'DataNode'] } } };
  const timeline = [...steps, { heal: 'everything' }, { expect: { count: 'NameNode', is: 1 } }];

  const run = await play({ cluster, timeline });

  expect(run.passed).toBe(true);
  expect(run.report().includes('the loss of a new fsimage')).toBe(isNoted);
});
