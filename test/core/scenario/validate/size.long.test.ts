/** The limits on the hosts of a cluster and the servers of an ensemble, by each way in. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { SIZE_LIMITS } from '../../../../core/base/errors/limits.ts';
import type { Problem } from '../../../../core/plugin/values/source.ts';
import { readYaml } from '../../../../core/scenario/load/read-yaml.ts';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { HostLayers } from '../../../../core/scenario/validate/host-layers.ts';
import { importCluster } from '../../../../features/import/index.ts';

const SERVERS = SIZE_LIMITS.ensemble.most;
const FULL = 'hosts:\n  "a[1:5000]": {}\n  "b[1:5000]": {}\n';
const lines = (count: number, line: (id: number) => string) =>
  Array.from({ length: count }, (_, at) => `${line(at + 1)}\n`).join('');
const serverLines = lines(SERVERS + 5, (id) => `server.${id}=z${id}:2888:3888`);
const placed = ({ code, at }: Problem) => `${code} ${at.file.split('/').at(-1)}:${at.line}`;

test.each([
  ['one range', 'hosts:\n  "w[1:5001]": {}', 'language/too-many c.yaml:2'],
  ['several ranges', `${FULL}  c1: {}\n  "d[1:5000]": {}`, 'cluster/too-many-hosts c.yaml:4'],
  [
    '`extends`',
    'extends: ./full.yaml\nhosts:\n  a1: {}\n  c1: {}',
    'cluster/too-many-hosts c.yaml:4',
  ],
  [
    'a range that a step uses',
    'cluster: { hosts: [m1, "w[1:9999]"] }\ntimeline: [{ host: w1, run: jps }]',
    'language/too-many c.yaml:1',
  ],
  [
    'roles',
    `name: z\nhosts: { "z[1:${SERVERS + 1}]": { roles: QuorumPeerMain } }`,
    'cluster/too-many-servers c.yaml:2',
  ],
  [
    'hosts without roles',
    'cluster: { hosts: ["z[1:1000]"] }\ntimeline: [{ wait: 1s }]',
    'cluster/too-many-servers c.yaml:1',
  ],
  [
    'the lines of a file',
    'hosts: [z1]\nconf: { zoo.cfg: ./zoo.cfg }',
    `cluster/too-many-servers zoo.cfg:${SERVERS + 1}`,
  ],
  [
    'a dynamic file',
    'hosts: [z1]\nconf: { zoo.cfg: { dynamicConfigFile: /z.dyn }, /z.dyn: ./zoo.cfg }',
    'cluster/too-many-servers c.yaml:2',
  ],
])('exceeding a size limit through %s is reported once', async (_, text, wanted) => {
  const texts = new Map(
    Object.entries({ 'c.yaml': text, 'full.yaml': FULL, 'zoo.cfg': serverLines }),
  );
  expect((await loadScenarios(['c.yaml'], { texts })).problems.map(placed)).toEqual([wanted]);
});

test('sizes exactly at the limits are accepted', async () => {
  const { root } = readYaml('c.yaml', FULL);
  expect(root?.kind === 'map' && new HostLayers({ problem() {} }).add(root)).toBe(true);
  const texts = new Map([
    ['c.yaml', 'hosts: [z1]\nconf: { zoo.cfg: ./zoo.cfg }'],
    ['zoo.cfg', lines(SERVERS, (id) => `server.${id}=z${id}:2888:3888`)],
  ]);
  expect((await loadScenarios(['c.yaml'], { texts })).problems).toEqual([]);
});

test('hosts without roles do not form an ensemble in a scenario that starts bare', async () => {
  const text = `cluster: { hosts: ["h[1:${SERVERS + 1}]"] }\nstart: bare\ntimeline: [{ wait: 1s }]`;
  const texts = new Map([['c.yaml', text]]);
  expect((await loadScenarios(['c.yaml'], { texts })).problems).toEqual([]);
});

const folder = mkdtempSync(join(tmpdir(), 'quorate-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

const CORE_SITE =
  '<configuration><property><name>fs.defaultFS</name><value>hdfs://m1</value></property></configuration>';
const service = (name: string, replicas: number) =>
  `  ${name}: { image: apache/hadoop:3, command: [hdfs, datanode], environment: { CORE-SITE.XML_fs.defaultFS: "hdfs://one" }, deploy: { replicas: ${replicas} } }\n`;

test.each([
  [
    'workers',
    { 'core-site.xml': CORE_SITE, workers: lines(10_500, (id) => `w${id}`) },
    /^cluster\/too-many-hosts workers:\d{4,5}$/,
  ],
  [
    'services',
    {
      'compose.yaml': `services:\n${service('one', 5_000)}${service('two', 4_000)}${service('three', 4_000)}`,
    },
    /^cluster\/too-many-hosts compose.yaml:4$/,
  ],
  [
    'replicas',
    { 'compose.yaml': `services:\n${service('one', 1)}${service('two', 1e9)}` },
    /^import\/too-many-hosts compose.yaml:3$/,
  ],
  ['servers', { 'zoo.cfg': serverLines }, /^cluster\/too-many-servers zoo.cfg:\d{3}$/],
])('an import with too many %s is rejected once', async (name, files, wanted) => {
  mkdirSync(join(folder, name));
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, name, file), text);
  const imported = await importCluster(join(folder, name));
  expect('problems' in imported && imported.problems.map(placed)).toEqual([
    expect.stringMatching(wanted),
  ]);
});

test('hosts with their own files do not count as servers in an ensemble', async () => {
  const quorum = '<property><name>ha.zookeeper.quorum</name><value>w1:2181</value></property>';
  for (let id = 1; id <= SERVERS + 1; id++) {
    const own = `<property><name>hadoop.tmp.dir</name><value>/data/${id}</value></property>`;
    mkdirSync(join(folder, 'own', `w${id}`), { recursive: true });
    const text = CORE_SITE.replace('m1', 'w1').replace('<property>', `${quorum}${own}$&`);
    writeFileSync(join(folder, 'own', `w${id}`, 'core-site.xml'), text);
  }
  writeFileSync(
    join(folder, 'own/w1/workers'),
    lines(SERVERS + 1, (id) => `w${id}`),
  );
  const imported = await importCluster(join(folder, 'own'));
  expect('problems' in imported ? imported.problems : []).toEqual([]);
  expect(imported).toHaveProperty(['hosts', SERVERS]);
});
