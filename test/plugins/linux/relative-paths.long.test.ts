/** Every command that takes a local path gives the same result with a relative one. */

import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { Plugin } from '../../../core/plugin/index.ts';
import { BUILT_IN_PLUGINS } from '../../../core/plugin/loading/reserved.ts';
import { play } from '../../support/play.ts';
import * as uses from './relative-path-uses.ts';

const NAMES_A_PATH =
  /\b(FILE\d?|DIR|DIRECTORY|PATH|SOURCE|INPUT|HOME|KEY(TAB)?|CACHE)\b|file|[dD]ir\b|<jar>| -l left/;

const ALL_DAEMONS = ['QuorumPeerMain', 'NameNode', 'DataNode', 'ResourceManager', 'NodeManager'];
const STACK = {
  hosts: { m1: { roles: [...ALL_DAEMONS, 'HMaster', 'HRegionServer'] } },
  conf: { 'zoo.cfg': { snapCount: 4 } },
};
const KERBEROS = './clusters/kerberos/cluster.yaml';

const GROUPS = [
  { name: 'Linux', cluster: STACK, fixture: '', commands: uses.LINUX_USES },
  {
    name: 'ZooKeeper',
    cluster: STACK,
    fixture: uses.ZOOKEEPER_FIXTURE,
    commands: uses.ZOOKEEPER_USES,
  },
  { name: 'Hadoop', cluster: STACK, fixture: uses.HADOOP_FIXTURE, commands: uses.HADOOP_USES },
  { name: 'HBase', cluster: STACK, fixture: uses.HBASE_FIXTURE, commands: uses.HBASE_USES },
  {
    name: 'Kerberos',
    cluster: KERBEROS,
    fixture: uses.KERBEROS_FIXTURE,
    commands: uses.KERBEROS_USES,
  },
];

/** Saves the status and output of `use`, and the names of the files that it leaves, without the directory and times. */
function observe(use: string, directory: string, file: string): string {
  const command = use.replace(/@(?!@)/g, directory);
  return `
    cd /; rm -rf /here; cp -r /fixture /here; cd /here
    (${command}) > /tmp/output 2>&1; echo status $? > ${file}
    find . | sort | cat /tmp/output - | sed -E 's#/here/##g; s/[0-9:]{8}([,.][0-9]{3})?/TIME/g' >> ${file}`;
}

/** The absolute path must work, or equal results would prove nothing. */
function compare(use: string): string {
  return `${observe(use, '/here/', '/tmp/absolute')}${observe(use, '', '/tmp/relative')}
    { grep -qx 'status 0' /tmp/absolute || head -4 /tmp/absolute; diff /tmp/absolute /tmp/relative || true; } > /tmp/problem
    [ ! -s /tmp/problem ] || { echo '${use.replaceAll("'", '')}'; cat /tmp/problem; } >> /tmp/problems`;
}

test.each(GROUPS)('the commands of $name', async ({ cluster, fixture, commands }) => {
  const comparisons = Object.values(commands).flat().map(compare);
  const scripts = [`touch /tmp/problems${uses.FIXTURE}${fixture}`, ...comparisons];
  const host = cluster === KERBEROS ? 'kdc' : 'm1';
  const timeline = [
    ...scripts.map((run) => ({ host, run })),
    { host, run: 'cat /tmp/problems', expect: '' },
  ];

  const run = await play({ cluster, timeline }, { executor: 'inline' });

  // The failure report would shorten the list of problems.
  if (run.failure?.expected === '') expect(run.failure.actual).toBe('');
  run.expectPassed();
});

test('the table has every command whose usage line names a path', async () => {
  const plugins = await Promise.all(
    BUILT_IN_PLUGINS.map(
      async (name): Promise<Plugin> => (await import(resolve('plugins', name, 'index.ts'))).default,
    ),
  );
  const known = [
    ...GROUPS.flatMap(({ commands }) => Object.keys(commands)),
    ...uses.WITHOUT_LOCAL_PATHS,
  ];

  const untested = plugins
    .flatMap((plugin) => Object.entries(plugin.commands ?? {}))
    .filter(([name, { usage = '' }]) => NAMES_A_PATH.test(usage) && !known.includes(name));

  expect(untested.map(([name]) => name)).toEqual([]);
});
