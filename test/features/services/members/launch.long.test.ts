/** How a member is started and stopped. */

import { expect, test } from 'vitest';
import { IDLE, logs, playMember, TWO } from '../support.ts';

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

test('`configure` changes the later starts on its hosts, also after a reboot', async () => {
  const command = `echo "runs $BUILD \${OLD-without} $*;"; ${IDLE.command}; :`;
  const member = { ...IDLE, command, args: ['new'], env: { BUILD: 'v1', OLD: 'with' } };
  const args = ['${{ host }}', 'joins', '${{ peer.host }}', '${{ port.added }}'];
  const timeline = [
    { let: { peer: 's2' } },
    { configure: 'Member', host: 's1', env: { BUILD: 'v2' } },
    { ...RESTART, process: 'each Member' },
    logs('runs v2 with new;'),
    { fault: 'power-off', host: 's1', synced: true },
    { configure: 'Member', host: 's1', args, unset: 'OLD' },
    { heal: 'everything' },
    logs('runs v2 without s1 joins s2 <int>;'),
    { expect: { cluster: 'whole' }, within: '1m' },
    { expect: { not: { log: 'Member', host: 's2', contains: 'v2' } } },
  ];
  (await playMember(member, timeline, TWO)).expectPassed();
});

test.each([
  [{}, { code: 'language/needs' }],
  [{ set: { a: 1 } }, { code: 'language/both' }],
  [{ env: { A: 1 }, unset: 'A' }, { code: 'language/both' }],
  [{ args: '${{ dri }}' }, { code: 'language/unbound-name' }],
  [{ args: '${{ dir.data }}' }, { code: 'language/unknown-value' }],
  [{ configure: 'Membre', args: [] }, { hint: expect.stringContaining('`Member`') }],
])('`configure` rejects %j', async (keys, problem) => {
  const step = { configure: 'Member', host: 's1', ...keys };
  await expect(playMember(IDLE, [step])).rejects.toMatchObject({ problems: [problem] });
});
