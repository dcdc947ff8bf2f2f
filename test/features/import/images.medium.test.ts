/** Each supported image works with the values that its own chart or example gives it. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { imported } from './support.ts';

type Variables = Readonly<Record<string, string>>;

const POD = (at: number) => `zk-${at}.peers.default.svc.cluster.local:2888:3888`;
const PODS = [0, 1, 2].map(POD);

function statefulSet(image: string, script: string, variables: Variables, mounts: string[]) {
  const container = {
    name: 'server',
    image,
    command: ['bash', '-c', script],
    env: Object.entries(variables).map(([name, value]) => ({ name, value })),
    volumeMounts: mounts.map((mountPath, at) => ({ name: `disk${at}`, mountPath })),
  };
  const spec = {
    serviceName: 'peers',
    replicas: 3,
    template: { spec: { containers: [container] } },
    volumeClaimTemplates: mounts.map((_, at) => ({ metadata: { name: `disk${at}` } })),
  };
  return { 'all.yaml': stringify({ kind: 'StatefulSet', metadata: { name: 'zk' }, spec }) };
}

test.each([
  {
    image: 'confluentinc/cp-zookeeper:6.1.0',
    script: `export ZOOKEEPER_SERVER_ID=$((\${HOSTNAME##*-} + 1))
export ZOOKEEPER_SERVERS=$(echo "$ZOOKEEPER_SERVERS" | sed "s/$HOSTNAME[^:]*/0.0.0.0/")
/etc/confluent/docker/run`,
    variables: {
      ZOOKEEPER_SERVERS: PODS.join(';'),
      ZOOKEEPER_CLIENT_PORT: '2181',
      ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: '24',
      ZOOKEEPER_WEIGHTS: '1;1;2',
      ZOOKEEPER_GROUPS: '1:2:3',
    },
    mounts: ['/var/lib/zookeeper/data', '/var/lib/zookeeper/log'],
    keys: {
      'server.1': POD(0),
      'server.2': '0.0.0.0:2888:3888',
      'server.3': POD(2),
      'weight.3': '2',
      'autopurge.purgeInterval': '24',
      dataLogDir: '/var/lib/zookeeper/log',
    },
  },
  {
    image: 'docker.io/bitnami/zookeeper:3.9.3',
    script: 'export ZOO_SERVER_ID=$((${HOSTNAME##*-} + 1)); exec /entrypoint.sh /run.sh',
    variables: {
      ZOO_SERVERS: PODS.map((pod, at) => `${pod}::${at + 1} `).join(''),
      ZOO_DATA_LOG_DIR: '',
      ZOO_LISTEN_ALLIPS_ENABLED: 'no',
      ZOO_AUTOPURGE_INTERVAL: '1',
    },
    mounts: ['/bitnami/zookeeper'],
    keys: { 'server.3': POD(2), quorumListenOnAllIPs: 'false', 'autopurge.purgeInterval': '1' },
  },
  {
    image: 'registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10',
    script: 'start-zookeeper --servers=3 --max_client_cnxns=70 --heap=512M',
    variables: {},
    mounts: ['/var/lib/zookeeper'],
    keys: { 'server.3': 'zk-2:2888:3888', maxClientCnxns: '70' },
  },
])('the pods of $image form an ensemble', async ({ image, script, variables, mounts, keys }) => {
  const { plan, assumed, placed, pods } = await imported(
    statefulSet(image, script, variables as Variables, mounts),
  );
  expect(Object.keys(placed)).toEqual(['zk-0', 'zk-1', 'zk-2']);
  expect(plan.hosts[1]!.conf['zoo.cfg']!.keys).toMatchObject(keys);
  expect(assumed.filter(({ affects }) => affects?.verdicts !== 'none')).toEqual([]);
  expect(pods.get('zk-1')!.lostFolders).toBeUndefined();
});

test.each([
  ['zookeeper:3.8', 'ZOO_SERVERS', 'server.1=a:1:2,server.2=b:1:2', 'server.2', undefined],
  ['confluentinc/cp-zookeeper', 'ZOOKEEPER_SERVERS', 'a:1:2;2181;b:1:2', 'server.2', '2181'],
  ['own/zookeeper', 'ZOOKEEPER_SERVERS', 'a:1:2;2181;10.0.0.2:1:2', 'server.2', '10.0.0.2:1:2'],
])('%s splits its servers as the image does', async (image, variable, list, key, value) => {
  const services = { a: { image, environment: { [variable]: list } } };
  const found = await imported({ 'compose.yaml': stringify({ services }) });
  expect(found.key('a', 'zoo.cfg', key)).toBe(value);
});

test.each([
  ['exec /entrypoint.sh /run.sh', ['QuorumPeerMain']],
  ['/entrypoint.sh /run.sh &\nsleep infinity', []],
  ['/entrypoint.sh /run.sh &', []],
])('a mounted script that ends with %j makes %j the main process', async (end, roles) => {
  const container = {
    image: 'bitnami/zookeeper:3.9.3',
    command: ['/scripts/setup.sh'],
    volumeMounts: [{ name: 'own', mountPath: '/scripts/setup.sh', subPath: 'setup.sh' }],
  };
  const spec = { containers: [container], volumes: [{ name: 'own', configMap: { name: 'own' } }] };
  const data = { 'setup.sh': `#!/bin/bash\nexport ZOO_SERVER_ID=1\n${end}\n` };
  const { pods } = await imported({
    'pod.yaml': stringify({ kind: 'Pod', metadata: { name: 'zk' }, spec }),
    'map.yaml': stringify({ kind: 'ConfigMap', metadata: { name: 'own' }, data }),
  });
  expect(pods.get('zk')!.restart!.roles).toEqual(roles);
});
