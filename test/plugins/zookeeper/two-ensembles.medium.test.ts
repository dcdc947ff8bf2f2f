/** With two ensembles, a check or a fault must find the one that it is about. */

import { expect, test } from 'vitest';
import { verdictOf } from '../../support/verdicts.ts';

function member(name: string) {
  const servers = { 'server.1': `${name}1:2888:3888`, 'server.2': `${name}2:2888:3888` };
  return { roles: ['QuorumPeerMain'], conf: { 'zoo.cfg': servers } };
}

const CLUSTER = { hosts: { 'a[1:2]': member('a'), 'b[1:2]': member('b') } };

test('`znode` finds a node in the ensemble with fewer transactions', async () => {
  const text = (steps: string) => `timeline:
  - { host: a1, run: zkCli.sh create /a }
  - { host: a1, run: zkCli.sh delete /a }
  - { host: b1, run: zkCli.sh create /b }
  - { steps: [${steps}] }`;
  const absent = '{ expect: { znode: /b, exists: false } }';
  expect(await verdictOf(text(absent), CLUSTER)).toMatch(/the check failed/);
  const unseen = `{ fault: power-off, host: [b1, b2] }, ${absent}`;
  expect(await verdictOf(text(unseen), CLUSTER)).not.toMatch(/^passed/);
  const right = '{ expect: [{ znode: /b }, { znode: /a, exists: false }] }';
  expect(await verdictOf(text(right), CLUSTER)).toBe('passed');
});

test.each(['a1', 'b1'])('`expire-session` ends a session that %s has opened', async (host) => {
  const text = `timeline:
  - { host: ${host}, run: "(echo create -e /e; sleep 60) | zkCli.sh > /dev/null &" }
  - { expect: { znode: /e, seen-from: ${host} }, within: 5s }
  - { fault: expire-session, host: ${host} }
  - { expect: { znode: /e, seen-from: ${host}, exists: false }, within: 2s }`;
  expect(await verdictOf(text, CLUSTER)).toBe('passed check/job-running');
});
