/** How a member is started and stopped. */

import { test } from 'vitest';
import { IDLE, logs, playMember } from './support.ts';

const RESTART = { fault: 'restart', process: 'Member' };

test.each([
  ['once', 'start 2 as master'],
  [undefined, 'start 2 as replica'],
])('with `write-files: %s`, a promoted member logs "%s"', async (when, line) => {
  const command = `cd \${{ dir }}; echo >> starts; echo start $(wc -l < starts) as $(cat role)
echo master > role; ${IDLE.command}`;
  const member = { ...IDLE, command, files: { role: 'replica' }, 'write-files': when };
  (await playMember(member, [RESTART, logs(line)])).expectPassed();
});

/** The worker's status is 137 if its supervisor ended it, and 143 if it got SIGTERM. */
const SUPERVISOR = `#!/bin/sh
sleep 600 &
trap 'eval $END_WORKER; wait $!; echo worker status $?; exit' TERM
echo is up; while :; do sleep 0.05; done`;

test.each([
  ['with `exec`', 'exec ${{ dir }}/supervisor'],
  ['below the shell', 'cd ${{ dir }} && ./supervisor; true'],
  ['that is the shell', SUPERVISOR],
])('`stop: main-process` spares the worker of a supervisor %s', async (_, command) => {
  const files = { supervisor: SUPERVISOR };
  const member = {
    ...IDLE,
    command,
    files,
    env: { END_WORKER: 'kill -9 $!' },
    stop: 'main-process',
  };
  (await playMember(member, [RESTART, logs('worker status 137')])).expectPassed();
});

test('by default, the worker gets SIGTERM too', async () => {
  const member = { ...IDLE, command: SUPERVISOR };
  (await playMember(member, [RESTART, logs('worker status 143')])).expectPassed();
});
