/** An import says what it did not check, without changing verdicts or fingerprints. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fingerprintsWithSentences } from '../../../features/compare/upgrade/index.ts';
import { loadProject } from '../../../features/project/load-project.ts';
import { starterScenarios } from '../../../features/trials/starter-scenario.ts';
import { quorate } from '../../support/cli.ts';
import { folderWith, imported, site, type Texts } from './support.ts';

const CORE = site({ 'fs.defaultFS': 'hdfs://ash:8020' });
const STARTS_NAMENODE = 'hdfs --daemon start namenode';

function containers(script: string, worker = 'elm'): Texts {
  const service = '{ build: ., restart: always }';
  return {
    'etc/compose.yaml': `services:\n  ash: ${service}\n  ${worker}: ${service}\n`,
    'etc/Dockerfile': 'FROM debian\nCOPY . /\nENTRYPOINT ["/start.sh"]\n',
    'etc/start.sh': `#!/bin/bash\n${script}\n`,
    'etc/core-site.xml': CORE,
    ...(worker === 'elm' && { 'etc/slaves': 'elm\n' }),
  };
}

function project(files: Texts, corrections = ''): string {
  return folderWith({
    ...files,
    'cluster.yaml': `source: ./etc\n${corrections}`,
    's.yaml': 'cluster: ./cluster.yaml\ntimeline: [{ expect: { cluster: whole } }]\n',
  });
}

async function runOutput(files: Texts, corrections = ''): Promise<string> {
  const words = ['run', 's.yaml', '--executor', 'inline'];
  return (await quorate(words, {}, project(files, corrections))).stdout;
}

test('`init` says where roles come from, what it could not tell, and how to set the release', async () => {
  const folder = folderWith({
    ...containers(`${STARTS_NAMENODE}\nzkServer.sh start`),
    'etc/zoo.cfg': 'dataDir=/zk\nclientPort=2181\nserver.1=ash:2888:3888\n',
  });
  const { stdout } = await quorate(['init', '--conf', 'etc'], {}, folder);
  expect(stdout).toContain('come from the configuration');
  expect(stdout).toContain('no command that starts DataNode in');
  expect(stdout).toContain('Quorate could not tell how the restart policy');
  expect(stdout).toContain('`software: { hadoop: "2.10" }`');
});

test.each([
  'true',
  `${STARTS_NAMENODE}\nhdfs --daemon start datanode`,
  `${STARTS_NAMENODE}\nstart-dfs.sh`,
  `${STARTS_NAMENODE}\nCMD ["hdfs","datanode"]`,
  `${STARTS_NAMENODE}\nhdfs --daemon start $ROLE`,
])('no role is called unstarted with the script %j', async (script) => {
  const { remarks } = await imported(containers(script), 'etc');
  expect(remarks.map(({ code }) => code)).toEqual(['roles-from-configuration', 'default-release']);
});

test('`run` names a release in one of several Dockerfiles, until the user sets one', async () => {
  const files = {
    'etc/core-site.xml': CORE,
    'etc/workers': 'elm\n',
    'etc/hadoop/Dockerfile': 'ENV HADOOP_VERSION 2.10.1\n',
    'etc/other/Dockerfile': 'FROM debian\nRUN echo this file is longer\n',
  };
  expect(await runOutput(files)).toMatch(/assumed: .*Hadoop 3\.3\.6 instead of 2\.10\.1/);
  const corrected = await runOutput(files, 'software: { hadoop: "2.10" }');
  expect(corrected).toContain('PASS');
  expect(corrected).not.toContain('instead of 2.10.1');
});

test("`run` names a role that is guessed from a container's name, until it is confirmed", async () => {
  const files = containers('true', 'datanode1');
  expect(await runOutput(files)).toMatch(/assumed: .*which hosts run DataNode/);
  const confirmed = await runOutput(files, 'hosts: { datanode1: { daemons: [DataNode] } }');
  expect(confirmed).toContain('PASS');
  expect(confirmed).not.toContain('which hosts run');
});

test.each([
  ['elm', 'dfe0de150a55e124350b551beffd0cd3'],
  ['datanode1', 'c1f249769f7f2b285e6cdb29ef8bafe6'],
])('an outcome that 0.1.6 saved still matches (%s)', async (worker, saved) => {
  const cwd = project(containers('true', worker));
  const { scenarios } = await loadProject([join(cwd, 's.yaml')], { cwd });
  expect(fingerprintsWithSentences(scenarios[0]!)).toContain(saved);
});

test.each([
  [['ash', 'elm'], 'whole'],
  [['ash', 'elm', 'oak'], 'redundant'],
])('with ZooKeeper on %j, the first scenario waits for `cluster: %s`', async (hosts, state) => {
  const servers = hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888\n`).join('');
  const settings = 'dataDir=/zk\nclientPort=2181\ninitLimit=5\nsyncLimit=2\n';
  const cluster = await imported({ 'zoo.cfg': settings + servers });
  const [text] = starterScenarios(cluster, undefined).values();
  expect(text).toContain(`{ cluster: ${state} }`);
});

test.each([
  [1, 'whole'],
  [2, 'redundant'],
])('with %d replicas, the first scenario waits for `cluster: %s`', async (replicas, state) => {
  const cluster = await imported({
    'core-site.xml': CORE,
    'hdfs-site.xml': `<configuration><property><name>dfs.replication</name><value>${replicas}</value></property></configuration>`,
    workers: 'elm\noak\n',
  });
  const [text] = starterScenarios(cluster, undefined).values();
  expect(text).toContain(`{ cluster: ${state} }`);
});

test.each([
  ['lab/data:latest', 'Quorate assumes Hadoop 3.3.6'],
  [
    'lab/my-hadoop:3.4.1',
    'Hadoop 3.3.6 is simulated, although the image `my-hadoop:3.4.1` suggests',
  ],
  ['lab/data:spark3.5.0-hadoop3.4.1', 'suggests 3.4.1'],
  ['lab/hadoop-3.4.1:latest', 'suggests 3.4.1'],
])('the import names the release of %s once', async (image, sentence) => {
  const { remarks, assumptions } = await imported({
    'compose.yaml': `services:\n  ash: { image: "${image}" }\n  elm: { image: "${image}" }\n`,
    'core-site.xml': CORE,
    workers: 'elm\n',
  });
  const notes = [...remarks.map(({ why }) => why), ...assumptions];
  expect(notes.filter((note) => /Hadoop \d/.test(note))).toEqual([
    expect.stringContaining(sentence),
  ]);
});

test("`run` does not print an imported cluster's warning beside the same note", async () => {
  const files = { 'etc/core-site.xml': CORE, 'etc/workers': 'elm\n' };
  const output = await runOutput(files, 'plugins: [hbase]');
  expect(output.match(/no host runs a daemon of the plugin `hbase`/g)).toHaveLength(1);
});
