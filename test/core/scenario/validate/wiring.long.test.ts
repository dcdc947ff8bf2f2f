/** Clusters by roles that have keys of their own: the plugins write the others. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { byRoles, load } from './by-roles.ts';

const MASTER = 'NameNode, DFSZKFailoverController';
const SMALL = byRoles('NameNode, ResourceManager', 'DataNode', 'NodeManager', '');
const FOUR = byRoles(MASTER, MASTER, MASTER, MASTER, 'QuorumPeerMain, JournalNode, DataNode', '');
const FULL = 'extends: quorate/full-stack-tuned\n';

const core = (keys: string) => `conf: { core-site.xml: { ${keys} } }`;
const hdfs = (keys: string) => `conf: { hdfs-site.xml: { ${keys} } }`;
const yarn = (keys: string) => `conf: { yarn-site.xml: { ${keys} } }`;
const zoo = (keys: string) => `conf: { zoo.cfg: { ${keys} } }`;
const xml = (key: string, value: string) =>
  `<configuration><property><name>${key}</name><value>${value}</value></property></configuration>`;

/** The roles of each host, and the keys of all its files. */
async function wired(text: string, others: Record<string, string> = {}) {
  const { problems, hosts } = await load(text, others);
  expect(problems).toEqual([]);
  return hosts.map(({ roles, conf }) => ({
    roles,
    keys: Object.assign({}, ...Object.values(conf).map(({ keys }) => keys)),
    lists: [conf.workers?.text, conf.regionservers?.text, conf['backup-masters']?.text],
  }));
}

test.each([
  ['all systems', FULL],
  ['an old release', `${FULL}software: { hadoop: 2.7.7 }`],
  ['an own port', SMALL + core('fs.defaultFS: "hdfs://h1:9000"')],
  ['one host', byRoles('NameNode, DataNode, ResourceManager, NodeManager, JobHistoryServer')],
  ['two nameservices', FOUR + hdfs('dfs.nameservices: "a,b"')],
  ['an observer', `extends: quorate/zookeeper\nhosts: { m2: { ${zoo('peerType: observer')} } }`],
])('copying any generated property into `conf` changes nothing, with %s', async (_, base) => {
  const expected = await wired(base);
  const files = Object.values((await load(base)).hosts[0]!.conf);
  const layers = files.flatMap(({ name, keys }) =>
    Object.entries(keys).map(([key, value]) => ({ [name]: { [key]: value } })),
  );
  const property = fc.asyncProperty(fc.shuffledSubarray(layers), async (conf) => {
    const text = JSON.stringify({ extends: './base.yaml', conf });
    expect(await wired(text, { 'base.yaml': base })).toEqual(expected);
  });
  await fc.assert(property, { numRuns: 8, examples: [[layers]] });
});

describe('derived properties', () => {
  const RPC = 'dfs.namenode.rpc-address';
  const EDITS = 'dfs.namenode.shared.edits.dir';
  const RM = 'yarn.resourcemanager';
  test.each([
    [hdfs(`${RPC}: "h1:9000"`), SMALL, 'fs.defaultFS', 'hdfs://h1:9000'],
    [core('fs.defaultFS: "file:///"'), SMALL, RPC, 'h1:8020'],
    [
      'conf: { hbase-site.xml: { hbase.rootdir: "hdfs://prod/h" } }',
      FULL,
      'fs.defaultFS',
      'hdfs://prod',
    ],
    [
      yarn(`${RM}.hostname: h1`),
      byRoles('ResourceManager', ''),
      'mapreduce.framework.name',
      'yarn',
    ],
    [core('hadoop.tmp.dir: /data'), SMALL, 'dfs.datanode.data.dir', undefined],
    [yarn(`${RM}.address: "h1:8050"`), SMALL, 'mapreduce.framework.name', 'yarn'],
    [core('fs.defaultFS: "hdfs://prod"'), FULL, `${RPC}.prod.nn2`, 'm2:8020'],
    [hdfs(`${RPC}.prod.nn1: "m2:9000"`), FULL, `${RPC}.prod.nn2`, 'm1:8020'],
    [hdfs('dfs.ha.namenodes.prod: "x,y"'), FULL, 'hbase.rootdir', 'hdfs://prod/hbase'],
    [
      hdfs('dfs.namenode.http-address: "0.0.0.0:50070"'),
      FULL,
      'dfs.namenode.http-address.main.nn1',
      'm1:50070',
    ],
    [
      hdfs('dfs.journalnode.rpc-address: "0.0.0.0:85"'),
      FULL,
      EDITS,
      'qjournal://m1:85;m2:85;m3:85/main',
    ],
    [
      hdfs(`${EDITS}: "qjournal://m1:85;m2:85;m3:85/j"`),
      FULL,
      'dfs.journalnode.rpc-address',
      '0.0.0.0:85',
    ],
    [hdfs('dfs.nameservices: "a,b"'), FOUR, `${EDITS}.b`, 'qjournal://h5:8485/b'],
    [
      `hosts: { h1: { ${hdfs('dfs.nameservice.id: b')} } }\n${hdfs('dfs.nameservices: "a,b"')}`,
      FOUR,
      `${RPC}.b.nn1`,
      'h1:8020',
    ],
    [yarn(`${RM}.ha.rm-ids: "a,b", ${RM}.hostname.a: m2`), FULL, `${RM}.hostname.b`, 'm1'],
    [zoo('server.1: "m3:2999:3999"'), FULL, 'server.3', 'm2:2888:3888'],
    [`hosts: { m3: { ${zoo('peerType: observer')} } }`, FULL, 'server.3', 'm3:2888:3888:observer'],
    [
      `hosts: { c: { ${zoo('peerType: observer')} } }`,
      'hosts: [a, b, c]',
      'server.3',
      'c:2888:3888:observer',
    ],
  ])('unset properties are derived from %s', async (own, base, key, value) => {
    const hosts = await wired(`extends: ./base.yaml\n${own}`, { 'base.yaml': base });
    expect(hosts.map(({ keys }) => keys[key])).toEqual(hosts.map(() => value));
    expect(hosts.map(({ roles }) => roles)).toEqual((await wired(base)).map(({ roles }) => roles));
  });

  const on = (host: string, conf: string) => `hosts: { ${host}: { ${conf} } }`;
  const onMasters = (conf: string) => `hosts: { m1: { ${conf} }, m2: { ${conf} } }`;
  const hbase = (keys: string) => `conf: { hbase-site.xml: { ${keys} } }`;
  const HISTORY = 'mapreduce.jobhistory.address';
  const JOURNALS = 'qjournal://m1:85;m2:85;m3:85/j';
  test.each([
    [on('h1', core('fs.defaultFS: "hdfs://h1:9000"')), SMALL, 'fs.defaultFS', 'hdfs://h1:9000'],
    [on('m2', hdfs(`${RPC}.main.nn2: "m2:9000"`)), FULL, `${RPC}.main.nn2`, 'm2:9000'],
    [
      on('h1', yarn(`${RM}.scheduler.address: "0.0.0.0:81"`)),
      SMALL,
      `${RM}.scheduler.address`,
      'h1:81',
    ],
    [on('m2', yarn(`${RM}.address.rm2: "m2:81"`)), FULL, `${RM}.address.rm2`, 'm2:81'],
    [
      on('h1', `conf: { mapred-site.xml: { ${HISTORY}: "0.0.0.0:81" } }`),
      byRoles('ResourceManager, JobHistoryServer', 'NodeManager'),
      HISTORY,
      'h1:81',
    ],
    [onMasters(hdfs(`${EDITS}: "${JOURNALS}"`)), FULL, EDITS, JOURNALS],
    [onMasters(hbase('hbase.rootdir: "hdfs://main/x"')), FULL, 'hbase.rootdir', 'hdfs://main/x'],
    [on('m1', hbase('hbase.rootdir: "hdfs://main/x"')), FULL, 'hbase.rootdir', 'hdfs://main/hbase'],
  ])('other hosts derive their properties from %s', async (own, base, key, value) => {
    const hosts = await wired(`extends: ./base.yaml\n${own}`, { 'base.yaml': base });
    expect(hosts.at(-1)!.keys[key]).toBe(value);
  });

  test('HDFS properties are derived even if only an HBase file sets the source property', async () => {
    const provider = 'dfs.client.failover.proxy.provider.prod';
    const { file } = await load(FULL + hbase(`fs.defaultFS: "hdfs://prod", ${provider}: Own`));
    expect(file('core-site.xml').keys['fs.defaultFS']).toBe('hdfs://prod');
    expect(file('hdfs-site.xml').keys[provider]).toMatch(/ConfiguredFailoverProxyProvider$/);
  });

  test('a property is not repeated in a second file if all daemons see it in the first', async () => {
    const { file } = await load(SMALL + hdfs('fs.defaultFS: "hdfs://h1:8020"'));
    expect(file('core-site.xml')?.keys['fs.defaultFS']).toBeUndefined();
  });

  test("the user's shared edits setting is not overridden with several nameservices", async () => {
    const [host] = await wired(FOUR + hdfs(`dfs.nameservices: "a,b", ${EDITS}: "qjournal://h5/j"`));
    expect(Object.keys(host!.keys).filter((key) => key.startsWith(EDITS))).toEqual([EDITS]);
  });

  test("generated properties use the selected release's names", async () => {
    const { file, told } = await load(`${FULL}software: { hadoop: 2.7.7 }`);
    expect(file('yarn-site.xml').text).toContain('<name>yarn.resourcemanager.zk-address<');
    expect(file('yarn-site.xml').text).not.toContain('hadoop.zk.address');
    expect(file('slaves').text).toBe('m1\nm2\nm3\nm4\n');
    expect(told.join()).not.toContain('zk-address');
  });
});

test.each([
  [core('fs.defaultFS: "hdfs://h2:9000"'), SMALL, 'key-drops-daemon'],
  [yarn('yarn.resourcemanager.address: "h2:8032"'), SMALL, 'key-drops-daemon'],
  ['conf: { workers: "h2\\nh3\\nh4\\n" }', SMALL, 'key-adds-daemon'],
  ['conf: { regionservers: "m1\\n" }', FULL, 'key-drops-daemon'],
  [hdfs('dfs.ha.automatic-failover.enabled: false'), FULL, 'key-drops-daemon'],
  [hdfs('dfs.namenode.shared.edits.dir: "qjournal://m1;m2;m3;m4/j"'), FULL, 'key-adds-daemon'],
  [hdfs('dfs.ha.namenodes.main: "a,b,c"'), FULL, 'key-against-roles'],
  [hdfs('dfs.namenode.rpc-address.main.nn2: "m3:8020"'), FULL, 'key-against-roles'],
  [yarn('yarn.resourcemanager.ha.enabled: false'), FULL, 'key-drops-daemon'],
  [hdfs('dfs.nameservices: "a,b"'), FULL, 'key-against-roles'],
  [core('fs.defaultFS: "hdfs://m1:x"'), FULL, 'conf-value'],
  [zoo('server.4: "m4:2888:3888"'), FULL, 'key-against-roles'],
  ['hosts: { z: { roles: [QuorumPeerMain, QuorumPeerMain] } }', FULL, 'role-twice'],
])('%s contradicts the roles, and one error points at it', async (own, base, code) => {
  const { problems } = await load(`extends: ./base.yaml\n${own}`, { 'base.yaml': base });
  expect(problems).toMatchObject([{ code: `cluster/${code}`, at: { file: 'c.yaml', line: 2 } }]);
});

describe('user-supplied configuration', () => {
  const ONE = byRoles('NameNode, DataNode, ResourceManager, NodeManager');
  const HOSTNAME = 'yarn.resourcemanager.hostname';

  test("no properties are generated if the user's files place the daemons", async () => {
    const [host] = await wired(
      `${ONE}conf: { core-site.xml: ./c.xml, hdfs-site.xml: {}, yarn-site.xml: ./y.xml }`,
      {
        'c.xml': xml('fs.defaultFS', 'hdfs://h1:8020'),
        'y.xml': xml(HOSTNAME, 'h1'),
      },
    );
    expect(Object.keys(host!.keys)).toEqual(['fs.defaultFS', HOSTNAME]);
  });

  test("a user's file is left unchanged alongside properties that place the daemons", async () => {
    const text = `${ONE}conf: { yarn-site.xml: { ${HOSTNAME}: h1 }, mapred-site.xml: ./m.xml }`;
    const own = xml('mapreduce.task.timeout', '1000');
    expect((await load(text, { 'm.xml': own })).file('mapred-site.xml').text).toBe(own);
  });

  test("a user's file that only adds properties to the roles causes a warning", async () => {
    const own = { 'm.xml': xml('mapreduce.task.timeout', '1000') };
    const { told } = await load(`${ONE}conf: { mapred-site.xml: ./m.xml }`, own);
    expect(told).toEqual([expect.stringMatching(/file-as-keys.*mapreduce.framework.name/)]);
  });

  test("a complete configuration keeps Hadoop's default directories, but runs jobs on YARN", async () => {
    const conf = `{ core-site.xml: { fs.defaultFS: "hdfs://h1:8020" }, yarn-site.xml: { ${HOSTNAME}: h1 }, hdfs-site.xml: {}, workers: "h1\\n" }`;
    const [host] = await wired(`${ONE}conf: ${conf}`);
    expect(host!.keys['dfs.namenode.name.dir']).toBeUndefined();
    expect(host!.keys['mapreduce.framework.name']).toBe('yarn');
  });

  test('a complete configuration without HDFS sends jobs to YARN', async () => {
    const conf = `{ yarn-site.xml: { ${HOSTNAME}: h1 }, workers: "h2\\n" }`;
    const [host] = await wired(`${byRoles('ResourceManager', 'NodeManager')}conf: ${conf}`);
    expect(host!.keys['mapreduce.framework.name']).toBe('yarn');
  });
});

test('a selector with a nameservice matches only its hosts, and rejects an unknown nameservice', async () => {
  const others = { 'base.yaml': FOUR + hdfs('dfs.nameservices: "a,b"') };
  const killing = (name: string) =>
    load(
      `cluster: ./base.yaml\ntimeline: [{ fault: kill, process: active NameNode of ${name} }]`,
      others,
    );
  const { scenarios } = await killing('b');
  expect(JSON.stringify(scenarios[0]!.timeline)).toContain('"hosts":["h3","h4"]');
  expect((await killing('c')).problems).toMatchObject([{ code: 'language/bad-choice' }]);
});
