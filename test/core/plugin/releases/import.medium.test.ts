/** Imports find the release, and say how. */

import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { importCluster } from '../../../../features/import/index.ts';
import { folderWith, imported, site, type Texts } from '../../../features/import/support.ts';
import { NO_LINKS } from '../../../support/system.ts';

const CORE = site({ 'fs.defaultFS': 'hdfs://ash:9000' });
const withData = (folder: string) => ({
  'hdfs-site.xml': site({ 'dfs.datanode.data.dir': folder }),
});
const compose = (...images: string[]) => ({
  'compose.yaml': `services:\n${images
    .map((image, at) => `  ${['namenode', 'datanode', 'extra'][at]}:\n    image: ${image}\n`)
    .join('    environment: [CORE-SITE.XML_fs.defaultFS=hdfs://namenode]\n')}`,
});
const inFolder = (texts: Texts) => ({ 'core-site.xml': CORE, workers: 'w1\n', ...texts });

test.each<[Texts, string, string]>([
  [compose('apache/hadoop:3.4.1', 'apache/hadoop:3.4.1'), '3.4.1', 'image `hadoop:3.4.1`'],
  [compose('lab:5000/hadoop-nn:2.0.0-hadoop3.1.3-java8', 'dn'), '3.1.3', 'the image'],
  [compose('apache/hadoop:3.4.1', 'apache/hadoop:3.3.6'), '3.3.6', 'the others are 3.4.1'],
  [inFolder({ Dockerfile: 'FROM apache/hadoop:3.5.0\n' }), '3.5.0', 'the image'],
  [inFolder({ Dockerfile: 'ENV HADOOP_VERSION 2.10.1\n' }), '2.10.1', '`HADOOP_VERSION` in'],
  [inFolder({ Dockerfile: 'COPY hadoop-2.9.2.tar.gz /tmp\n' }), '2.9.2', '`hadoop-2.9.2` in'],
  [inFolder({ Dockerfile: 'ARG NAME=hadoop-3.2.1\n' }), '3.2.1', '`hadoop-3.2.1` in'],
  [inFolder(withData('/usr/hdp/3.1.4.0-315/data')), '3.1.1', '`hdp/3.1.4.0` in `hdfs-site.xml`'],
  [inFolder(withData('/opt/cloudera/parcels/CDH-7.3.2-1/data')), '3.4.2', '`CDH-7.3.2`'],
  [inFolder(withData('file:///opt/hadoop-2.7.3/data')), '2.7.3', 'path `hadoop-2.7.3`'],
  [
    inFolder({
      ...withData('/opt/hadoop-2.7.3/data'),
      'hadoop-env.sh': 'export HADOOP_HOME=/opt/hadoop-3.4.0\n',
    }),
    '3.4.0',
    '`HADOOP_HOME` in `hadoop-env.sh`',
  ],
])('import detects the Hadoop release (case %#)', async (texts, version, how) => {
  const { files, assumptions } = await imported(texts);
  expect(files.get('cluster.yaml')).toContain(`software:\n  hadoop: ${version}\n`);
  expect(assumptions.find((text) => text.includes(`Hadoop ${version}`))).toContain(how);
});

test.each<[string, Texts]>([
  ['an image without a minor version', compose('apache/hadoop:3', 'apache/hadoop:3')],
  ['the client in another image', compose('nn', 'dn', 'spark:3.0.0-hadoop3.2')],
  ['the folder of another product', inFolder(withData('/opt/spark-2.4.5-bin-hadoop2.7/data'))],
  ['a comment', inFolder({ 'hadoop-env.sh': '# export HADOOP_HOME=/opt/hadoop-2.7.3\n' })],
  ['a product that runs nowhere', inFolder(withData('/opt/hbase-2.6.1/data'))],
])('import detects no release from %s', async (_, texts) => {
  expect((await imported(texts)).files.get('cluster.yaml')).not.toContain('software:');
});

test.skipIf(NO_LINKS)('import detects the release from a link to the installation', async () => {
  const zooCfg = 'dataDir=/zk\nclientPort=2181\nserver.1=ash:2888:3888\n';
  const folder = folderWith({ 'apache-zookeeper-3.9.4-bin/conf/zoo.cfg': zooCfg });
  symlinkSync(join(folder, 'apache-zookeeper-3.9.4-bin'), join(folder, 'current'), 'junction');
  expect(await importCluster(join(folder, 'current/conf'))).toMatchObject({
    plan: { software: { zookeeper: '3.9.4' } },
  });
});

test('a distribution release that is not in the table is unknown', async () => {
  const { files, assumed } = await imported(
    inFolder(withData('/opt/cloudera/parcels/CDH-7.9.1-1/data')),
  );
  expect(files.get('cluster.yaml')).not.toContain('software:');
  expect(assumed).toContainEqual(
    expect.objectContaining({
      affects: { verdicts: 'defaults' },
      supply: expect.stringContaining('--software hadoop='),
    }),
  );
});
