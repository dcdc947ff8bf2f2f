/** A user's command wins over a built-in one, so that a new built-in command breaks no plugin. */

import { expect, test } from 'vitest';
import { definePlugin, type System } from '../../../core/plugin/index.ts';
import { play } from '../../support/play.ts';

const mine = { summary: 'Prints a word', usage: 'mine', main: (sys: System) => sys.print('mine') };
const pluginNamed = (name: string) =>
  definePlugin({ name, summary: 'Has commands', commands: { java: mine, iptables: mine } });

test.each([
  ['own', 'zookeeper'],
  ['zookeeper', 'own'],
])("the user's commands run if %s is listed before %s", async (...plugins) => {
  const timeline = ['java', 'iptables -A INPUT -j DROP'].map((run) => ({
    host: 'm1',
    run,
    expect: 'mine',
  }));
  const cluster = { plugins, hosts: { m1: { roles: ['QuorumPeerMain'] } } };
  const run = await play({ cluster, timeline }, { plugins: [pluginNamed('own')], strict: true });
  expect(run.expectPassed().warnings).toEqual([]);
});

test('two user plugins that define the same command conflict', async () => {
  const plugins = [pluginNamed('one'), pluginNamed('two')];
  await expect(play({ cluster: { hosts: ['m1'] }, timeline: [] }, { plugins })).rejects.toThrow(
    'plugin/clash',
  );
});
