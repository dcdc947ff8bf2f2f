/** A standby finds a malformed key of its store when it starts, and not at the next failover. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const KEY = 'yarn.resourcemanager.zk-state-store.root-node.acl';

test('a standby ends at its start with a malformed ACL of the store, and runs with a good one', async () => {
  const restartWith = (acl: string) => [
    { configure: 'yarn-site.xml', host: 'spare', set: { [KEY]: acl } },
    {
      host: 'spare',
      run: 'yarn --daemon stop resourcemanager; yarn --daemon start resourcemanager',
      exit: 'any',
    },
    { wait: '10s' },
  ];
  const run = await play({
    cluster: {
      hosts: {
        m1: { roles: ['QuorumPeerMain', 'ResourceManager'] },
        m2: { roles: ['ResourceManager'] },
      },
    },
    let: { spare: 'standby ResourceManager' },
    timeline: [
      ...restartWith('world:anyone'),
      { expect: { process: 'ResourceManager', host: 'spare', is: 'gone' } },
      { expect: { log: 'ResourceManager', host: 'spare', contains: `Invalid format for ${KEY}` } },
      ...restartWith('world:anyone:rwcda'),
      { host: 'spare', run: 'jps', expect: { contains: 'ResourceManager' } },
    ],
  });
  run.expectPassed();
});
