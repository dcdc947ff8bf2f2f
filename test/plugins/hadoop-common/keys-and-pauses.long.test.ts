/** sshfence and the start scripts need working keys, and daemons log what slows them down. */

import { resolve } from 'node:path';
import { test } from 'vitest';
import { play } from '../../support/play.ts';

const HA = resolve('clusters/ha-hdfs/cluster.yaml');
const logged = (log: string, host: string, contains: string) => ({
  expect: { log, host, contains },
  within: '30s',
});

async function passes(cluster: unknown, timeline: readonly object[], more: object = {}) {
  (
    await play({ name: 'a case', cluster, timeline, ...more }, { executor: 'inline' })
  ).expectPassed();
}

const fencingWith = (key: string) => ({
  extends: HA,
  without: { warning: 'hadoop-common/only-sshfence', because: 'it is the subject' },
  conf: {
    'hdfs-site.xml': {
      'dfs.ha.fencing.methods': 'sshfence',
      'dfs.ha.fencing.ssh.private-key-files': key,
    },
  },
});
const NAMES = { let: { old: 'active NameNode', new: 'standby NameNode' } };
const KILL = { fault: 'kill', process: 'NameNode', host: 'old' };
const TAKES_OVER = { expect: { role: 'NameNode', host: 'new', is: 'active' }, within: '30s' };

test.each([
  [
    'new',
    'rm /etc/keys/fence',
    'FileNotFoundException: /etc/keys/fence',
    'cp ~/.ssh/id_rsa /etc/keys/fence',
  ],
  [
    'new',
    'chmod 600 /etc/keys/fence; ssh-keygen -p -m PEM -N secret -f /etc/keys/fence',
    'USERAUTH fail',
    "ssh-keygen -p -m PEM -P secret -N '' -f /etc/keys/fence",
  ],
  ['old', 'mv ~/.ssh/authorized_keys ~', 'JSchException: Auth fail', 'mv ~/authorized_keys ~/.ssh'],
])(
  'after, on the %s host, `%s`, nobody takes over until that is mended',
  async (host, damage, message, cure) => {
    const waits = { expect: { role: 'NameNode', host: 'new', is: 'standby' }, for: '15s' };
    const steps = [
      { host, run: damage },
      KILL,
      logged('DFSZKFailoverController', 'new', message),
      waits,
      { host, run: cure },
      TAKES_OVER,
    ];
    await passes(fencingWith('/etc/keys/fence'), steps, NAMES);
  },
);

test('an ECDSA key in PEM works with an sshd that refuses SHA-1', async () => {
  const steps = [
    { host: 'old', run: 'sed -i /ssh-rsa/d /etc/ssh/sshd_config; systemctl reload ssh' },

    {
      host: 'new',
      run: "rm /k; ssh-keygen -q -m PEM -t ecdsa -N '' -f /k; ssh-copy-id -i /k ${{ old.host }}",
    },
    KILL,
    TAKES_OVER,
  ];
  await passes(fencingWith('/k'), steps, NAMES);
});

test('start-dfs.sh starts nothing on a host that refuses the key', async () => {
  await passes(HA, [
    { host: 'm3', run: 'hdfs --daemon stop datanode; rm ~/.ssh/authorized_keys' },
    {
      host: 'm1',
      run: 'start-dfs.sh',
      exit: 'any',
      expect: { output: { contains: 'm3: root@m3: Permission denied (publickey,password).' } },
    },
    { expect: { process: 'DataNode', host: 'm3', is: 'gone' } },
  ]);
});

test('a DataNode logs a pause and a slow sync', async () => {
  await passes({ extends: HA, conf: { 'hdfs-site.xml': { 'dfs.datanode.synconclose': true } } }, [
    { fault: 'pause', process: 'DataNode', host: 'm3', for: '12s' },
    logged(
      'DataNode',
      'm3',
      'WARN util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 11750ms',
    ),
    { fault: 'disk', host: 'm3', is: 'slow', factor: 500 },
    { host: 'm3', run: 'hdfs dfs -put /etc/hosts /' },
    logged('DataNode', 'm3', 'Slow flushOrSync took'),
  ]);
});

test('a RegionServer logs a pause, and a write that waits for a DataNode', async () => {
  await passes(resolve('clusters/hbase/cluster.yaml'), [
    { fault: 'pause', process: 'HRegionServer', host: 'm3', for: '3s' },
    logged('HRegionServer', 'm3', 'Detected pause in JVM or host machine'),
    { fault: 'pause', process: 'HMaster', host: 'm2', for: '12s' },
    logged('HMaster', 'm2', 'We slept 13500ms instead of 3000ms'),
    { fault: 'delay', between: [['m1'], ['m2'], ['m3']], by: '150ms' },
    { host: 'm1', run: `echo "create 't', 'f'" | hbase shell -n` },
    {
      host: ['m1', 'm2', 'm3'],
      run: 'grep -rhs "Slow sync cost" /root/hbase-*/logs | ssh m1 "cat >> /tmp/slow"',
    },
    { expect: { file: '/tmp/slow', host: 'm1', contains: 'Slow sync cost: ' } },
  ]);
});
