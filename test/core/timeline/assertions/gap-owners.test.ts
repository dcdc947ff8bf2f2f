/** A gap is a doubt wherever its command stood, and its note points at whoever has started that command. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

test.each([
  { run: '( (sleep 1; bash /lost) & )' },
  { run: 'sudo nohup bash /lost &' },
  { run: 'ssh b "ssh localhost bash /lost; true"' },
  { run: 'ssh b "(sleep 1; /lost) > /dev/null 2>&1 &"' },
  { run: 'timeout 1 ssh b "/lost; sleep 9"', exit: 124 },
  { run: 'test -e tried || { touch tried; /lost; }', within: '9s' },
  { run: 'test -e tried || { touch tried; /lost; }', within: '9s', terminal: 't' },
  { run: '/lost; psql', exit: 127 },
  { run: '/lost; true', exit: [0, 127] },
  { run: 'psql; /lost', exit: 'any', expect: { stderr: { contains: 'psql: command not found' } } },
  { run: 'perl; /lost', exit: 'any', expect: { stderr: { contains: 'not modelled' } } },
])('%j does not hide the missing script', async (step) => {
  const timeline = [
    { host: 'a', ...step },
    { host: 'b', run: 'sleep 3; echo k', expect: 'k' },
  ];
  const { result } = await play(
    { cluster: { hosts: ['a', 'b'] }, timeline },
    { executor: 'inline' },
  );

  const script = expect.stringContaining('/lost');
  const notes = result.vacuous.filter(({ code }) => code === 'check/script-incomplete');
  expect(notes).toMatchObject([{ check: script, why: script }]);
});

test("the gaps of a daemon's script are noted, also in its jobs and ssh sessions", async () => {
  const conf = { 'yarn-site.xml': { 'yarn.nodemanager.health-checker.script.path': '/health' } };
  const script = 'bash /local; ssh h bash /remote; ( (sleep 1; /orphan) & )';
  const run = `echo '${script}' > /health; chmod +x /health; yarn --daemon start resourcemanager; yarn --daemon start nodemanager; sleep 20`;
  const cluster = { hosts: { h: { roles: ['ResourceManager', 'NodeManager'] } }, conf };
  const { result } = await play(
    { cluster, start: 'configured', timeline: [{ host: 'h', run }] },
    { executor: 'inline' },
  );

  const notes = result.vacuous.filter(({ check }) => check === 'NodeManager');
  expect(notes.map(({ why }) => /`(.*)`/.exec(why)?.[1]).sort()).toEqual([
    '/local',
    '/orphan',
    '/remote',
  ]);
});

test('the gap of a start after a reboot is noted for its daemon', async () => {
  const cluster = {
    systemd: { restart: 'on-failure' },
    hosts: { h: { roles: ['ResourceManager'] } },
  };
  const run = 'echo /lost >> $HADOOP_HOME/etc/hadoop/hadoop-env.sh; reboot';
  const timeline = [{ host: 'h', run, exit: 'any' }, { wait: '3m' }];
  const { result } = await play({ cluster, timeline }, { executor: 'inline' });

  expect(result.vacuous.find(({ why }) => why.includes('/lost'))?.check).toBe('ResourceManager');
});
