import { expect, test } from 'vitest';
import {
  describeFolderDoubts,
  describeFolderRisk,
  listFolderRisks,
} from '../../../features/import/index.ts';
import { readUserCluster } from '../../../features/trials/target.ts';
import { folderWith, imported, site, type Texts } from './support.ts';

const CONF = './conf:/opt/hadoop/etc/hadoop';
const IMAGE = 'image: apache/hadoop:3.3.6';
const DATA_DIR = 'dfs.datanode.data.dir';

interface Project {
  /** The fields of the service `w`, besides its volumes. */
  readonly service?: string;
  readonly volumes?: readonly string[];
  readonly core?: Texts;
  readonly hdfs?: Texts;
  readonly files?: Texts;
}

function compose(project: Project): Texts {
  const { service = `${IMAGE}, command: hdfs datanode`, volumes = [], core, hdfs, files } = project;
  return {
    'compose.yaml': `services:
  nn: { ${IMAGE}, command: hdfs namenode, volumes: [${CONF}, names:/names] }
  w: { ${service}, volumes: ${JSON.stringify([CONF, ...volumes])} }
`,
    'conf/core-site.xml': site({ 'fs.defaultFS': 'hdfs://nn:8020', ...core }),
    'conf/hdfs-site.xml': site({ 'dfs.namenode.name.dir': '/names', ...hdfs }),
    ...files,
  };
}

async function fatesOn(host: string, texts: Texts): Promise<string[]> {
  const { folders = [] } = (await imported(texts)).pods.get(host)!;
  return folders.map(({ configured, fate }) => `${configured} ${fate}`);
}

async function risksOf(texts: Texts) {
  return listFolderRisks((await imported(texts)).pods).map(describeFolderRisk);
}

test('a risk names the folder, its property, the volume beside it, the loss and both remedies', async () => {
  const [risk, ...others] = await risksOf(
    compose({ volumes: ['blocks:/srv/hdfs/blocks'], hdfs: { [DATA_DIR]: 'file:///srv/blocks/' } }),
  );

  expect(others).toEqual([]);
  expect(risk!.why).toMatch(/`w` deletes its HDFS blocks: `\/srv\/blocks` is not on a volume/);
  expect(Object.fromEntries(risk!.details)).toEqual({
    'Set by': expect.stringMatching(/^`dfs.datanode.data.dir` \(.*conf\/hdfs-site.xml:3\)$/),
    Volume: expect.stringMatching(/`blocks` .* `\/srv\/hdfs\/blocks`.*hadoop:3.3.6` are unknown/),
  });
  expect(risk!.fix).toMatch(/at `\/srv\/blocks`, or .* to `\/srv\/hdfs\/blocks`.* First copy/);
});

test('no folder is moved to a volume that another container mounts too', async () => {
  const [risk] = await risksOf(compose({ volumes: ['names:/srv/x'], hdfs: { [DATA_DIR]: '/d' } }));
  expect(risk!.fix).toMatch(/^Mount a volume at `\/d`\. /);
});

test('no folder is moved to a read-only volume', async () => {
  const [risk] = await risksOf(compose({ volumes: ['v:/srv/x:ro'], hdfs: { [DATA_DIR]: '/d' } }));
  expect(risk!.fix).toMatch(/^Mount a volume at `\/d`\. /);
});

test('a move names the variables that refer to the folder', async () => {
  const service = `${IMAGE}, command: hdfs datanode, environment: [ENSURE_DIR=/d/current]`;
  const [risk] = await risksOf(
    compose({ service, volumes: ['v:/srv'], hdfs: { [DATA_DIR]: '/d' } }),
  );
  expect(risk!.fix).toContain('must include `ENSURE_DIR`');
});

test("an image's volume hides the user's at its parent", async () => {
  const project = { service: 'image: bde2020/hadoop-datanode', volumes: ['v:/hadoop'] };
  const [risk] = await risksOf(compose(project));
  expect(risk!.why).toMatch(/compose down.*`\/hadoop\/dfs\/data` is only on an anonymous volume/);
});

test('a name folder with a kept copy is an outage, not a loss of data', async () => {
  const { pods } = await imported(compose({ hdfs: { 'dfs.namenode.name.dir': '/names,/second' } }));
  expect(listFolderRisks(pods).filter(({ hosts }) => hosts[0] === 'nn')).toMatchObject([
    { harm: 'outage' },
  ]);
});

test('a kept copy of the image is no copy of the edit log', async () => {
  const hdfs = { 'dfs.namenode.name.dir': '/names,/fast', 'dfs.namenode.edits.dir': '/fast' };
  const [worst] = listFolderRisks((await imported(compose({ hdfs }))).pods);
  expect(worst).toMatchObject({
    harm: 'data-loss',
    folder: { property: { key: 'dfs.namenode.edits.dir' } },
  });
});

test("no folder is moved in a file that also sets another container's", async () => {
  const texts = compose({ volumes: ['v:/srv/x'], hdfs: { [DATA_DIR]: '/d' } });
  const healthy = `  w2: { ${IMAGE}, command: hdfs datanode, volumes: [${CONF}, v2:/d] }\n`;
  const [risk] = await risksOf({ ...texts, 'compose.yaml': texts['compose.yaml'] + healthy });
  expect(risk!.fix).toMatch(/^Mount a volume at `\/d`\. /);
});

test.each([
  ['{ name: d }', '', 'lost'],
  ['{ name: d, csi: { driver: acme } }', '', 'unknown'],
  ['{ name: d, emptyDir: {} }', '{ metadata: { name: d } }', 'kept'],
])('the volume %s of a pod with the claim templates [%s] is %s', async (volume, claims, fate) => {
  const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: zk
  volumeClaimTemplates: [${claims}]
  template:
    spec:
      volumes: [${volume}]
      containers:
        - { name: zk, image: zookeeper:3.8, volumeMounts: [{ name: d, mountPath: /data }] }
`;
  expect(await fatesOn('zk-0', { 'zk.yaml': manifest })).toContain(`/data ${fate}`);
});

test('a named volume in memory keeps nothing', async () => {
  const texts = compose({ volumes: ['v:/d'], hdfs: { [DATA_DIR]: '/d' } });
  const volumes = 'volumes: { v: { driver_opts: { type: tmpfs, device: tmpfs } } }';
  expect(await fatesOn('w', { ...texts, 'compose.yaml': texts['compose.yaml'] + volumes })).toEqual(
    ['/d lost'],
  );
});

test('containers without any volume lose their folders, wherever their image has them', async () => {
  const { pods } = await imported({
    'compose.yaml': 'services: { master: { image: acme/hadoop }, slave1: { image: acme/hadoop } }',
    'core-site.xml': site({ 'fs.defaultFS': 'hdfs://master:8020' }),
    workers: 'slave1',
  });
  expect(listFolderRisks(pods).flatMap(({ hosts }) => hosts)).toEqual(['master', 'slave1']);
});

test.each<[string, Project, string[]]>([
  [
    'a symbolic link',
    {
      service: 'build: ., command: hdfs datanode',
      volumes: ['v:/data'],
      hdfs: { [DATA_DIR]: '/d' },
      files: { Dockerfile: 'FROM debian\nRUN ln -s /data /d' },
    },
    ['/d unknown'],
  ],
  [
    'a symbolic link that leads to no volume either',
    {
      service: 'build: ., command: hdfs datanode',
      volumes: ['v:/data'],
      hdfs: { [DATA_DIR]: '/opt/hadoop/d' },
      files: { Dockerfile: 'FROM debian\nRUN ln -s /opt/hadoop-3.3.6 /opt/hadoop' },
    },
    ['/opt/hadoop/d lost'],
  ],
  [
    'a symbolic link through which the volume is mounted too',
    {
      service: 'build: ., command: hdfs datanode',
      volumes: ['v:/opt/hadoop/d'],
      hdfs: { [DATA_DIR]: '/opt/hadoop/d' },
      files: { Dockerfile: 'FROM debian\nRUN ln -s hadoop-3.3.6 /opt/hadoop' },
    },
    ['/opt/hadoop/d kept'],
  ],
  [
    'a symbolic link to a variable',
    {
      service: 'build: ., command: hdfs datanode',
      volumes: ['v:/data'],
      hdfs: { [DATA_DIR]: '/d' },
      files: { Dockerfile: 'FROM debian\nRUN ln -s $DATA /d' },
    },
    ['/d unknown'],
  ],
  ...[
    '/scratch/d /data/',
    '"$SCRATCH"/d /data/d',
    '~/d /data/d',
    '-f /scratch/d /data/d',
    '/x /data; ln -s /y /x/d',
  ].map((operands): [string, Project, string[]] => [
    `the link ${operands}, which may lead off the volume`,
    {
      service: 'build: ., command: hdfs datanode',
      volumes: ['v:/data'],
      hdfs: { [DATA_DIR]: '/data/d' },
      files: { Dockerfile: `FROM debian\nRUN ln -s ${operands}` },
    },
    ['/data/d unknown'],
  ]),
  ...['{ D: /other }', '[D=/other]'].map((args): [string, Project, string[]] => [
    `the build arguments ${args}`,
    {
      service: `build: { context: ., args: ${args} }, command: hdfs datanode`,
      hdfs: { [DATA_DIR]: '/d' },
      files: { Dockerfile: 'FROM debian\nARG D=/d\nVOLUME $D' },
    },
    ['/d lost'],
  ]),
  [
    "an override file's mount at the same path",
    {
      volumes: ['v:/d'],
      hdfs: { [DATA_DIR]: '/d' },
      files: {
        'compose.override.yaml': 'services: { w: { volumes: [{ type: tmpfs, target: /d/ }] } }',
      },
    },
    ['/d lost'],
  ],
  ['a longer name', { volumes: ['v:/data'], hdfs: { [DATA_DIR]: '/data2' } }, ['/data2 lost']],
  [
    'one of two folders',
    { volumes: ['v:/a'], hdfs: { [DATA_DIR]: '[SSD]file:///a/1, /b' } },
    ['/a/1 kept', '/b lost'],
  ],
  [
    'a default under hadoop.tmp.dir',
    { volumes: ['v:/data'], core: { 'hadoop.tmp.dir': '/var/h' } },
    ['/var/h/dfs/data lost'],
  ],
  [
    "a default that depends on the daemon's user",
    { volumes: ['v:/tmp/hadoop-root'] },
    [`/tmp/hadoop-\${user.name}/dfs/data unknown`],
  ],
  [
    'a mount inside the folder',
    { volumes: ['v:/d/current'], hdfs: { [DATA_DIR]: '/d' } },
    ['/d kept'],
  ],
  [
    "the folder of Big Data Europe's image",
    { service: 'image: bde2020/hadoop-datanode', volumes: ['v:/hadoop/dfs/data'] },
    ['/hadoop/dfs/data kept'],
  ],
])('a folder is held against the volumes: %s', async (_, project, fates) => {
  expect(await fatesOn('w', compose(project))).toEqual(fates);
});

test.each([
  ['FROM debian:12\nENV D /srv\nVOLUME ["$D/blocks"]', 'anonymous', undefined],
  ['FROM debian:12 AS base\nVOLUME /x /srv\nFROM base', 'anonymous', undefined],
  ['FROM debian:12 AS other\nVOLUME /srv\nFROM debian:12', 'lost', undefined],
  ['ARG BASE=acme/hadoop\nFROM $BASE\n# VOLUME /srv', 'lost', 'acme/hadoop'],
])('the volumes of the Dockerfile %j count', async (Dockerfile, fate, unknownImage) => {
  const service = 'build: ., command: hdfs datanode';
  const texts = compose({ service, hdfs: { [DATA_DIR]: '/srv/blocks' }, files: { Dockerfile } });
  const { pods } = await imported(texts);

  expect(pods.get('w')!.folders).toMatchObject([{ fate, unknownImage }]);
  expect(describeFolderDoubts(pods).join()).toMatch(fate === 'lost' ? /^$/ : /compose down/);
});

test.each<[string, Texts, string[]]>([
  ['hdfs secondarynamenode', {}, ['/t/dfs/namesecondary lost']],
  ['yarn resourcemanager', { 'yarn.resourcemanager.recovery.enabled': 'true' }, []],
  [
    'yarn resourcemanager',
    {
      'yarn.resourcemanager.recovery.enabled': 'true',
      'yarn.resourcemanager.fs.state-store.uri': 'file:///rm',
    },
    ['/rm lost'],
  ],
  [
    'yarn resourcemanager',
    {
      'yarn.resourcemanager.recovery.enabled': 'true',
      'yarn.resourcemanager.store.class':
        'org.apache.hadoop.yarn.server.resourcemanager.recovery.LeveldbRMStateStore',
    },
    ['/t/yarn/system/rmstore lost'],
  ],
  ['yarn nodemanager', {}, []],
  [
    'yarn nodemanager',
    { 'yarn.nodemanager.recovery.enabled': 'true' },
    ['/t/yarn-nm-recovery lost'],
  ],
])('`%s` with %j has these folders', async (command, yarn, fates) => {
  const texts = compose({
    service: `${IMAGE}, command: ${command}`,
    core: { 'hadoop.tmp.dir': '/t' },
    files: { 'conf/yarn-site.xml': site({ 'yarn.resourcemanager.hostname': 'w', ...yarn }) },
  });
  expect(await fatesOn('w', texts)).toEqual(fates);
});

test('an HBase in one process is simulated on its container, whose root directory is checked', async () => {
  const texts = {
    'compose.yaml': `services:
  app: { image: acme/app }
  db: { image: acme/hbase, volumes: [./hbase-site.xml:/opt/hbase/conf/hbase-site.xml, d:/data] }
`,
    'hbase-site.xml': site({ 'hbase.rootdir': 'file:///var/hbase' }),
  };
  const { placed, assumed } = await imported(texts);

  expect(Object.keys(placed)).toEqual(['db']);
  expect(assumed.map(({ code }) => code)).toContain('hbase-in-several-processes');
  expect((await risksOf(texts)).map(({ why }) => why)).toEqual([
    expect.stringContaining('the tables of HBase: `/var/hbase`'),
  ]);
});

test("a project's correction of a folder counts", async () => {
  const folder = folderWith({
    ...compose({ volumes: ['v:/kept'], hdfs: { [DATA_DIR]: '/kept' } }),
    'cluster.yaml': `source: ./compose.yaml\nconf: { hdfs-site.xml: { ${DATA_DIR}: /other } }\n`,
  });
  const target = await readUserCluster(`${folder}/cluster.yaml`);
  expect('pods' in target && target.pods.get('w')!.lostFolders).toEqual(['/other']);
});

test.each([
  ['image: acme/zookeeper, environment: [ZOO_CFG_EXTRA=dataLogDir=/log]', '/log lost'],
  ['image: acme/zookeeper, command: start-zookeeper --data_log_dir=/log', '/log lost'],
  ['image: mirror.gcr.io/library/zookeeper:3.9', '/datalog lost'],
  ['image: public.ecr.aws/docker/library/zookeeper', '/datalog lost'],
  ['image: public.ecr.aws/bitnami/zookeeper', '/bitnami/zookeeper/data lost'],
  [
    'image: registry.k8s.io/kubernetes-zookeeper:1.0, command: start-zookeeper --servers=1',
    '/var/lib/zookeeper/data lost',
  ],
  ['image: registry.example.com/zookeeper', '/datalog unknown'],
  ['image: ghcr.io/acme/zookeeper', '/datalog unknown'],
  ['image: acme/library/zookeeper', '/datalog unknown'],
])('with a volume at /data, a service with `%s` has %s', async (service, fate) => {
  const texts = { 'compose.yaml': `services: { zk: { ${service}, volumes: ['d:/data'] } }` };
  expect(await fatesOn('zk', texts)).toContain(fate);
});
