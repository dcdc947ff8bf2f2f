/** Apache's own Java command line, which has no `multi` command. */

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { serve } from '../../../../features/test-api/index.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { CliProgram } from './cli-program.ts';
import { missing } from './missing.ts';

const SCRIPT = '/usr/share/zookeeper/bin/zkCli.sh';
const JARS = [
  ...['zookeeper', 'slf4j-api', 'slf4j-nop', 'commons-cli', 'netty-buffer', 'netty-codec'],
  ...['netty-common', 'netty-handler', 'netty-resolver', 'netty-transport'],
  'netty-transport-native-unix-common',
];
const reason = existsSync(SCRIPT)
  ? missing('java', 'java', '-version')
  : 'zookeeper is not installed';
const title = `zkCli.sh${reason === undefined ? '' : `: ${reason}`}`;

describe.skipIf(reason !== undefined)(title, () => {
  test('reads, writes, watches and is elected, across a server crash and a session expiry', async () => {
    await using cluster = await serve('clusters/zk-ensemble/cluster.yaml');
    const server = ['-server', cluster.connectString];
    await using first = new CliProgram(SCRIPT, server);
    await using second = new CliProgram(SCRIPT, server);
    for (const program of [first, second]) {
      await program.hears(/WatchedEvent state:SyncConnected type:None path:null\n/);
    }

    await first.ask('create /app one', /Created \/app\n/);
    await first.ask('create /app', /Node already exists: \/app\n/);
    await first.ask('set -s /app two', /dataVersion = 1\n/);
    await first.ask('set -v 0 /app three', /version No is not valid : \/app\n/);
    await first.ask('get -s -w /app', /two\n[\s\S]*dataLength = 3\n/);
    await first.ask('ls /', /\[app, zookeeper\]\n/);
    await first.ask('get /none', /Node does not exist: \/none\n/);
    await second.ask('set -s /app three', /dataVersion = 2\n/);
    await first.hears(/WatchedEvent state:SyncConnected type:NodeDataChanged path:\/app\n/);

    first.type('addWatch -m PERSISTENT_RECURSIVE /election');
    await first.ask('create /election', /NodeCreated path:\/election\n/);
    await first.ask('create -s -e /election/n-', /NodeCreated path:\/election\/n-0000000000\n/);
    await second.ask('create -s -e /election/n-', /Created \/election\/n-0000000001\n/);
    await first.hears(/NodeCreated path:\/election\/n-0000000001\n/);
    await second.ask('ls /election', /\[n-0000000000, n-0000000001\]\n/);
    const owner = await second.ask('stat -w /election/n-0000000000', /ephemeralOwner = (0x\w+)\n/);

    await cluster.kill('leader of zookeeper');
    for (const program of [first, second]) {
      await program.hears(/WatchedEvent state:Disconnected type:None path:null\n/);
      await program.hears(/WatchedEvent state:SyncConnected type:None path:null\n/);
    }
    await second.ask('set -s /app four', /dataVersion = 3\n/);
    await second.ask('create /election/other', /Created \/election\/other\n/);
    await first.hears(/NodeCreated path:\/election\/other\n/);

    await cluster.expire(owner[1]);
    await first.hears(/WatchedEvent state:Disconnected type:None path:null\n/);
    await first.hears(/WatchedEvent state:Expired type:None path:null\n/);
    await second.hears(/NodeDeleted path:\/election\/n-0000000000\n/);
    await second.ask('ls /election', /\[n-0000000001, other\]\n/);
    await first.ask(`connect ${cluster.connectString}`, /state:SyncConnected type:None/);
    await first.ask('get /app', /four\n/);
    for (const program of [first, second]) {
      program.type('quit');
      expect(await program.ended).toBe(0);
    }
  });

  test('logs in with a name and a password', async () => {
    await using cluster = await serve('clusters/zk-guarantees/logins.yaml');
    const start = (password: string) => {
      const module = 'org.apache.zookeeper.server.auth.DigestLoginModule';
      const file = join(scratchDirectory(), 'jaas.conf');
      writeFileSync(
        file,
        `Client { ${module} required username="ann" password="${password}"; };\n`,
      );
      const flags = `-Djava.security.auth.login.config=${file}`;
      const environment = { ...process.env, CLIENT_JVMFLAGS: flags };
      return new CliProgram(SCRIPT, ['-server', cluster.connectString], environment);
    };
    await using ann = start('lemon');
    await ann.hears(/WatchedEvent state:SaslAuthenticated type:None path:null\n/);
    await ann.ask('create /orders 100 auth::cdrwa', /Created \/orders\n/);
    await ann.ask('getAcl /orders', /'sasl,'ann\n: cdrwa\n/);
    await using guest = start('melon');
    await guest.hears(/WatchedEvent state:AuthFailed type:None path:null\n/);
  });

  test('connects with TLS, and is authenticated by its certificate', async () => {
    await using cluster = await serve('clusters/zk-tls/cluster.yaml');
    const { ca, client } = cluster.certificates;
    const flags = [
      // The script's own class path has no Netty.
      `-cp ${JARS.map((name) => `/usr/share/java/${name}.jar`).join(':')}`,
      '-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty',
      '-Dzookeeper.client.secure=true',
      `-Dzookeeper.ssl.trustStore.location=${ca}`,
      `-Dzookeeper.ssl.keyStore.location=${client}`,
    ];
    const environment = { ...process.env, CLIENT_JVMFLAGS: flags.join(' ') };
    const server = ['-server', cluster.secureConnectString];
    await using cli = new CliProgram(SCRIPT, server, environment);
    await cli.hears(/WatchedEvent state:SyncConnected type:None path:null\n/);
    await cli.ask('create /orders 100 auth::cdrwa', /Created \/orders\n/);
    await cli.ask('getAcl /orders', /'x509,'CN=client\n: cdrwa\n/);
    await cluster.kill('leader of zookeeper');
    await cli.hears(/WatchedEvent state:SyncConnected type:None path:null\n/);
    await cli.ask('get /orders', /100\n/);
  });
});
