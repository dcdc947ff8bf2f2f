/** Rules of the engine that whole runs meet too seldom to pin them. */

import { expect, test } from 'vitest';
import type { Random } from '../../../core/simulator/host/system.ts';
import { HostList } from '../../../core/zookeeper/client/host-list.ts';
import { nextLeader } from '../../../core/zookeeper/quorum/ack-set.ts';
import { verifierFromText } from '../../../core/zookeeper/quorum-verifier.ts';
import { pathProblem } from '../../../core/zookeeper/tree/path.ts';

const members = (...sids: number[]) =>
  verifierFromText(sids.map((sid) => `server.${sid}=m${sid}:2888:3888`).join('\n'), false);

test('a removed leader is succeeded by the voter that has acknowledged the most', () => {
  const [before, after] = [members(1, 2, 3, 4), members(2, 3, 4, 5)];
  const acked = (...sids: number[]) => ({ among: [before, after], acks: new Set(sids) });
  const leader = before.member(1)!;
  const change = acked(1, 5, 4, 3);
  expect(nextLeader(leader, change, [])).toBe(3);
  expect(nextLeader(leader, change, [acked(3, 4), acked(2, 4)])).toBe(4);
  // An acknowledgement after a gap does not count, nor that of a server which votes only later.
  expect(nextLeader(leader, change, [acked(4), acked(3), acked(3)])).toBe(4);
  expect(nextLeader(leader, change, [acked(5)])).toBe(3);
  expect(nextLeader(before.member(2)!, change, [acked(4)])).toBe(2);
  expect(nextLeader({ ...before.member(3)!, quorumPort: 1 }, change, [])).toBe(4);
});

test('a client without a session waits a second after each pass over the servers', () => {
  const inOrder = { shuffle: (all: unknown[]) => all, int: () => 7 } as unknown as Random;
  const hosts = new HostList(
    [...'abc'].map((host) => ({ host, port: 1 })),
    inOrder,
  );
  const tried = (count: number, isReconnect: boolean) =>
    Array.from({ length: count }, () => hosts.next(isReconnect))
      .map(({ server, delayMs }) => `${server.host}${delayMs}`)
      .join(' ');
  expect(tried(5, false)).toBe('a0 b0 c0 a1000 b0');
  hosts.connected();
  expect(tried(4, true)).toBe('c7 a7 b1007 c7');
  hosts.advance();
  hosts.advance();
  hosts.keepCurrent();
  expect(tried(1, true)).toBe('b7');
});

test.each([
  ['/a//b', 'empty node name specified @3'],
  ['/a/./b', 'relative paths not allowed @3'],
  ['/a/..', 'relative paths not allowed @4'],
  ['/a\0//', 'Path must not end with / character'],
  ['/a\0//b', 'null character not allowed @2'],
  ['/😀', 'invalid character @1'],
  ['/.../..a/a..', undefined],
])('validating the path %j gives %j', (path, problem) => {
  expect(pathProblem(path)?.replace(/.* caused by /s, '')).toBe(problem);
});
