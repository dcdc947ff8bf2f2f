/** Folders with the files of small clusters, and `quorate assess` in them. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { globSync } from 'tinyglobby';
import { onTestFinished } from 'vitest';
import { writeHadoopXml } from '../../../core/stdlib/formats/hadoop-xml.ts';
import type { Assessment } from '../../../features/assess/assessment.ts';
import { quorate } from '../../support/cli.ts';

type Keys = Readonly<Record<string, string>>;

/** A map of keys becomes a site file. */
export function project(files: Readonly<Record<string, string | Keys>>) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-assess-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  };
  for (const [name, content] of Object.entries(files)) {
    write(name, typeof content === 'string' ? content : writeHadoopXml(Object.entries(content)));
  }
  const run = (...words: string[]) => quorate(words, {}, folder);
  return {
    folder,
    run,
    write,
    read: (name: string) => readFileSync(join(folder, name), 'utf8'),
    files: () => globSync('**/*', { cwd: folder, dot: true }).sort(),
    async assess(...words: string[]): Promise<Assessment & { readonly code: number | null }> {
      const all = ['assess', ...words, '-j', '1', '--reporter', 'json'];
      const { code, stdout, stderr } = await run(...all);
      if (stdout === '') throw new Error(stderr);
      return { ...JSON.parse(stdout), code };
    },
  };
}

export function zooCfg(hosts: readonly string[], more = 'syncLimit=5'): string {
  const servers = hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888\n`);
  return `tickTime=2000\ninitLimit=10\n${more}\ndataDir=/srv/zk\nclientPort=2181\n${servers.join('')}`;
}

export const HA_CORE: Keys = {
  'fs.defaultFS': 'hdfs://prod',
  'ha.zookeeper.quorum': 'ash,elm,oak',
};

export const HA_HDFS: Keys = {
  'dfs.nameservices': 'prod',
  'dfs.ha.namenodes.prod': 'nn1,nn2',
  'dfs.namenode.rpc-address.prod.nn1': 'ash:8020',
  'dfs.namenode.rpc-address.prod.nn2': 'elm:8020',
  'dfs.namenode.shared.edits.dir': 'qjournal://ash:8485;elm:8485;oak:8485/prod',
  'dfs.client.failover.proxy.provider.prod':
    'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
  'dfs.ha.automatic-failover.enabled': 'true',
  'dfs.ha.fencing.methods': 'shell(/bin/true)',
};

export const HA = {
  'etc/zoo.cfg': zooCfg(['ash', 'elm', 'oak']),
  'etc/core-site.xml': HA_CORE,
  'etc/hdfs-site.xml': HA_HDFS,
  'etc/workers': 'w1\nw2\nw3\nw4\n',
};

export const ONE_REPLICA: Keys = { ...HA_HDFS, 'dfs.replication': '1' };

/** For tests about masters, since pipelines of DataNodes add many events. */
export const SMALL_HA = { ...HA, 'etc/hdfs-site.xml': ONE_REPLICA, 'etc/workers': 'w1\n' };

export const PLAIN_HDFS = {
  'etc/core-site.xml': { 'fs.defaultFS': 'hdfs://ash:8020' },
  'etc/hdfs-site.xml': { 'dfs.replication': '3' },
  'etc/workers': 'w1\nw2\nw3\nw4\n',
};
