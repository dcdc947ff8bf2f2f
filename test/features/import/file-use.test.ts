/** An import accounts for every file of its source. */

import { expect, test } from 'vitest';
import { imported, site, type Texts } from './support.ts';

const ZOO = 'tickTime=2000\ndataDir=/z\nclientPort=2181\n';
const INCLUDE =
  '<configuration xmlns:xi="http://www.w3.org/2001/XInclude"><xi:include href="more.xml"/></configuration>';

test.each<[string, Record<string, readonly [text: string, use: string]>]>([
  [
    'a folder',
    {
      'core-site.xml': [
        site({ 'fs.defaultFS': 'hdfs://ash', 'net.topology.script.file.name': '/r.py' }),
        'used',
      ],
      'hdfs-site.xml': [INCLUDE, 'used'],
      'more.xml': [site({ 'dfs.replication': '1' }), 'used'],
      workers: ['w1\n', 'used'],
      hosts: ['10.0.0.1 ash\n', 'used'],
      'workers.bak': ['w1\n', 'unread'],
      'r.py': ['print("/a")\n', 'unread'],
      'old/core-site.xml': [site({}), 'other-version'],
      'yarn-site.xml': ['', 'empty'],
      'logo.png': ['\0\0\x01', 'unread'],
      '.hidden': ['x', 'unread'],
    },
  ],
  [
    'a Compose project',
    {
      'compose.yaml': [
        "services: { zk: { image: 'zookeeper:${V}', env_file: a.env, volumes: ['./one.cfg:/conf/zoo.cfg'] } }",
        'used',
      ],
      '.env': ['V=3.8.4\n', 'used'],
      'a.env': ['ZOO_MY_ID=1\n', 'used'],
      'one.cfg': [ZOO, 'used'],
      'b.env': ['ZOO_MY_ID=2\n', 'unread'],
      'web/compose.yaml': ['services: { web: { image: nginx } }', 'other-version'],
    },
  ],
])('each file of %s is used, or listed with the reason', async (_, files) => {
  const column = (at: 0 | 1): Texts =>
    Object.fromEntries(Object.entries(files).map(([path, entry]) => [path, entry[at]]));
  const { sourceFiles } = await imported(column(0));
  expect(Object.fromEntries(sourceFiles.map(({ path, use }) => [path, use]))).toEqual(column(1));
});

test('a folder that is skipped is listed as a whole', async () => {
  const { sourceFiles } = await imported({ 'zoo.cfg': ZOO, '.git/config': 'x' });
  expect(sourceFiles).toEqual([
    { path: '.git/', use: 'skipped' },
    { path: 'zoo.cfg', use: 'used' },
  ]);
});

test('a file that is mounted under another name, where the configuration names it, is used', async () => {
  const { sourceFiles } = await imported({
    'compose.yaml':
      "services: { zk: { image: 'zookeeper:3.8.4', volumes: ['./java.env:/conf/java.env', './login.txt:/srv/login'] } }",
    'java.env': 'export SERVER_JVMFLAGS=-Djava.security.auth.login.config=/srv/login\n',
    'login.txt': 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required; };\n',
  });
  expect(sourceFiles).toContainEqual({ path: 'login.txt', use: 'used' });
});
