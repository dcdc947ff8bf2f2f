/** What would keep the real cluster from working stays, or leaves verdicts unknown. */

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { haKeys, imported, site, type Texts } from './support.ts';

const HDFS = { 'core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash' }), workers: 'w1\nw2\n' };
const INCLUDES = { 'hdfs-site.xml': site({ 'dfs.hosts': '/etc/hadoop/allowed' }) };

test.each<[Texts, boolean]>([
  [{ 'hadoop-env.sh': 'export JAVA_HOME=/usr/lib/jvm/java\r\n' }, true],
  [{ 'hadoop-env.sh': 'export JAVA_HOME=$(which java)\n' }, false],
  [{ ...INCLUDES, allowed: 'w1\nw22\n' }, true],
  [{ ...INCLUDES, allowed: '10.0.0.1\n10.0.0.2\n' }, false],
])('%j leaves verdicts unknown: %s', async (files, isOpen) => {
  const { assumed } = await imported({ ...HDFS, ...files });
  expect(assumed.some(({ affects }) => !affects || affects.verdicts === 'services')).toBe(isOpen);
});

function pods(commands: Texts, keys: Readonly<Record<string, Texts>>): Texts {
  const env = Object.entries(keys).flatMap(([file, own]) =>
    Object.entries(own).map(([key, value]) => ({ name: `${file}-SITE.XML_${key}`, value })),
  );
  const manifests = Object.entries(commands).map(([name, command]) => {
    const containers = [{ image: 'apache/hadoop:3.3.6', args: command.split(' '), env }];
    return stringify({ kind: 'Pod', metadata: { name }, spec: { containers } });
  });
  return { 'all.yaml': manifests.join('---\n') };
}

test('the pods of a stock image get no id, shuffle or class path that their variables lack', async () => {
  const { core, hdfs } = haKeys();
  const { key } = await imported(
    pods(
      {
        ash: 'hdfs namenode',
        elm: 'hdfs namenode',
        rm: 'yarn resourcemanager',
        nm: 'yarn nodemanager',
      },
      {
        CORE: core,
        HDFS: { ...hdfs, 'dfs.ha.namenode.id': 'x' },
        YARN: { 'yarn.resourcemanager.hostname': 'rm' },
        MAPRED: { 'mapreduce.framework.name': 'yarn' },
      },
    ),
  );
  expect([
    key('elm', 'hdfs-site.xml', 'dfs.ha.namenode.id'),
    key('nm', 'yarn-site.xml', 'yarn.nodemanager.aux-services'),
    key('nm', 'mapred-site.xml', 'mapreduce.application.classpath'),
  ]).toEqual(['x', undefined, undefined]);
});
