/** The Java options in the variables of a container reach its daemon, with the files that they name. */

import { expect, test } from 'vitest';
import { type Imported, imported } from './support.ts';

const LOGIN = '-Djava.security.auth.login.config=/srv/login';
const textAt = ({ plan }: Imported, host: string, name: string) =>
  plan.hosts.find((other) => other.name === host)?.conf[name]?.text ?? '';

function compose(service: object, files: Record<string, string> = {}): Promise<Imported> {
  const services = { one: { volumes: ['./mine.conf:/srv/login'], ...service } };
  return imported({
    'compose.yaml': JSON.stringify({ services }),
    'mine.conf': 'logins',
    ...files,
  });
}

test.each([
  { image: 'zookeeper:3.8', environment: { SERVER_JVMFLAGS: LOGIN } },
  { image: 'bitnami/zookeeper:3.8', environment: { JVMFLAGS: `-Xmx1g\n${LOGIN}` } },
  { image: 'confluentinc/cp-zookeeper:7.5.0', environment: { KAFKA_OPTS: LOGIN } },
  {
    image: 'apache/hadoop:3.3.6',
    command: ['hdfs', 'namenode'],
    environment: { 'CORE-SITE.XML_fs.defaultFS': 'hdfs://one', HDFS_NAMENODE_OPTS: LOGIN },
  },
])('a variable of $image names a JAAS file', async (service) => {
  const cluster = await compose(service);
  expect(textAt(cluster, 'one', '/srv/login')).toBe('logins');
  expect(cluster.sourceFiles).toContainEqual({ path: 'mine.conf', use: 'used' });
});

test('a variable of a pod names a file of a ConfigMap', async () => {
  const cluster = await imported({
    'all.yaml': `apiVersion: v1
kind: ConfigMap
metadata: { name: auth }
data: { login: logins }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  template:
    spec:
      volumes: [{ name: auth, configMap: { name: auth } }]
      containers:
        - name: zk
          image: zookeeper:3.8
          env: [{ name: JVMFLAGS, value: "-Xmx$(HEAP) ${LOGIN}" }]
          volumeMounts: [{ name: auth, mountPath: /srv }]
`,
  });
  expect(textAt(cluster, 'zk-0', '/srv/login')).toBe('logins');
  expect(textAt(cluster, 'zk-0', 'zookeeper-env.sh')).not.toContain('-Xmx');
  expect(cluster.assumptions.join()).toContain('Options in `JVMFLAGS` refer to');
});

test('the variable is set before the mounted script runs, and only in its container', async () => {
  const script = 'JVMFLAGS="$JVMFLAGS -Xmx1g"\n';
  const cluster = await compose(
    {
      image: 'zookeeper:3.8',
      environment: { JVMFLAGS: '-Dzookeeper.forceSync=no', KAFKA_OPTS: '-Xmx2g' },
      volumes: ['./zookeeper-env.sh:/conf/zookeeper-env.sh'],
    },
    { 'zookeeper-env.sh': script },
  );
  expect(textAt(cluster, 'one', 'zookeeper-env.sh')).toBe(
    `export JVMFLAGS='-Dzookeeper.forceSync=no'\n${script}`,
  );
  expect(textAt(cluster, 'client', 'zookeeper-env.sh')).not.toContain('forceSync');
});

test.each([
  ['zookeeper:3.8', [], true],
  ['zookeeper:3.8', ['./login:/srv/login'], false],
  ['example/zookeeper:3.8', [], false],
])(
  'with the image %s and the mounts %j, the file is in doubt: %s',
  async (image, volumes, isDoubted) => {
    const service = { image, volumes, environment: { JVMFLAGS: LOGIN } };
    const { assumptions } = await compose(service, { login: 'logins' });
    expect(assumptions.join().includes('mounts nothing there')).toBe(isDoubted);
  },
);
