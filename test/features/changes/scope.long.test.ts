/** What concerns a daemon and is no key, Java option or host keeps the gate from passing, unless it is known to be harmless. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listObjections } from '../../../features/changes/gate.ts';
import { readUserCluster } from '../../../features/trials/target.ts';
import { project, zooCfg } from '../assess/project.ts';
import { compose, planned } from '../rehearse/planned.ts';
import { change } from '../rehearse/project.ts';

/** The paths that block the gate. `«a|b»` is `a` in OLD and `b` in NEW. */
async function obstacles(files: Record<string, string>): Promise<string[]> {
  const side = (pick: string) =>
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [name, text.replace(/«(.*?)\|(.*?)»/gs, pick)]),
    );
  const { changes, context } = await planned(side('$1'), side('$2'));
  const risks = listObjections(changes(), context.subject, []).filter(
    ({ weight }) => weight !== 'note',
  );
  return [...new Set(risks.flatMap(({ name, paths = [name] }) => paths))].sort();
}

function manifests({ labels = '', pod = '', server = '', variables = '', more = [''] }) {
  const set = `kind: StatefulSet
metadata: { name: zk, labels: { «|tier: data» } }
spec:
  serviceName: peers
  replicas: 3
  selector: { matchLabels: { app: zk } }
  volumeClaimTemplates: [{ metadata: { name: data } }]
  template:
    metadata: { labels: { app: zk, ${labels} } }
    spec:
      ${pod}
      containers:
        - name: server
          image: zookeeper:3.8.4
          command: [sh, -c, start-zookeeper --servers=3]
          env: [${variables}]
          volumeMounts: [{ name: data, mountPath: /var/lib/zookeeper }]
          ${server}`;
  const peers = object('Service', 'peers', 'spec: { clusterIP: None, selector: { app: zk } }');
  return { 'zk.yaml': [peers, set, ...more].join('\n---\n') };
}

function object(kind: string, name: string, rest: string): string {
  return `kind: ${kind}\nmetadata: { name: ${name} }\n${rest}`;
}

const added = (...parts: Parameters<typeof object>) => `«|${object(...parts)}»`;
const web = (app: string) =>
  `spec: { template: { metadata: { labels: { app: ${app} } }, spec: { containers: [{ name: a, image: shop }] } } }`;
const POD = 'StatefulSet/zk.spec.template';
const SERVER = `${POD}.spec.containers.server`;

test('Kubernetes: what changes, mounts or selects a daemon is named with its whole path', async () => {
  const files = manifests({
    labels: '«role: voter, |»«|sidecar.istio.io/inject: "true"»',
    pod: `volumes: [{ name: j, configMap: { name: logins } }]
      terminationGracePeriodSeconds: «30|0»`,
    server: `resources: { limits: { cpu: «2|2m», memory: 1Gi }, requests: { memory: «1Gi|2Gi» } }
          livenessProbe: { tcpSocket: { port: «2181|2182» } }`,
    variables: '«|{ name: OTHER, value: "no" }»',
    more: [
      object(
        'Service',
        'clients',
        'spec: { selector: { role: voter }, ports: [{ port: 2181, targetPort: «2181|2182» }] }',
      ),
      object('Service', 'lost', 'spec: { selector: { app: «zk|other» } }'),
      object('ConfigMap', 'logins', 'data: { users.conf: "«a|b»\\n" }'),
      object('NetworkPolicy', 'wider', 'spec: { podSelector: { «matchLabels: { app: web }|» } }'),
      added('NetworkPolicy', 'closed', 'spec: { podSelector: {}, policyTypes: [Ingress] }'),
      added(
        'PodDisruptionBudget',
        'all',
        'spec: { minAvailable: 3, selector: { matchLabels: { app: zk } } }',
      ),
      added('LimitRange', 'small', 'spec: { limits: [{ max: { memory: 64Mi } }] }'),
      added('Deployment', 'twin', web('zk')),
    ],
  });
  expect(await obstacles(files)).toEqual(
    [
      `${POD}.metadata.labels.role`,
      `${POD}.metadata.labels.sidecar.istio.io/inject`,
      `${POD}.spec.terminationGracePeriodSeconds`,
      `${SERVER}.resources.limits.cpu`,
      `${SERVER}.resources.requests.memory`,
      `${SERVER}.livenessProbe.tcpSocket.port`,
      `${SERVER}.env.OTHER`,
      'Service/clients.spec.ports.0.targetPort',
      'Service/lost.spec.selector.app',
      'ConfigMap/logins.data.users.conf',
      'NetworkPolicy/wider.spec.podSelector',
      'NetworkPolicy/wider.spec.podSelector.matchLabels.app',
      'NetworkPolicy/closed',
      'PodDisruptionBudget/all',
      'LimitRange/small',
      'Deployment/twin',
    ].sort(),
  );
});

test('Kubernetes: harmless changes, and the objects of other programs, pass', async () => {
  const files = manifests({
    labels: '«|team: data, app.kubernetes.io/part-of: bus»',
    pod: '«|terminationGracePeriodSeconds: 120»',
    server: `resources: { limits: { cpu: «1|2», memory: «1Gi|4Gi» }, requests: { cpu: «250m|1»«|, memory: 2Gi» } }
          livenessProbe: { tcpSocket: { port: 2181 }«|, failureThreshold: 6» }`,
    more: [
      added('Deployment', 'web', web('web')),
      added('Service', 'web', 'spec: { selector: { app: web } }'),
      added('ConfigMap', 'dashboards', 'data: { a: b }'),
      added('ServiceMonitor', 'zk', 'spec: { selector: { matchLabels: { app: zk } } }'),
    ],
  });
  expect(await obstacles(files)).toEqual([]);
});

const oneServer = (fields: string, variables: string, rest: string) => ({
  'compose.yaml': `services:
  zk:
    image: zookeeper:3.8.4
    volumes: [data:/data, ./secure:/secure]
    environment: { ZOO_MY_ID: 1, ${variables} }
    ${fields}
${rest}`,
});

test('Compose: what changes a daemon, its volumes or its files is named with its whole path', async () => {
  const files = oneServer(
    `«ports: ["2181:2181"]|pids_limit: 5»
    healthcheck: { test: «"true"|"false"» }`,
    '«|ZOO_FORCE_SYNC: "no"»',
    `  app: { image: shop, depends_on: { zk: { condition: service_healthy } }, environment: { STORE: "«zk|kz»:2181" } }
«|  sweeper: { image: busybox, volumes: [data:/old] }»
volumes: { data: { name: «prod|live» } }
«|name: other»`,
  );
  expect(await obstacles({ ...files, 'secure/users.conf': '«a|b»\n' })).toEqual([
    'name',
    'secure/users.conf',
    'services.app.environment.STORE',
    'services.sweeper',
    'services.zk.environment.ZOO_FORCE_SYNC',
    'services.zk.healthcheck.test',
    'services.zk.pids_limit',
    'services.zk.ports',
    'volumes.data.name',
  ]);
});

test('Compose: harmless changes, and the services and files of other programs, pass', async () => {
  const files = oneServer(
    `mem_limit: «1g|2g»
    cpus: «0.5|2»
    «|labels: { team: data }
    stop_grace_period: 1m
    healthcheck: { test: "true" }
    logging: { driver: json-file, options: { max-size: 10m } }»`,
    '«|ZOO_TICK_TIME: 2000, ZOO_MAX_CLIENT_CNXNS: 100»',
    `  app: { image: shop, volumes: [./site:/site], environment: { STORE: "zk:2181«|,zk:2182»", MODE: «a|b» } }
«|  metrics: { image: zookeeper-exporter, command: [--zk-hosts=zk:2181], ports: ["9141:9141"], restart: always }»
volumes: { data: {} }`,
  );
  const others = { 'secure/users.conf': 'a\n', 'site/index.html': '«a|b»\n', Makefile: '«a|b»\n' };
  expect(await obstacles({ ...files, ...others })).toEqual([]);
});

test('in a folder, a file beside the configuration and a variable of a script are outside the scope', async () => {
  const files = {
    'etc/zoo.cfg': zooCfg(['z1', 'z2', 'z3']),
    'etc/java.env': 'export JAVA_HOME=/opt/java«|/bin/java»\n',
    'etc/users.conf': '«a|b»\n',
    'etc/playbook.yaml': 'a: «1|2»\n',
    'tools/backup.sh': 'export KEEP=«7|14»\n',
    'tools/report.py': '«a|b»\n',
  };
  expect(await obstacles(files)).toEqual(['JAVA_HOME', 'etc/users.conf']);
});

test('a mounted file is compared also if the Compose file is named', async () => {
  const { folder } = project({
    ...oneServer('', '', 'volumes: { data: {} }'),
    'secure/a.jks': 'a',
  });
  const user = await readUserCluster(join(folder, 'compose.yaml'));
  expect('problems' in user ? [] : [...user.sourceTexts().keys()]).toContain('secure/a.jks');
});

test('a change outside the scope is accepted by its name, by its paths, or by a setting', async () => {
  const here = change(compose([]), {
    'compose.yaml': compose([])['compose.yaml']!.replace('image:', 'pids_limit: 5\n    image:'),
  });
  const gate = (...flags: string[]) =>
    here.run('assess', 'new', '--against', 'old', '--only', 'is killed', '-j', '1', ...flags);
  expect(await gate()).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('`services.z1.pids_limit`'),
  });
  expect((await gate('--accept', 'pids_limit=tried')).code).toBe(0);
  expect((await gate('--accept', 'services.z1.pids_limit=tried')).code).toBe(0);
  here.write('quorate.config.yaml', 'outOfScope: note\n');
  expect(await gate()).toMatchObject({ code: 0, stdout: expect.stringContaining('not evaluated') });
});

test('Kubernetes: an annotation, a label or a port that something acts on is not harmless', async () => {
  const files = manifests({
    server: `ports: [{ name: client, containerPort: 2181«|, protocol: UDP» }«|, { name: prometheus-metrics, containerPort: 7000 }, { name: admin, containerPort: 8080, protocol: TCP }»]`,
    more: [
      'kind: PersistentVolume\nmetadata: { name: disk, labels: { speed: «fast|slow» } }',
      object(
        'PersistentVolumeClaim',
        'data-zk-0',
        'spec: { selector: { matchLabels: { speed: fast } } }',
      ),
    ],
  });
  const annotated = files['zk.yaml'].replace(
    'name: zk, ',
    'name: zk, «|annotations: { helm.sh/hook: pre-install, example.com/owner: data }, »',
  );
  expect(await obstacles({ 'zk.yaml': annotated })).toEqual([
    'PersistentVolume/disk.metadata.labels.speed',
    'StatefulSet/zk.metadata.annotations.helm.sh/hook',
    `${SERVER}.ports.client.protocol`,
    `${SERVER}.ports.prometheus-metrics.name`,
  ]);
});

test('Compose: a label, a limit or a rotation that does not fit the rest is not harmless', async () => {
  const files = oneServer(
    `mem_limit: «1g|2g»
    memswap_limit: 1g
    «|labels: { autoheal: "true" }»
    logging: { driver: journald«|, options: { max-size: 10m }» }`,
    '',
    `  healer: { image: healer, volumes: [/var/run/docker.sock:/var/run/docker.sock] }
volumes: { data: {} }`,
  );
  expect(await obstacles(files)).toEqual([
    'services.zk.labels.autoheal',
    'services.zk.logging.options.max-size',
    'services.zk.mem_limit',
  ]);
});

test.each([
  ['«-XX:MaxDirectMemorySize=32g|»', ['-XX:MaxDirectMemorySize']],
  ['«-Xss8m|»', ['-Xss']],
  ['«|-XX:MaxDirectMemorySize=2g» «-XX:MaxMetaspaceSize=256m|»', []],
])("a limit of Java's memory that comes or goes: %s", async (options, expected) => {
  const script = `export SERVER_JVMFLAGS="-Xmx1g ${options}"\n`;
  expect(await obstacles({ 'zoo.cfg': zooCfg(['z1']), 'java.env': script })).toEqual(expected);
});

test('the variable for extra keys is no key itself', async () => {
  const { accounts } = await planned(compose([]), compose(['ZOO_CFG_EXTRA=snapCount=200000']));
  expect(Object.keys(accounts)).toContain('snapCount');
  expect(Object.keys(accounts)).not.toContain('EXTRA');
});
