import { expect, test } from 'vitest';
import { imported, site, type Texts } from './support.ts';

function manifests(probe: string, service = 'clusterIP: None', pod = ''): Record<string, string> {
  const text = `kind: Service
metadata: { name: peers }
spec: { selector: { app: zk }, ${service} }
---
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: peers
  replicas: 3
  minReadySeconds: 4
  template:
    metadata: { labels: { app: zk } }
    spec:
      ${pod}
      containers:
        - image: zookeeper:3.8
          ports: [{ name: client, containerPort: 2181 }]
          env:
            - { name: PORT, value: '2181' }
            - name: ZOO_SERVERS
              value: server.1=zk-0.peers:2888:3888;2181 server.2=zk-1.peers:2888:3888;2181 server.3=zk-2.peers:2888:3888;2181
          readinessProbe: { initialDelaySeconds: 5, ${probe} }
`;
  return { 'all.yaml': text };
}

test('a pod of a StatefulSet has its order and its probe, and gets a new address', async () => {
  const { pods } = await imported(manifests('tcpSocket: { port: client }'));
  expect([...pods.keys()]).toEqual(['zk-0', 'zk-1', 'zk-2']);
  const command = 'nc -z zk-2 2181';
  expect(pods.get('zk-2')).toMatchObject({
    kind: 'pod',
    keepsAddress: false,
    resolvesWhenReady: true,
    isEphemeral: true,
    lostFolders: ['/data/version-2', '/datalog/version-2'],
    statefulSet: { name: 'zk', ordinal: 2, minReadyMs: 4_000 },
    readiness: { written: command, command, initialDelayMs: 5_000, periodMs: 10_000 },
  });
});

test('a Service can publish unready pods, and a pod can have the address of its node', async () => {
  const service = 'clusterIP: None, publishNotReadyAddresses: true';
  const { pods } = await imported(manifests('grpc: { port: 1 }', service, 'hostNetwork: true'));
  expect(pods.get('zk-0')).toMatchObject({ keepsAddress: true, resolvesWhenReady: false });
  expect(pods.get('zk-0')!.readiness!.command).toBeUndefined();
});

test.each([
  [
    '[sh, -c, "echo ruok | nc localhost $PORT | grep imok"]',
    'echo ruok | nc localhost 2181 | grep imok',
  ],
  ['[/opt/zookeeper/bin/zkServer.sh, status]', 'zkServer.sh status'],
  ['[sh, -c, "zookeeper-ready 2181"]', 'nc -z localhost 2181'],
  [
    `[bash, -c, 'A=$(echo ruok | nc localhost 2181); if [[ $A == imok ]]; then exit 0; else exit 1; fi']`,
    'A=$(echo ruok | nc localhost 2181); if [[ $A == imok ]]; then exit 0; else exit 1; fi',
  ],
  ['[sh, -c, "if of-image; then exit 0; fi"]', undefined],
  ['[sh, -c, "if true; then of-image; fi"]', undefined],
  ['[sh, -c, "A=$(of-image true); echo $A"]', undefined],
  ['[sh, /scripts/ready]', undefined],
  ['[sh, -c, "test -f /tmp/ready"]', undefined],
  ['[sh, -c, "nc -z localhost $SET_BY_IMAGE"]', undefined],
])('the probe %s runs as %s', async (argv, command) => {
  const { pods } = await imported(manifests(`exec: { command: ${argv} }`));
  expect(pods.get('zk-0')!.readiness!.command).toBe(command);
});

test('a container of Compose keeps only a fixed address, and has its health check', async () => {
  const { pods } = await imported({
    'compose.yaml': `services:
  zoo1:
    image: zookeeper:3.8
    environment: &servers { ZOO_SERVERS: 'server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181' }
    healthcheck: { test: [CMD, zkServer.sh, status], interval: 1m30s }
  zoo2:
    image: zookeeper:3.8
    environment: *servers
    networks: { default: { ipv4_address: 172.20.0.5 } }
`,
  });
  const readiness = { command: 'zkServer.sh status', periodMs: 90_000 };
  expect(pods.get('zoo1')).toMatchObject({ keepsAddress: false, readiness });
  expect(pods.get('zoo2')).toMatchObject({ keepsAddress: true });
});

test.each([
  [[], ['/data/version-2', '/datalog/version-2']],
  [['zk:/data'], ['/datalog/version-2']],
  [['zk:/data', './log:/datalog'], undefined],
])('a container with the volumes %j loses %j when it is replaced', async (volumes, lost) => {
  const services = { zk: { image: 'zookeeper:3.8', volumes } };
  const { pods } = await imported({ 'compose.yaml': `services: ${JSON.stringify(services)}` });
  expect(pods.get('zk')!.lostFolders).toEqual(lost);
});

test.each<Texts>([{}, { 'core-site.xml': site({ 'io.file.buffer.size': '8192' }) }])(
  'a `zoo.cfg` beside the manifests stands in for a missing ConfigMap, and not the defaults of the image',
  async (others) => {
    const servers = [0, 1, 2].map((at) => `server.${at + 1}=zk-${at}.peers:2888:3888;2181\n`);
    const volumes = 'volumes: [{ name: conf, configMap: { name: absent } }]';
    const text = manifests('', undefined, volumes)['all.yaml']!.replace(
      'ports:',
      'volumeMounts: [{ name: conf, mountPath: /conf }]\n          ports:',
    );
    const zooCfg = `dataDir=/data\ntickTime=2000\ninitLimit=5\nsyncLimit=77\n${servers.join('')}`;
    const { key } = await imported({ ...others, 'all.yaml': text, 'zoo.cfg': zooCfg });
    expect(key('zk-1', 'zoo.cfg', 'syncLimit')).toBe('77');
  },
);
