/** A file of the cluster that no disk can hold is the user's mistake, in every executor. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const below = (conf: object) => ({ cluster: { hosts: ['z1'], conf }, timeline: [{ wait: '1s' }] });

test.each([
  ['inline', { 'zoo.cfg': { dataDir: '/etc/hosts/data' } }],
  ['threads', { '/etc/hosts/data': 'one line\n' }],
] as const)(
  'with the %s executor, a path under a regular file is rejected',
  async (executor, conf) => {
    await expect(play(below(conf), { executor })).rejects.toMatchObject({
      code: 'cluster/file-not-placed',
      exit: 2,
    });
  },
);
