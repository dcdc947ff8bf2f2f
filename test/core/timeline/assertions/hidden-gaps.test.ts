/** Gaps that a step's result does not show: in the start stage, in look-ups, and in conditions. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function gapNotes(scenario: Record<string, unknown>) {
  const { result } = await play(scenario, { executor: 'inline' });
  expect(result.failure).toBeUndefined();

  const notes = result.vacuous.filter(({ code }) => code === 'check/script-incomplete');
  expect(notes.filter((note) => note.effect !== 'doubts')).toEqual([]);
  return notes;
}

async function expectNotesOnlyFor(noted: string[], unnoted: string[]): Promise<void> {
  const cluster = { hosts: { h: { roles: ['NameNode'] } }, 'absent-programs': ['perl', 'curl'] };
  const timeline = [...noted, ...unnoted].map((run) => ({ host: 'h', run }));
  const notes = await gapNotes({ cluster, start: 'configured', timeline });
  expect(notes.map(({ check }) => check)).toEqual(noted.map((run) => expect.stringContaining(run)));
}

test('each gap of the start stage is noted once, until the cluster accounts for it', async () => {
  const env = 'site-tool; ps --context; perl -v\ntrue\n';
  const cluster = {
    hosts: { h: { roles: ['ResourceManager', 'NodeManager'] } },
    conf: { 'yarn-env.sh': env },
    'absent-programs': ['perl'],
  };
  const timeline = [{ wait: '1s' }];

  const notes = await gapNotes({ cluster, timeline });
  expect(notes.map(({ why }) => /site-tool|--context/.exec(why)?.[0])).toEqual([
    'site-tool',
    '--context',
  ]);

  const without = { warning: 'check/script-incomplete', because: 'it only prints' };
  expect(await gapNotes({ cluster: { ...cluster, without }, timeline })).toEqual([]);
});

test('a standard command that was removed or is off the PATH is not found', () =>
  expectNotesOnlyFor(
    [
      '! PATH=/opt sed p /dev/null',
      '! (PATH=/opt; ls)',
      '! (PATH=/opt; nohup /bin/ls)',
      '! env PATH=/opt ls',
      'rm /usr/bin/wc; ! wc /etc/hosts',
      '! /bin/wc /etc/hosts',
      '! sudo wc /etc/hosts',
      '! echo /etc/hosts | xargs wc',
      '! timeout 5 wc /etc/hosts',
      '! ssh h wc /etc/hosts',
      'mv /bin/rsync .; ! ./rsync .bashrc h:/tmp',
      'rm /usr/bin/ssh; ! ./rsync .bashrc h:/tmp',
      '! scp .bashrc h:/tmp',
    ],
    ['! curl h'],
  ));

test('a look-up cannot tell that a program is absent', () =>
  expectNotesOnlyFor(
    [
      '[ ! -x /usr/bin/python3 ]',
      '[[ ! -f /bin/python3 ]]',
      '! test -e /usr/sbin/tcpdump',
      '[ ! -L /usr/bin/python3 ]',
      '(cd /usr/bin; [ ! -x python3 ])',
      '[ ! -x $JAVA_HOME/bin/jstack ]',
      '[ ! -x /sbin/sysctl ]',
      '! ls /usr/bin/python3',
      '! ls /usr/bin/python*',
      '! stat /usr/bin/python3',
      '! command -v /usr/bin/python3',
      '! which /usr/bin/python3',
      '! type lscpu',
      '! which psql',
      '[ ! -x /usr/bin/site-tool ]',
    ],
    [
      '[ ! -x /usr/bin/perl ]',
      '[ ! -e install ]',
      '! ls /opt/app/bin/python3',
      'touch /usr/bin/zip; ls /usr/bin/zip',
    ],
  ));

test('a usage error is not the failure that a condition tests for', () =>
  expectNotesOnlyFor(
    [
      'if ! hdfs haadmin -typo; then echo no; fi',
      "bash -c 'cd; ! mkdir'",
      'f() { mkdir; }; ! f',
      'cd; ! out=$(mkdir)',
      'cd; ! sudo mkdir | grep x',
      'cd; ! ssh h ssh h mkdir',
      "ssh h '! mkdir'",
      'if mkdir; then false; fi',
      'mkdir || echo refused',
      '{ ! mkdir; } || true',
      'mkdir; [ $? -ne 0 ]',
      'cd; ! printf',
    ],
    ['cd; ! mkdir /tmp'],
  ));
