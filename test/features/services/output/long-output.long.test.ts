/** Long output leaves memory, but checks, steps and the kept log still have all of it. */

import { readFileSync, watch } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { start } from '../../../support/cli.ts';
import { tempProject } from '../../../support/temp-project.ts';
import { IDLE, logs, ONE, playMember, UNISOLATED } from '../support.ts';

/** About 12 MB, three times what stays in memory. */
const FILLER = 'yes "$(seq -s, 280)" | head -n 12000';
const CHATTY = { ...IDLE, command: `echo FIRST; ${FILLER}; ${IDLE.command}` };
const RESTART = { fault: 'restart', process: 'Member' };

test('a check and a command see the first line of a long log', async () => {
  const count = { host: 's1', run: 'grep -c . /var/log/Member.log', expect: '12002' };
  (await playMember(CHATTY, [logs('FIRST'), count])).expectPassed();

  const forbids = { expect: { not: logs('FIRST').expect } };
  expect((await playMember(CHATTY, [forbids])).result.passed).toBe(false);
});

test('after a fault, only the new part of a long log counts', async () => {
  const command = `mkdir \${{ dir }}/ran && echo ONCE; ${CHATTY.command}`;
  const timeline = [RESTART, logs('is up'), { ...logs('ONCE'), within: '100ms' }];
  const { result } = await playMember({ ...CHATTY, command }, timeline);

  expect(result.failure?.step).toBe('3');
});

test('`never` sees a line that comes after a long log has begun to leave memory', async () => {
  const member = {
    ...IDLE,
    command: `echo is up; ${FILLER}; echo ERROR; ${FILLER}; echo done; sleep 600`,
  };
  const never = logs('ERROR').expect;
  const { result } = await playMember(member, [logs('done')], ONE, { never });

  expect(result.failure?.actual).toContain('ERROR');
});

test('a run that is killed leaves its masked log so far', async () => {
  const command = `echo password=MadeUp4711; ${FILLER}; ${IDLE.command}`;
  const cluster = {
    ...UNISOLATED,
    programs: { Member: { ...IDLE, command }, Mark: { command: 'touch marks/up' } },
    hosts: ONE,
  };
  const timeline = [{ host: 's1', run: 'Mark' }, { wait: '10m' }];
  const { root } = tempProject({
    's.yaml': JSON.stringify({ cluster, timeline }),
    'marks/none': '',
  });

  const marks = watch(join(root, 'marks'));
  const run = start(['run', 's.yaml', '--allow-commands', '--keep-logs', 'logs'], {}, root);
  await new Promise((resolve) => marks.once('change', resolve));
  marks.close();
  run.child.kill('SIGKILL');
  await run.ended;

  const lines = readFileSync(join(root, 'logs/s/s1/Member.log'), 'utf8').trimEnd().split('\n');
  expect([lines[0], lines.length, lines.at(-1)]).toEqual(['password=…', 12_002, 'is up']);
});

test('a log is kept while simulated commands are running', async () => {
  const programs = {
    Member: { command: 'while :; do echo tick; sleep 0.005; done' },
    Client: { command: 'echo' },
  };
  const timeline = [{ repeat: 10, steps: [{ host: 's1', run: 'Client hi', expect: 'hi' }] }];
  const cluster = { ...UNISOLATED, programs, hosts: ONE };
  const { root } = tempProject({ 's.yaml': JSON.stringify({ cluster, timeline }) });
  const flags = ['--allow-commands', '--no-strict', '--keep-logs', 'logs'];

  expect(await start(['run', 's.yaml', ...flags], {}, root).ended).toMatchObject({ code: 0 });
});
