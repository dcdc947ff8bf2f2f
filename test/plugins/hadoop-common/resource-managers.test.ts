/** A further system on the shared parts of Hadoop: its failover, and its commands. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';
import { resourceManagers } from './resource-managers.ts';

const SERVERS = {
  'server.1': 'm1:2888:3888',
  'server.2': 'm2:2888:3888',
  'server.3': 'm3:2888:3888',
};

test('two ResourceManagers: the standby takes over when the active one is killed', async () => {
  const run = await play(
    {
      start: 'running',
      let: { old: 'active ResourceManager', new: 'standby ResourceManager' },
      timeline: [
        { host: 'm3', run: 'yarn rmadmin -getAllServiceState', expect: { contains: 'standby' } },
        { fault: 'kill', process: 'active ResourceManager', as: 'death' },
        {
          expect: { role: 'ResourceManager', host: 'new', is: 'active' },
          within: '6s..16s',
          since: 'death',
        },
        { host: 'old', run: 'yarn --daemon start resourcemanager' },
        { expect: { role: 'ResourceManager', host: 'old', is: 'standby' }, within: '10s' },
      ],
      cluster: {
        plugins: ['zookeeper'],
        hosts: { m1: { roles: 'ResourceManager' }, m2: { roles: 'ResourceManager' }, m3: {} },
        conf: {
          'zoo.cfg': { dataDir: '/data', ...SERVERS },
          'yarn-site.xml': {
            'yarn.resourcemanager.ha.rm-ids': 'rm1,rm2',
            'yarn.resourcemanager.admin.address.rm1': 'm1:8033',
            'yarn.resourcemanager.admin.address.rm2': 'm2:8033',
            'hadoop.zk.address': 'm1:2181,m2:2181,m3:2181',
          },
        },
      },
    },
    { plugins: [resourceManagers] },
  );
  run.expectPassed();
});
