/** A run names the options that the ZooKeeper client ignores, and `strict` fails for those that were meant to act. */

import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { definePlugin, type System } from '../../../../core/plugin/index.ts';
import { type Client, connect, ZooKeeper } from '../../../../core/plugin/zookeeper.ts';
import { play } from '../../../support/play.ts';

/** What a plugin without type checks can write. */
const any = (value: unknown) => value as never;

async function playWith(use: (zk: Client, sys: System) => Promise<unknown>) {
  const main = async (sys: System) => void (await use(await connect(sys, 'z1:2181'), sys));
  const commands = { use: { summary: 'Uses the client', usage: 'use', main } };
  const plugin = definePlugin({ name: 'user', summary: 'Uses the client', commands });
  const cluster = { plugins: ['zookeeper'], hosts: { z1: { roles: 'QuorumPeerMain' } } };
  return play(
    { cluster, timeline: [{ host: 'z1', run: 'use' }] },
    { plugins: [plugin], strict: true },
  );
}

beforeAll(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => {}));
afterAll(() => void vi.restoreAllMocks());

test('each client method reports the options that it ignores, with the nearest spelling', async () => {
  const run = await playWith(async (zk, sys) => {
    const calls = [
      () => connect(sys, 'z1:2181', any({ sessionTimeout: 6_000 })),
      () => connect(sys, 'z1:2181', any({ renew: false })),
      () => new ZooKeeper(sys, 'z1:2181', any({ timeout: 6_000 })).connected(),
      () => zk.create('/a', null, any({ mdoe: 'ephemeral' })),
      () => zk.create('/b', null, any('ephemeral')),
      () => zk.create2('/c', null, any({ ttl: 5 })),
      () => zk.tryCreate('/d', null, any({ mode: 'ephemral' })),
      () => zk.create('/e', null, any({ sequential: true })),
      () => zk.multi([any({ create: '/f', mode: 'ephemeral' })]),
      () => zk.multi([any({ create: '/g', options: { acls: [] } })]),
      () => zk.multi([any({ set: '/a', data: '', verison: 7 })]),
      () => zk.multiRead([any({ get: '/a', watch: true })]),
      () => zk.removeWatches('/a', () => {}, 'any', any({ locale: true })),
      () => zk.removeAllWatches('/a', 'any', any({ isLocal: true })),
      () => zk.reconfig(any({ leavng: [2] })),
    ];
    for (const call of calls) await call().catch(() => {});
  });
  run.expectFailed('check/unknown-option');
  const notes = run.result.vacuous.filter(({ code }) => code?.endsWith('-option'));
  const quoted = (text = '') =>
    text.match(/(?<=`)[\w ]+(?=`)/g)?.filter((word) => !word.startsWith(' '));
  expect(
    notes.map(({ why, hint }) => [...quoted(why)!, hint?.endsWith('?') && quoted(hint)![0]]),
  ).toEqual([
    ['connect', 'sessionTimeout', 'timeout'],
    ['connect', 'renew', false],
    ['new ZooKeeper', 'timeout', 'timeoutMs'],
    ['create', 'mdoe', 'mode'],
    ['create', 'ephemeral', false],
    ['create', 'ttl', 'ttlMs'],
    ['create', 'ephemral', 'ephemeral'],
    ['create', 'sequential', false],
    ['multi', 'mode', 'options', false],
    ['multi', 'acls', 'acl'],
    ['multi', 'verison', 'version'],
    ['multiRead', 'watch', false],
    ['removeWatches', 'locale', 'local'],
    ['removeAllWatches', 'isLocal', 'local'],
    ['reconfig', 'leavng', 'leaving'],
  ]);
  expect(notes.filter(({ isMinor }) => isMinor)).toEqual([]);
});

test('a run that fails on an unknown watch mode names that mode', async () => {
  const run = await playWith((zk) => zk.addWatch('/', any('persistant')));
  expect(run.warnings[0]?.hint).toBe('did you mean `persistent`?');
});

test('an unrecognizable option is reported but passes `strict`, and valid options get no note', async () => {
  const run = await playWith(async (zk, sys) => {
    await connect(sys, 'z1:2181', any({ timeoutMs: 6_000, renew: true, waitMs: 1_000 }));
    await zk.create('/a', null, any({ mode: 'ephemeral', note: 'mine', mdoe: undefined }));
    await zk.multi([
      { create: '/b', options: { mode: 'ephemeral' } },
      { check: '/a', version: 0 },
    ]);
  });
  expect(run.expectPassed().warnings.map(({ message }) => message)).toEqual([
    'use: `create` of the ZooKeeper client has no option `note`, and ignored it',
  ]);
});

test('extra fields in a record that is passed as options pass `strict`', async () => {
  const run = await playWith(async (zk) => {
    const records = [
      { path: '/a', data: 'x', version: 3, children: [] },
      { node: 'z1', code: 7, aclVersion: 0, ephemeralOwner: 1, containerId: 'c1' },
      { ephemeral: false },
      { ephemeral: true, createMode: 'ephemeral', mode: 'ephemeral' },
    ];
    for (const [at, record] of records.entries()) await zk.create(`/n${at}`, null, any(record));
    await zk.multi([any({ delete: '/n0', data: 'x' }), any({ create: '/b', mode: 'persistent' })]);
  });
  run.expectPassed();
});
