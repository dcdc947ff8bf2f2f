/** A Service of Kubernetes is all its pods. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { play } from '../../support/play.ts';
import { imported } from './support.ts';

test('each pod has the names of its Service, and those that the files use', async () => {
  const env = { 'CORE-SITE.XML_ha.zookeeper.quorum': 'zk.lake.svc.own.domain:2181' };
  const container = {
    image: 'zookeeper',
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
  };
  const template = { metadata: { labels: { app: 'zk' } }, spec: { containers: [container] } };
  const metadata = { name: 'zk', namespace: 'lake' };
  const { plan } = await imported({
    'service.yaml': stringify({ kind: 'Service', metadata, spec: { selector: { app: 'zk' } } }),
    'pods.yaml': stringify({
      kind: 'StatefulSet',
      metadata,
      spec: { serviceName: 'zk', replicas: 2, template },
    }),
  });
  const shared = ['zk', 'zk.lake', 'zk.lake.svc.cluster.local'];
  for (const { name, aliases } of plan.hosts.slice(0, 2))
    expect(aliases).toEqual(expect.arrayContaining([...shared, `${name}.zk.lake.svc`]));
});

test('a shared name leads to each host, and soon no more to one that is gone', async () => {
  const server = { roles: ['QuorumPeerMain'], aliases: ['zk'] };
  const attempts = 'for i in $(seq 12); do nc -z -w 1 zk 2181 && echo ok; done | wc -l';
  const run = await play({
    cluster: { hosts: { a: server, b: server, c: { roles: ['QuorumPeerMain'] } } },
    timeline: [
      { fault: 'power-off', host: 'a' },
      { host: 'c', run: attempts, expect: { matches: '^[1-9]$' } },
      { wait: '50s' },
      { host: 'c', run: attempts, expect: '12' },
    ],
  });
  run.expectPassed();
});
