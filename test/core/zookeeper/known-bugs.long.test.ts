/** Requests and files that the real ZooKeeper does not survive: ours does, and the run says so. */

import { expect, test } from 'vitest';
import type { System } from '../../../core/simulator/host/system.ts';
import { play } from '../../support/play.ts';
import { ensemble } from './ensemble.ts';

const int = (value: number) => (value >>> 0).toString(16).padStart(8, '0');
const long = (value: bigint) => BigInt.asUintN(64, value).toString(16).padStart(16, '0');
const text = (value: string) => int(value.length) + Buffer.from(value).toString('hex');
const handshake = (session = long(0n)) =>
  [int(0), long(0n), int(30_000), session, int(16), '00'.repeat(16)].join('');
const OPEN = int(1) + int(31) + text('world') + text('anyone');

/** Sends frames on a new connection, which stays open. @returns the answers, in hex */
async function talk(sys: System, ...frames: readonly string[]): Promise<string> {
  const tcp = sys.net.connect('m1', 2181);
  let heard = '';
  tcp.onData = (bytes) => {
    heard += Buffer.from(bytes).toString('hex');
  };
  for (const frame of frames) {
    tcp.write(new Uint8Array(Buffer.from(int(frame.length / 2) + frame, 'hex')));
    await sys.sleep(100);
  }
  return heard;
}

test.each<[string, (sys: System) => Promise<unknown>]>([
  ['check-outside-multi', (sys) => talk(sys, handshake(), int(1) + int(13) + text('/') + int(-1))],
  [
    'negative-ttl',
    (sys) =>
      talk(sys, handshake(), int(1) + int(21) + text('/a') + text('') + OPEN + int(0) + long(-5n)),
  ],
  [
    'wrong-session-password',
    async (sys) => talk(sys, handshake((await talk(sys, handshake())).slice(24, 40))),
  ],
])('a request that hits the known bug %s gets a note', async (name, client) => {
  const { log, end } = await ensemble({
    voters: 1,
    script: async (servers) => {
      await servers.startAll();
      await servers.on(client);
    },
  });
  const notes = log.annotations(end).filter(({ words }) => words[0] === 'known-bug');
  expect(notes.map(({ words }) => words[1])).toEqual([name]);
});

/** The header, no sessions, no ACLs and no znodes. */
const ROOTLESS = Buffer.from(`5a4b534e${int(2)}${long(-1n)}${int(0)}${int(0)}${text('/')}`, 'hex');

test.each([
  [
    'quota-counts',
    'zkCli.sh create /a; zkCli.sh setquota -n 5 /a; zkCli.sh set /zookeeper/quota/a/zookeeper_stats many',
  ],
  [
    'snapshot-without-root',
    `zkServer.sh stop; echo ${ROOTLESS.toString('base64')} | base64 -d > /data/version-2/snapshot.ff; zkServer.sh start`,
  ],
  ['failed-fsync', 'zkCli.sh -server b create /a', { fault: 'disk', host: 'a', is: 'failing' }],
])('a run that hits the known bug %s gets a caveat', async (name, run, fault?: object) => {
  const servers = ['a', 'b', 'c'].map((host, at) => [`server.${at + 1}`, `${host}:2888:3888`]);
  const conf = { 'zoo.cfg': { dataDir: '/data', ...Object.fromEntries(servers) } };
  const cluster = { plugins: ['zookeeper'], hosts: ['a', 'b', 'c'], conf };
  const timeline = [...(fault ? [fault] : []), { host: 'a', run, exit: 'any' }, { wait: '3s' }];
  const { result } = await play({ name, cluster, timeline }, { executor: 'inline' });
  expect(result.caveats).toContainEqual(expect.objectContaining({ kind: 'known-bug', name }));
});

test('a multi with a null path and a truncated reconfig get notes', async () => {
  const deleteNull = `${int(2)}00${int(-1)}${int(-1)}${int(-1)}`;
  const endOfMulti = `${int(-1)}01${int(-1)}`;
  const { log, end } = await ensemble({
    voters: 1,
    script: async (servers) => {
      await servers.startAll();
      await servers.on((sys) =>
        talk(sys, handshake(), int(1) + int(14) + deleteNull + endOfMulti, int(2) + int(16)),
      );
    },
  });

  const notes = log.annotations(end).filter(({ words }) => words[0] === 'not-modelled');
  expect(notes.map(({ words }) => words[1])).toEqual(['A malformed multi', 'A malformed reconfig']);
});

test.each([
  ['create2', 15, 0, ['create2 in a multi']],
  ['invalid flags', 1, 99, ['A multi with invalid create flags']],
  ['TTL flags but no TTL', 1, 5, ['A multi with invalid create flags', 'A malformed multi']],
  ['a plain create', 1, 0, []],
])('a multi with %s gets a note only if 3.8.4 differs', async (_, type, flags, expected) => {
  const create = `${int(type)}00${int(-1)}${text('/a')}${int(0)}${OPEN}${int(flags)}`;
  const endOfMulti = `${int(-1)}01${int(-1)}`;
  const { log, end } = await ensemble({
    voters: 1,
    script: async (servers) => {
      await servers.startAll();
      await servers.on((sys) => talk(sys, handshake(), int(1) + int(14) + create + endOfMulti));
    },
  });

  const notes = log.annotations(end).filter(({ words }) => words[0] === 'not-modelled');
  expect(notes.map(({ words }) => words[1])).toEqual(expected);
});
