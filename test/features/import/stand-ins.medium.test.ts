/** Each stand-in of an import is recorded with the services that it touches, and proves nothing itself. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { standInsOf } from '../../../features/import/index.ts';
import { readUserCluster, type UserCluster } from '../../../features/trials/target.ts';
import { listImportantWarnings } from '../../../features/trials/user-keys.ts';
import { Secrets } from '../../../report/redaction/secrets.ts';
import { folderWith, haKeys, imported, site, type Texts } from './support.ts';

const SCHEDULERS = 'org.apache.hadoop.yarn.server.resourcemanager.scheduler';
const QUEUE = 'mapreduce.job.queuename';

const files = (yarn: Texts = {}, mapred: Texts = {}) => ({
  'core-site.xml': site({ 'fs.defaultFS': 'hdfs://ash:8020' }),
  'hdfs-site.xml': site({ 'dfs.replication': '2', 'dfs.namenode.http-address': 'ash:50070' }),
  'yarn-site.xml': site({ 'yarn.resourcemanager.hostname': 'elm', ...yarn }),
  'mapred-site.xml': site({ 'mapreduce.framework.name': 'yarn', ...mapred }),
});

test('a guessed file `workers` is no sign of Hadoop 3, but that of the user is', async () => {
  const classPath = async (more: Texts) =>
    (await imported({ ...files(), ...more })).key(
      'elm',
      'mapred-site.xml',
      'mapreduce.application.classpath',
    );
  expect(await classPath({})).toContain('mapreduce');
  expect(await classPath({ workers: 'oak\n' })).toBeUndefined();
});

test.each([
  ['fair.FairScheduler', true, 'default'],
  ['fifo.FifoScheduler', false, 'default'],
  ['capacity.CapacityScheduler', false, 'default'],
  ['capacity.CapacityScheduler', true, 'etl'],
])('with the %s and a file of capacities (%s), jobs go to `%s`', async (kind, hasFile, queue) => {
  const { key } = await imported({
    ...files(
      { 'yarn.resourcemanager.scheduler.class': `${SCHEDULERS}.${kind}` },
      { [QUEUE]: 'etl' },
    ),
    ...(hasFile && {
      'capacity-scheduler.xml': site({ 'yarn.scheduler.capacity.root.queues': 'etl' }),
    }),
  });
  const queues = key('elm', 'capacity-scheduler.xml', 'yarn.scheduler.capacity.root.queues');
  expect([key('elm', 'mapred-site.xml', QUEUE), queues ?? 'default']).toEqual([queue, queue]);
});

test('the cluster file keeps the services that each stand-in touches', async () => {
  const scheduler = { 'yarn.resourcemanager.scheduler.class': `${SCHEDULERS}.fair.FairScheduler` };
  const touching = async (more: Texts, service: string) => {
    const { plan } = await imported({ ...files(scheduler), ...more });
    return standInsOf((plan as { assumed?: [] }).assumed ?? [], service)?.why;
  };
  expect(await touching({ slaves: 'oak\n' }, 'YARN')).toContain('FairScheduler');
  expect(await touching({ slaves: 'oak\n' }, 'HDFS')).toBeUndefined();
  expect(await touching({}, 'HDFS')).toContain('workers');
});

test('a fencing method gets a warning only if it is the user who chose it', async () => {
  const { core, hdfs } = haKeys();
  const warnings = async (keys: Texts) => {
    const folder = folderWith({ 'core-site.xml': site(core), 'hdfs-site.xml': site(keys) });
    const { cluster } = (await readUserCluster(join(folder, '.'))) as UserCluster;
    const draft = { original: cluster, hosts: [], secrets: new Secrets(), edits: [] };
    return listImportantWarnings(draft)
      .map(({ text }) => text)
      .join();
  };
  const ofClients = Object.entries(hdfs).filter(([key]) => !/fencing|edits/.test(key));
  expect(await warnings(hdfs)).toContain('/bin/true');
  expect(await warnings(Object.fromEntries(ofClients))).not.toContain('/bin/true');
});

test('a folder with two versions of a file names the one to remove', async () => {
  const zoo = (tick: number) => `dataDir=/d\nclientPort=2181\ntickTime=${tick}\n`;
  const { assumptions } = await imported({ 'a/zoo.cfg': zoo(20_000), 'b/zoo.cfg': zoo(100) });
  expect(assumptions.join()).toMatch(
    /get `a\/zoo.cfg`.*provide the directory without `b\/zoo.cfg`/,
  );
});
