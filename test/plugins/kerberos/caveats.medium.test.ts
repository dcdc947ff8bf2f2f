/** Logins and changes that succeed here, but may not with the real Kerberos, have a note. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

async function caveatsOf(cluster: object, ...commands: string[]): Promise<string[]> {
  const timeline = commands.map((run) => ({ host: 'm1', run }));
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectPassed();
  return (run.result.caveats ?? []).map(({ name }) => name);
}

test('a change of the database is noted if the realm has several KDCs', async () => {
  const plugins = ['kerberos'];
  const kdc = { roles: ['KDC'] };
  const change = 'kadmin.local addprinc -pw secret ann';

  expect(await caveatsOf({ plugins, hosts: { m1: kdc } }, change)).toEqual([]);
  expect(await caveatsOf({ plugins, hosts: { m1: kdc, m2: kdc } }, change)).toEqual(['kprop']);
});

test("a ZooKeeper login is noted if its keytab lacks the principal's key", async () => {
  const jaas = `Client { com.sun.security.auth.module.Krb5LoginModule required
    useKeyTab=true keyTab="/etc/krb5.keytab" principal="host/m1"; };`;
  const cluster = {
    plugins: ['zookeeper', 'kerberos'],
    hosts: { m1: { roles: ['KDC', 'QuorumPeerMain'] } },
  };
  const logIn = `echo '${jaas}' > /tmp/jaas
    CLIENT_JVMFLAGS=-Djava.security.auth.login.config=/tmp/jaas zkCli.sh ls / || true`;

  expect(await caveatsOf(cluster, logIn)).toEqual([]);
  expect(await caveatsOf(cluster, 'rm /etc/krb5.keytab', logIn)).toEqual([
    'keyTab=/etc/krb5.keytab',
  ]);
});

test('_HOST without a realm is noted, and so is service authorization', async () => {
  const cluster = {
    plugins: ['hdfs-ha'],
    hosts: { m1: { roles: ['KDC', 'NameNode', 'DataNode'] } },
    conf: {
      'core-site.xml': {
        'fs.defaultFS': 'hdfs://m1:9000',
        'hadoop.security.authentication': 'kerberos',
        'hadoop.security.authorization': true,
      },
      'hdfs-site.xml': {
        'dfs.namenode.kerberos.principal': 'nn/_HOST@LAB',
        'dfs.namenode.keytab.file': '/etc/nn.keytab',
        'dfs.datanode.kerberos.principal': 'dn/_HOST',
        'dfs.datanode.keytab.file': '/etc/dn.keytab',
        'dfs.block.access.token.enable': true,
        'ignore.secure.ports.for.testing': true,
      },
    },
  };

  expect(await caveatsOf(cluster, 'true')).toEqual(['hadoop.security.authorization', 'dn/_HOST']);
});

function clusterWith(policy: string, more: object = {}) {
  return {
    plugins: ['hdfs-ha'],
    hosts: { m1: { roles: ['NameNode', 'DataNode'] } },
    conf: {
      'core-site.xml': { 'fs.defaultFS': 'hdfs://m1:9000' },
      'hdfs-site.xml': { 'dfs.http.policy': policy, ...more },
    },
  };
}

test('plain HTTP is noted under HTTPS_ONLY, unless a Hadoop tool sends it', async () => {
  const curl = 'curl -sf http://m1:9870/jmx';
  const hosts = { m1: { roles: ['NameNode'] }, m2: { roles: ['DataNode'] } };
  const withClient = { ...clusterWith('HTTPS_ONLY'), hosts };

  expect(await caveatsOf(clusterWith('HTTPS_ONLY'), curl)).toContain('TLS (NameNode)');
  expect(await caveatsOf(clusterWith('HTTPS_ONLY'), 'nc -z m1 9870')).toContain('TLS (NameNode)');
  expect(await caveatsOf(withClient, ': < /dev/tcp/m2/9864')).toContain('TLS (DataNode)');
  expect(await caveatsOf(clusterWith('HTTPS_ONLY'), 'hdfs fsck /')).not.toContain('TLS (NameNode)');
  expect(await caveatsOf(clusterWith('HTTP_AND_HTTPS'), curl)).not.toContain('TLS (NameNode)');
});

test('a DataNode binds its web ports to the addresses that it is given', async () => {
  const local = {
    'dfs.datanode.http.address': '127.0.0.1:9864',
    'dfs.datanode.https.address': 'localhost:9865',
  };
  const probes = [9864, 9865].map((port) => `nc -z localhost ${port} && ! nc -z m1 ${port}`);

  expect(await caveatsOf(clusterWith('HTTP_AND_HTTPS', local), ...probes)).not.toContain(
    'TLS (DataNode)',
  );
});

test('the policy decides which web ports are open', async () => {
  const moved = { 'dfs.datanode.https.address': '0.0.0.0:1443' };
  const tlsOnly = await caveatsOf(
    clusterWith('HTTPS_ONLY', moved),
    'nc -z m1 9871 && nc -z m1 1443 && ! nc -z m1 9865',
    'ss -ltn | grep :9871 && ! ss -ltn | grep :9870',
  );
  const plain = await caveatsOf(clusterWith('HTTP_ONLY'), 'nc -z m1 9870 && ! nc -z m1 9871');
  const request = await caveatsOf(clusterWith('HTTP_AND_HTTPS'), 'echo GET / | nc m1 9871');

  expect([...tlsOnly, ...plain].filter((name) => name.startsWith('TLS'))).toEqual([]);
  expect(request).toContain('TLS (NameNode)');
});

test('a ZooKeeper login is noted if the KDC is unreachable, or either key is outdated', async () => {
  const section = (name: string) => `${name} { com.sun.security.auth.module.Krb5LoginModule required
    useKeyTab=true keyTab="/etc/${name}.keytab" principal="${name}/m1"; };`;
  const cluster = {
    plugins: ['zookeeper', 'kerberos'],
    hosts: { m1: { roles: ['KDC', 'QuorumPeerMain'] } },
  };
  const newKey = (name: string, directory: string) =>
    `kadmin.local ktadd -k ${directory}/${name}.keytab ${name}/m1`;
  const prepare = ['Client', 'Server'].flatMap((name) => [
    `kadmin.local addprinc -randkey ${name}/m1`,
    newKey(name, '/etc'),
    `echo '${section(name)}' >> /tmp/jaas`,
  ]);
  const restart =
    'export JVMFLAGS=-Djava.security.auth.login.config=/tmp/jaas; zkServer.sh restart; sleep 3';
  const caveatsAfter = (change: string) =>
    caveatsOf(cluster, ...prepare, restart, change, 'zkCli.sh ls /');

  expect(await caveatsAfter('true')).toEqual([]);
  expect(await caveatsAfter('pkill krb5kdc')).toEqual(['Krb5LoginModule (Client/m1)']);
  expect(await caveatsAfter('pkill -STOP krb5kdc')).toEqual(['Krb5LoginModule (Client/m1)']);
  expect(await caveatsAfter(newKey('Client', '/tmp'))).toEqual(['keyTab=/etc/Client.keytab']);
  expect(await caveatsAfter(newKey('Server', '/tmp'))).toEqual(['keyTab=/etc/Server.keytab']);
});

test('a page without a ticket, a DataNode without jsvc and an alias for _HOST are noted', async () => {
  const clusterWith = (environment: string) => ({
    plugins: ['hdfs-ha'],
    hosts: { m1: { roles: ['KDC', 'NameNode', 'DataNode'] } },
    conf: {
      'hadoop-env.sh': `${environment}\n`,
      'core-site.xml': {
        'fs.defaultFS': 'hdfs://m1:9000',
        'hadoop.security.authentication': 'kerberos',
        'hadoop.http.authentication.type': 'kerberos',
        'hadoop.http.authentication.kerberos.principal': 'HTTP/_HOST@LAB',
        'hadoop.http.authentication.kerberos.keytab': '/etc/http.keytab',
      },
      'hdfs-site.xml': {
        'dfs.namenode.kerberos.principal': 'nn/_HOST@LAB',
        'dfs.namenode.keytab.file': '/etc/nn.keytab',
        'dfs.datanode.kerberos.principal': 'dn/_HOST@LAB',
        'dfs.datanode.keytab.file': '/etc/dn.keytab',
        'dfs.block.access.token.enable': true,
        'dfs.datanode.address': '0.0.0.0:1004',
        'dfs.datanode.http.address': '0.0.0.0:1006',
      },
    },
  });

  const ordinary = await caveatsOf(
    clusterWith('export HDFS_DATANODE_SECURE_USER=hdfs'),
    'kinit -kt /etc/nn.keytab nn/m1; hdfs fsck /',
    'curl -s --negotiate -u : m1:9870/conf; curl -s m1:1006/conf',
  );
  expect(ordinary).toEqual([]);

  const noted = await caveatsOf(
    clusterWith('true'),
    'curl -s m1:9870/conf',
    'sed -i "s/m1/m1.example.com m1/" /etc/hosts',
    'hdfs --daemon stop datanode; hdfs --daemon start datanode; sleep 5',
  );
  expect(noted).toEqual(['jsvc', 'SPNEGO (NameNode)', '_HOST (m1)']);
});
