/** Which commands of a simulated run keep `compare` from starting real hosts. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { loadRealPlugins } from '../../../../features/apache/plugins.ts';
import { findLackingCommands } from '../../../../features/apache/support/lacking-commands.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { INLINE, play } from '../../../support/ways.ts';

const HDFS = { hosts: { m1: { roles: ['NameNode'] }, m2: { roles: ['DataNode'] } } };

async function lackingIn(cluster: object, run: string): Promise<string[]> {
  const timeline = [{ host: 'm1', run, exit: 'any' }];
  const text = JSON.stringify({ name: 'a', cluster, start: 'configured', timeline });
  const { scenarios, problems } = await loadScenarios([
    join(tempProject({ 'a.yaml': text }).root, 'a.yaml'),
  ]);
  expect(problems).toEqual([]);
  const { processes } = await play(scenarios[0]!, 1, { ...INLINE, collect: { processes: true } });
  return findLackingCommands(scenarios[0]!, processes!);
}

test.each([
  ['hdfs --loglevel WARN cacheadmin -listPools', 'hdfs cacheadmin'],
  ['hdfs --workers --daemon stop datanode', 'hdfs --workers'],
  ['ssh m2 "$HADOOP_HOME/sbin/hadoop-daemons.sh stop datanode" 2>/dev/null', 'hadoop-daemons.sh'],
  ['echo "chown root /tmp" > a.sh; bash a.sh', 'chown'],
  ['verb=status; sudo systemctl $verb sshd', 'systemctl status'],
  ['sudo -u hdfs id', 'sudo -u hdfs'],
])('`%s` is rejected', async (run, command) => {
  expect(await lackingIn(HDFS, run)).toEqual([`the command \`${command}\``]);
});

test.each([
  'sudo -u root hdfs --loglevel WARN version',
  'true || hdfs cacheadmin',
  // The simulated script runs `hdfs --workers`.
  'stop-dfs.sh',
])('`%s` is accepted', async (run) => {
  expect(await lackingIn(HDFS, run)).toEqual([]);
});

test('TLS with a generated keystore is accepted', async () => {
  const store = {
    'ssl.quorum.keyStore.location': '/etc/a.jks',
    'ssl.quorum.keyStore.password': 'changeit',
  };
  const cluster = {
    hosts: { m1: { roles: ['QuorumPeerMain'] } },
    conf: { 'zoo.cfg': { sslQuorum: true, ...store } },
  };
  expect(await lackingIn(cluster, 'zkServer.sh start')).toEqual([]);
});

test('a server that logs in with Kerberos is rejected', async () => {
  const cluster = {
    hosts: { m1: { roles: ['QuorumPeerMain'] } },
    conf: {
      'java.env': 'export SERVER_JVMFLAGS=-Djava.security.auth.login.config=/etc/jaas.conf\n',
      '/etc/jaas.conf': 'Server { com.sun.security.auth.module.Krb5LoginModule required; };\n',
    },
  };
  expect(await lackingIn(cluster, 'zkServer.sh start || true')).toEqual(['a login with Kerberos']);
});

test('`accepts` lists exactly the words that each launcher handles', async () => {
  const compared: string[] = [];
  for (const { directory, accepts = {} } of await loadRealPlugins()) {
    for (const [name, { subcommands }] of Object.entries(accepts)) {
      const script = readFileSync(join(directory, 'bin', name), 'utf8');
      const labels = script.match(/(?<=^ {2})\w[\w. |-]*(?=\))/gm);
      // A `case` on the second argument selects a daemon, not a subcommand.
      if (!labels || script.includes('case $2 in')) continue;
      const words = labels.flatMap((label) => label.split(' | '));
      expect(subcommands?.toSorted(), name).toEqual(words.sort());
      compared.push(name);
    }
  }
  expect(compared).toContain('hdfs');
});
