/** No setting of ZooKeeper is ignored in silence, and the client says why it lost a connection. */

import { describe, expect, test } from 'vitest';
import { matchesNamePattern } from '../../../core/plugin/keys/configuration-keys.ts';
import {
  HARMLESS_PROPERTIES,
  isNotedProperty,
} from '../../../core/zookeeper/unmodelled-properties.ts';
import { zooCfg } from '../../../plugins/zookeeper/zoo-cfg.ts';
import { play } from '../../support/play.ts';
import { REAL_PROPERTIES } from './real-properties.ts';

async function played(flags: string, ...timeline: readonly object[]) {
  const cluster = {
    plugins: ['zookeeper'],
    hosts: { a: { roles: ['QuorumPeerMain'] }, c: {} },
    conf: { 'java.env': `SERVER_JVMFLAGS="${flags}"\n` },
  };
  const run = await play({ name: 'a case', cluster, timeline }, { executor: 'inline' });
  return (run.expectPassed().result.caveats ?? []).map(({ name }) => name);
}

const client = (flags: string, command: string, ...contains: string[]) => ({
  host: 'c',
  run: `CLIENT_JVMFLAGS='${flags}' zkCli.sh -server a ${command}`,
  exit: 'any',
  expect: { output: { contains } },
});
const inTerminal = (flags: string) => ({
  host: 'c',
  terminal: 't',
  type: `CLIENT_JVMFLAGS='${flags}' zkCli.sh -timeout 6000 -server a`,
  expect: { contains: 'SyncConnected' },
  within: '10s',
});

describe('system properties', () => {
  test('every real system property is modelled, noted or declared harmless', () => {
    const isModelled = (name: string) => zooCfg.keys[name]?.inert === false || zooCfg.reads!(name);
    const isHarmless = (name: string) =>
      HARMLESS_PROPERTIES.some((pattern) => matchesNamePattern(pattern, name));
    expect(
      REAL_PROPERTIES.filter(
        (name) => ![isModelled, isNotedProperty, isHarmless].some((is) => is(name)),
      ),
    ).toEqual([]);
    const isReal = (pattern: string) =>
      REAL_PROPERTIES.some((name) => matchesNamePattern(pattern, name));
    expect(HARMLESS_PROPERTIES.filter((pattern) => !isReal(pattern))).toEqual([]);
  });

  test('a system property gets a note only if its value makes a difference', async () => {
    const notes = await played(
      '-Dzookeeper.flushDelay=50 -Dzookeeper.digest.enabled=TRUE -Dzookeeper.maxBatchSize=9 -Dzookeeper.authProvider.1=my.Own',
      client('-Dzookeeper.disableAutoWatchReset=true', 'ls /', '[zookeeper]'),
    );
    expect(notes.sort()).toEqual(['authProvider.1', 'disableAutoWatchReset', 'flushDelay']);
  });
});

describe('zkCli.sh JVM flags', () => {
  test.each([
    ['-Dsun.net.inetaddr.ttl=-1', false],
    ['', true],
  ])(
    'the JVM flags `%s` decide whether zkCli.sh finds a server that has moved',
    async (flags, isFound) => {
      const found = { log: 'QuorumPeerMain', host: 'a', contains: 'Invalid session' };
      await played(
        '',
        inTerminal(flags),
        { fault: 'replace', host: 'a', for: '5s' },
        { wait: '10s' },
        { host: 'a', run: 'zkServer.sh start' },
        { wait: '1m' },
        { expect: isFound ? found : { not: found } },
      );
    },
  );

  test("JVM flags limit zkCli.sh's heap and its wait for a reply", async () => {
    await played(
      '',
      client('-Xms1g', 'ls /', 'Initial heap size set to a larger value'),
      inTerminal('-Dzookeeper.request.timeout=500'),
      { fault: 'pause', process: 'QuorumPeerMain', host: 'a' },
      {
        host: 'c',
        terminal: 't',
        type: 'ls /',
        expect: { contains: 'KeeperErrorCode' },
        within: '1s',
      },
    );
  });
});

describe('32-bit arithmetic', () => {
  test.each([
    [2 ** 30 - 1, '[zookeeper]'],
    [2 ** 30, 'ConnectionLoss'],
  ])('with a jute.maxbuffer of %i, a server or a client gives %s', async (bytes, answer) => {
    const flag = `-Djute.maxbuffer=${bytes}`;
    await played(flag, client('', 'ls /', answer));
    await played('', client(flag, 'ls /', answer));
  });
});

describe('client warnings', () => {
  test('the client warns about an oversized reply, and about a refused connection', async () => {
    await played(
      '',
      client('', `create /big $(printf '%03000d' 0)`, 'Created'),
      client('-Djute.maxbuffer=2000', 'get /big', 'Packet len 3088 is out of range!'),
      { fault: 'kill', process: 'QuorumPeerMain', host: 'a' },
      client('', 'ls /', 'Closing socket connection', 'ConnectException: Connection refused'),
    );
  });

  test('the client warns about an unresponsive server, and about the resulting session expiry', async () => {
    await played(
      '',
      inTerminal(''),
      { fault: 'partition', between: ['a', 'c'], for: '20s' },
      {
        host: 'c',
        terminal: 't',
        type: 'history',
        expect: {
          contains: [
            'Client session timed out, have not heard from server in 4000ms',
            'Unable to reconnect to ZooKeeper service, session 0x',
          ],
        },
        within: '1m',
      },
    );
  });
});
