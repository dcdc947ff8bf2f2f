/** The fields of Kubernetes, Compose, Ambari and Cloudera Manager that change a host, a file or a variable. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of the formats

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { fillInPlaceholders } from '../../../features/import/placeholders.ts';
import { readSource } from '../../../features/import/read-source.ts';
import { PluginCatalog } from '../../../features/import/systems.ts';
import { ImportInput } from '../../../features/source-files/input.ts';
import { folderWith, imported, site, type Texts } from './support.ts';

const systems = await PluginCatalog.load();
const CONF = '/opt/hadoop/etc/hadoop';
const HDFS = 'hdfs-site.xml';
const KEY = 'dfs.replication';
const copies = (count: number | string) => site({ [KEY]: `${count}` });

/** What the source says, before any plugin completes it. */
function read(texts: Texts, path = '.') {
  const input = new ImportInput(join(folderWith(texts), path));
  const written = readSource(input, systems);
  const {
    machines = [],
    copies = [],
    assumptions = [],
  } = (written && fillInPlaceholders(input, systems, written)) ?? {};
  return {
    problems: input.problems.map(({ code }) => code),
    hosts: machines.map(({ name }) => name),
    machines,
    assumptions: assumptions.map(({ why }) => why).join(' '),
    key(host: string, key = KEY, file = HDFS) {
      const named = copies.filter(({ name }) => name === file);
      const copy =
        named.find(({ hosts }) => hosts?.includes(host)) ?? named.find(({ hosts }) => !hosts);
      return systems.keysIn(file, copy?.text ?? '').findLast((found) => found.key === key)?.value;
    },
  };
}

describe('Kubernetes', () => {
  const manifests = (...objects: object[]) => ({
    'all.yaml': objects.map((object) => stringify(object)).join('---\n'),
  });
  const map = (name: string, data: object, namespace?: string) => ({
    kind: 'ConfigMap',
    metadata: { name, namespace },
    data,
  });
  const set = (container: object, pod = {}, spec = {}, namespace?: string) => ({
    kind: 'StatefulSet',
    metadata: { name: 'nn', namespace },
    spec: {
      ...spec,
      template: {
        metadata: { labels: { app: 'nn' } },
        spec: {
          containers: [{ image: 'apache/hadoop:3', args: ['hdfs', 'namenode'], ...container }],
          ...pod,
        },
      },
    },
  });
  const volumes = ['a', 'b'].map((name) => ({ name, configMap: { name } }));
  const mountA = { name: 'a', mountPath: CONF };
  const secret = {
    kind: 'Secret',
    metadata: { name: 's' },
    data: { [HDFS]: btoa(copies(7)), count: btoa('7') },
  };
  const variable = `HDFS-SITE.XML_${KEY}`;

  test.each([
    [
      'a key that `subPath` mounts over a folder',
      set(
        { volumeMounts: [{ name: 'b', mountPath: `${CONF}/${HDFS}`, subPath: 'prod' }, mountA] },
        { volumes },
      ),
    ],
    [
      'the folder that the container names',
      set(
        {
          env: [{ name: 'HADOOP_CONF_DIR', value: '/own' }],
          volumeMounts: [{ name: 'b', mountPath: `/own/${HDFS}`, subPath: 'prod' }, mountA],
        },
        { volumes },
      ),
    ],
    [
      'a projected Secret',
      set(
        { volumeMounts: [mountA] },
        { volumes: [{ name: 'a', projected: { sources: [{ secret: { name: 's' } }] } }] },
      ),
    ],
    [
      'an item that an init container mounts',
      set(
        {},
        {
          initContainers: [{ volumeMounts: [{ name: 'b', mountPath: '/in' }] }],
          volumes: [{ name: 'b', configMap: { name: 'b', items: [{ key: 'prod', path: HDFS }] } }],
        },
      ),
    ],
    [
      'a prefix of variables',
      set({ envFrom: [{ prefix: 'HDFS-SITE.XML_', configMapRef: { name: 'b' } }] }),
    ],
    [
      'a variable from a Secret',
      set({
        env: [
          { name: 'N', valueFrom: { secretKeyRef: { name: 's', key: 'count' } } },
          { name: variable, value: '$(N)' },
        ],
      }),
    ],
    ['a flag of the daemon', set({ args: ['hdfs', 'namenode', `-D${KEY}=7`] })],
  ])('a pod has %s', (_name, pods) => {
    const stores = [
      map('a', { [HDFS]: copies(1) }),
      map('b', { prod: copies(7), [KEY]: '7' }),
      secret,
    ];
    expect(read(manifests(pods, ...stores)).key('nn-0')).toBe('7');
  });

  test('pods have their ordinals, their own names, and the ConfigMap of their namespace', () => {
    const env = [
      { name: 'HDFS-SITE.XML_own', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    ];
    const pods = (namespace: string) =>
      set(
        { env, volumeMounts: [mountA] },
        { volumes },
        { replicas: 2, ordinals: { start: 5 } },
        namespace,
      );
    const { hosts, key, assumptions } = read(
      manifests(
        pods('live'),
        map('a', { [HDFS]: copies(7) }, 'live'),
        pods('qa'),
        map('a', { [HDFS]: copies(1) }, 'qa'),
      ),
    );
    expect([hosts, key('nn-5'), key('nn-6', 'own')]).toEqual([['nn-5', 'nn-6'], '7', 'nn-6']);
    expect(assumptions).toContain('not read: `qa`');
  });

  test('the flags of `start-zookeeper` are keys, and say how many pods are servers', () => {
    const command = [
      'sh',
      '-c',
      'start-zookeeper \\\n --servers=3 --tick_time=700 --server_port=2999',
    ];
    const { key } = read(
      manifests(set({ image: 'k8s/zk', args: [], command }, {}, { replicas: 4 })),
    );
    expect(
      ['tickTime', 'server.3', 'server.4'].map((name) => key('nn-0', name, 'zoo.cfg')),
    ).toEqual(['700', 'nn-2:2999:3888', undefined]);
  });

  const env = [{ name: 'CORE-SITE.XML_fs.defaultFS', value: 'hdfs://front:80' }];
  const service = {
    kind: 'Service',
    metadata: { name: 'front' },
    spec: { ports: [{ port: 80, targetPort: 8020 }] },
  };

  test.each([
    ['import/missing-config-map', manifests(set({ volumeMounts: [mountA] }, { volumes }))],
    ['import/unsupported-field', manifests(set({ env }), service)],
    [
      'import/kustomization',
      { ...manifests(set({})), 'kustomization.yaml': 'replicas: [{name: nn, count: 2}]' },
    ],
  ])('what cannot be followed is %s', (code, texts) => {
    expect(read(texts).problems).toEqual([code]);
  });

  test('a pod whose command starts only a NameNode is given no DataNode', async () => {
    const pods = (script: string) =>
      manifests(set({ image: 'ours/h', args: [script], command: ['/bin/sh', '-c'] }));
    expect((await imported(pods('cp /in/* /etc && hdfs namenode'))).placed).toEqual({
      'nn-0': 'NameNode',
    });
    expect((await imported(pods('/boot; hdfs namenode'))).placed).toEqual({
      'nn-0': 'DataNode? NameNode',
    });
  });

  test('an `externalName` is another name of a pod', () => {
    const alias = {
      kind: 'Service',
      metadata: { name: 'head' },
      spec: { externalName: 'nn-0.nn.svc' },
    };
    expect(read(manifests(set({}), alias)).machines).toMatchObject([
      { aliases: expect.arrayContaining(['head']) },
    ]);
  });

  test('the resource of an operator is refused', () => {
    expect(() => read(manifests({ kind: 'ZookeeperCluster' }))).toThrow(
      /ZookeeperCluster.*operator/,
    );
  });
});

describe('Docker Compose', () => {
  const NN = { image: 'apache/hadoop:3', command: 'hdfs namenode' };
  const project = (services: object, top = {}) => ({
    'app/compose.yaml': stringify({ services, ...top }),
  });
  const FILES = { 'conf/hdfs-site.xml': copies(1), 'app/own.xml': copies(7) };

  test.each([
    ['a folder beside the project', { volumes: [`../conf:${CONF}`] }, '1'],
    [
      'a file that hides one of a folder',
      { volumes: [`./own.xml:${CONF}/${HDFS}`, `../conf:${CONF}`] },
      '7',
    ],
    [
      'nothing of a folder that a volume hides',
      { volumes: ['..:/opt/etc', 'data:/opt/etc/conf'] },
      undefined,
    ],
    ['a folder below one beside the project', { volumes: ['..:/opt/etc'] }, '1'],
    [
      'no file that is mounted where its image does not look',
      { volumes: [`./own.xml:/tmp/${HDFS}`] },
      undefined,
    ],
    [
      'a file that its command copies',
      { volumes: [`./own.xml:/tmp/${HDFS}`], command: 'sh -c "cp /tmp/* .; hdfs namenode"' },
      '7',
    ],
    ['a secret', { secrets: [{ source: 'own', target: `${CONF}/${HDFS}` }] }, '7'],
  ])('a service has %s', (_name, fields, value) => {
    const texts = project({ nn: { ...NN, ...fields } }, { secrets: { own: { file: 'own.xml' } } });
    expect(read({ ...FILES, ...texts }, 'app').key('nn')).toBe(value);
  });

  test('services in the network of their machine are one host, with what their hooks start', () => {
    const { machines } = read(
      project({
        nn: { ...NN, network_mode: 'host', post_start: [{ command: 'hdfs --daemon start zkfc' }] },
        dn: { ...NN, command: 'hdfs datanode', network_mode: 'host' },
      }),
    );
    expect(machines).toMatchObject([
      { name: 'nn', roles: ['NameNode', 'DFSZKFailoverController'] },
      { name: 'nn', roles: ['DataNode'] },
    ]);
  });

  const environment = { 'CORE-SITE.XML_fs.defaultFS': 'hdfs://nn' };

  test.each([
    ['import/unsupported-field', { network_mode: 'none' }],
    ['import/external-file', { configs: [{ source: 'far', target: `/${HDFS}` }] }],
    ['import/missing-file', { volumes: [`./gone.xml:${CONF}/${HDFS}`] }],
    ['import/remote-file', { extends: { file: 'oci://lib/base', service: 'dn' } }],
    ['import/no-network', { environment, networks: ['other'] }],
  ])('what cannot be followed is %s', (code, fields) => {
    const dn = { ...NN, command: 'hdfs datanode', ...fields };
    expect(
      read(project({ nn: NN, dn }, { configs: { far: { external: true } } })).problems,
    ).toEqual([code]);
  });

  test('a machine that the files name is refused, unless `extra_hosts` says which service it is', async () => {
    const nn = { ...NN, environment: { 'CORE-SITE.XML_fs.defaultFS': 'hdfs://big' } };
    await expect(imported(project({ nn: { ...nn, network_mode: 'host' } }))).rejects.toMatchObject({
      code: 'import/unknown-nodes',
    });
    const known = {
      ...nn,
      extra_hosts: ['big:10.0.0.5'],
      networks: { a: { ipv4_address: '10.0.0.5' } },
    };
    expect((await imported(project({ nn: known }))).plan.hosts[0]).toMatchObject({
      name: 'nn',
      aliases: ['big'],
    });
  });

  describe('placeholders', () => {
    const own = { image: 'ours/hdfs', command: 'boot namenode', environment: { N: 7 } };
    const mounted = { ...own, volumes: [`./${HDFS}:${CONF}/${HDFS}`] };

    test.each([
      ['${env.N:-1}', ''],
      ['${N}', ''],
      ['${UNSET:-7}', ''],
      ['{{ .Env.N }}', ''],
      ['COPIES', `sed -i "s/COPIES/$N/g" $DIR/${HDFS}`],
      ['${M}', 'export M="${M:-7}"'],
      ['@copies@', "sed -e 's|@copies@|7|' -i *.xml"],
    ])('%s is filled in', (placeholder, script) => {
      const texts = {
        ...project({ nn: mounted }),
        [`app/${HDFS}`]: copies(placeholder),
        'app/boot.sh': script,
      };
      expect(read(texts).key('nn')).toBe('7');
    });

    test.each([
      ['${UNSET}', ''],
      ['${M}', 'M=1\nM=2'],
      ['<%= copies %>', ''],
      ['COPIES', 'sed -i "s/COPIES/$(nproc)/" *.xml'],
    ])('%s is refused', (placeholder, script) => {
      const texts = {
        ...project({ nn: mounted }),
        [`app/${HDFS}`]: copies(placeholder),
        'app/boot.sh': script,
      };
      expect(new Set(read(texts).problems)).toEqual(new Set(['import/placeholder']));
    });

    test('a template of the image becomes its file, and each host fills in its own name', () => {
      const template = site({ [KEY]: 'N_COPIES', 'dfs.datanode.hostname': '${HOSTNAME}' });
      const nn = { ...own, environment: { N_COPIES: 7 }, scale: 2 };
      const { key } = read({ ...project({ nn }), [`app/image/${HDFS}.template`]: template });
      expect([key('nn-1'), key('nn-2', 'dfs.datanode.hostname')]).toEqual(['7', 'nn-2']);
    });

    test('references to keys, paths and the templates of the distribution are none', () => {
      const text = site({ copies: '2', [KEY]: '${copies}', 'dfs.namenode.name.dir': '$DATA/nn' });
      const { problems, assumptions } = read({
        [HDFS]: text,
        'mapred-site.xml.template': site({}),
      });
      expect([problems, assumptions]).toEqual([[], '']);
    });

    test('a folder of templates is refused as one', () => {
      expect(() => read({ [`${HDFS}.j2`]: copies('{{ n }}') })).toThrow(/only templates/);
    });
  });
});

describe('Ambari', () => {
  const group = (name: string, cardinality: string, component: object = { name: 'DATANODE' }) => ({
    name,
    cardinality,
    components: [component],
  });
  const quorum = '%HOSTGROUP::spare%:2181,%HOSTGROUP::few%:2181';
  const plan = {
    'plan.json': JSON.stringify({
      configurations: [{ 'core-site': { 'ha.zookeeper.quorum': quorum } }],
      host_groups: [
        group('few', '1-2'),
        group('spare', '0+'),
        group('idle', '1', { name: 'NAMENODE', provision_action: 'INSTALL_ONLY' }),
      ],
    }),
  };
  const template = { host_groups: [{ name: 'few', hosts: [{ fqdn: 'ash' }] }] };

  test('a range limits the hosts of a group, and a component that is only installed does not run', () => {
    const { hosts, machines } = read(plan);
    expect(hosts.filter((name) => name.startsWith('few'))).toEqual(['few-1', 'few-2']);
    expect(machines.at(-1)).toMatchObject({ name: 'idle', roles: [], countFrom: undefined });
  });

  test('a group that the template leaves out has no hosts', () => {
    const { hosts, key } = read({ ...plan, 'hosts.json': JSON.stringify(template) });
    expect([hosts, key('ash', 'ha.zookeeper.quorum', 'core-site.xml')]).toEqual([
      ['ash'],
      'ash:2181',
    ]);
  });

  test('a template that lets Ambari replace values is refused', () => {
    const replacing = JSON.stringify({
      ...template,
      config_recommendation_strategy: 'ALWAYS_APPLY',
    });
    expect(read({ ...plan, 'hosts.json': replacing }).problems).toEqual([
      'import/unsupported-field',
    ]);
  });
});

describe('Cloudera Manager', () => {
  const items = (value: string) => ({ items: [{ name: 'dfs_replication', value }] });
  const role = (hostId: string, group: string, config?: object) => ({
    type: 'DATANODE',
    hostRef: { hostId },
    roleConfigGroupRef: { roleConfigGroupName: group },
    config,
  });
  const deployment = (service: object) => ({
    'cm.json': JSON.stringify({
      clusters: [{ services: [{ type: 'HDFS', ...service }] }],
      hosts: ['a', 'b', 'c', 'd'].map((hostId) => ({ hostId })),
    }),
  });

  test('a role has its own settings, then those of its group, and none of another group', () => {
    const { key, hosts } = read(
      deployment({
        roles: [
          role('a', 'base'),
          role('b', 'big'),
          role('c', 'big', items('3')),
          role('d', 'bare'),
        ],
        roleConfigGroups: Object.entries({ base: items('1'), big: items('2'), bare: {} }).map(
          ([name, config]) => ({ name, roleType: 'DATANODE', config }),
        ),
      }),
    );
    expect(hosts.map((host) => key(host))).toEqual(['1', '2', '3', undefined]);
  });

  test('the first versions of the API have settings for each type, and a safety valve wins', () => {
    const valve = {
      name: 'hdfs_service_config_safety_valve',
      value: copies(9).replace(/<\/?configuration>/g, ''),
    };
    const older = (own: object[]) =>
      read(
        deployment({
          roles: [role('a', '')],
          config: { items: own, roleTypeConfigs: [{ roleType: 'DATANODE', ...items('2') }] },
        }),
      );
    expect([older([]).key('a'), older([valve]).key('a')]).toEqual(['2', '9']);
  });

  test('a template has variables and ranges of hosts', () => {
    const group = {
      refName: 'dn',
      roleType: 'DATANODE',
      configs: [{ name: 'dfs_replication', variable: 'n' }],
    };
    const { hosts, key } = read({
      'cm.json': JSON.stringify({
        services: [{ serviceType: 'HDFS', roleConfigGroups: [group] }],
        hostTemplates: [{ refName: 'w', roleConfigGroupsRefNames: ['dn'] }],
        instantiator: {
          hosts: [{ hostNameRange: 'w[09-10].x', hostTemplateRefName: 'w' }],
          variables: [{ name: 'n', value: '2' }],
        },
      }),
    });
    expect([hosts, key('w10.x')]).toEqual([['w09.x', 'w10.x'], '2']);
  });
});
