/**
 * Real clients with TLS. `test/features/serve/clients` has Apache's own client and kazoo. The key stores in
 * `test/fixtures/tls` are those of `keytool` and `openssl`.
 */

import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect as connectPlainly } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ConnectionOptions, connect } from 'node:tls';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { planTlsPorts, removeGeneratedFiles } from '../../../features/serve/tls/served-tls.ts';
import { readKeyStore, readTrustStore } from '../../../features/serve/tls/user-store.ts';
import { type ServedCluster, serve } from '../../../features/test-api/index.ts';
import zookeeper from '../../../plugins/zookeeper/index.ts';
import { quorate } from '../../support/cli.ts';
import { openSession, type Session } from '../../support/handshake.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-serve-tls-'));
afterAll(() => rmSync(folder, { recursive: true }));
const fixture = (name: string) => join(import.meta.dirname, '../../fixtures/tls', name);

const CLUSTER = {
  hosts: { z1: {} },
  conf: {
    'zoo.cfg': {
      secureClientPort: 2281,
      serverCnxnFactory: 'org.apache.zookeeper.server.NettyServerCnxnFactory',
      'ssl.keyStore.location': '/etc/zookeeper/server.jks',
      'ssl.keyStore.password': 'changeit',
      'ssl.trustStore.location': '/etc/zookeeper/trust.jks',
      'ssl.trustStore.password': 'changeit',
    },
  },
};

function openSecurely(cluster: ServedCluster, options: ConnectionOptions): Promise<Session> {
  const [host, port] = cluster.secureConnectString.split(':');
  const socket = connect({ host, port: Number(port), ...options });
  return openSession('the server', undefined, socket);
}

test('a client with a certificate gets a session, and its recording replays', async () => {
  const record = join(folder, 'tls.rec');
  const cluster = await serve(CLUSTER, { record });
  const { ca, client } = cluster.certificates;
  const trust = { ca: readFileSync(ca!) };
  const own = readFileSync(client!);
  const { id, socket } = await openSecurely(cluster, { ...trust, key: own, cert: own });
  expect(id).not.toBe(0n);
  socket.destroy();
  const refused = 'the server closed the connection';
  await expect(openSecurely(cluster, trust)).rejects.toThrow(refused);
  await expect(openSession(cluster.secureConnectString)).rejects.toThrow(/closed the connection/);
  const { stdout } = await cluster.run('z1', 'grep -hE "X509|^Caused" $ZK_HOME/logs/*.out');
  expect(stdout.replace(/.*- /g, '').split('\n')).toEqual([
    "Authenticated Id 'CN=client' for Scheme 'x509'",
    'Caused by: javax.net.ssl.SSLHandshakeException: Empty client certificate chain',
    expect.stringContaining('NotSslRecordException: not an SSL/TLS record: 0000002d0000'),
    '',
  ]);
  await cluster.close();
  expect(existsSync(client!)).toBe(false);
  expect((await quorate(['run', '--replay', record])).code).toBe(0);
});

test('the key stores of a real server, and clients without certificates', async () => {
  const keys = { 'ssl.clientAuth': 'none', maxClientCnxns: 1 };
  const conf = { 'zoo.cfg': { ...CLUSTER.conf['zoo.cfg'], ...keys } };
  const keyStore = fixture('server.jks');
  await using cluster = await serve({ ...CLUSTER, conf }, { keyStore });
  // A client that says nothing does not keep the run from ending.
  const [address, port] = cluster.secureConnectString.split(':');
  await once(connectPlainly(Number(port), address), 'connect');
  expect(cluster.certificates.ca).toBeUndefined();
  const ca = [...readTrustStore(fixture('trust.p12'), 'changeit')];
  const { id, socket } = await openSecurely(cluster, { ca });
  expect(id).not.toBe(0n);
  // The server resets the connection of one client too many.
  await expect(openSecurely(cluster, { ca })).rejects.toThrow('closed the connection');
  await cluster.step({ expect: { role: 'zookeeper', host: 'z1', is: 'standalone' } });
  socket.destroy();
});

test.each(['server.jks', 'server.p12', 'server.pem'])('%s has a key', (name) => {
  expect(readKeyStore(fixture(name), 'changeit')).toBeDefined();
});

test.each([
  ['server.jks', 'wrong', 'the password is wrong'],
  ['server.p12', 'wrong', 'the password is wrong'],
  ['trust.jks', 'changeit', 'it has no private key'],
  ['none.jks', 'changeit', 'no such file or directory'],
  ['../clusters.json', 'changeit', 'no such file or directory'],
])('%s with the password %s cannot be used', (name, password, why) => {
  const message = `cannot use the key store \`${fixture(name)}\`: ${why}`;
  expect(() => readKeyStore(fixture(name), password)).toThrow(message);
});

test('trust stores of every kind have the same certificate', () => {
  const [jks, p12, pem] = ['trust.jks', 'trust.p12', 'server.pem'].map((name) =>
    readTrustStore(fixture(name), 'changeit').map((text) => text.replace(/\s/g, '')),
  );
  expect(p12).toEqual(jks);
  expect(pem).toEqual(jks);
});

test('a PEM file of the cluster is the certificate of its server', () => {
  const text = `Bag Attributes\n${readFileSync(fixture('server.pem'), 'utf8')}`;
  const store = { name: '/etc/server.pem', path: '/etc/server.pem', text, keys: {} };
  const keys = { secureClientPort: '2281', 'ssl.keyStore.location': store.path };
  const zooCfg = { name: 'zoo.cfg', path: '/zoo.cfg', text: '', keys };
  const conf = { 'zoo.cfg': zooCfg, [store.path]: store };
  const host = { name: 'z1', address: '10.0.0.1', index: 1, roles: ['QuorumPeerMain'], conf };
  const tls = planTlsPorts([host], zookeeper.roles!.QuorumPeerMain, {})!;
  onTestFinished(() => removeGeneratedFiles(tls));
  expect(tls).toMatchObject({
    ports: [{ port: 2281, identity: { key: text } }],
    tlsOnlyHosts: ['z1'],
  });
  // Nobody needs the authority of the run.
  expect(Object.keys(tls.files)).toEqual(['client']);
});
