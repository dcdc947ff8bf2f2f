/** What the real bash of a test cannot judge: descriptors across hosts and steps, and refusals. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

async function expectSteps(...steps: object[]): Promise<void> {
  const cluster = { plugins: ['linux'], hosts: ['m1', 'm2'] };
  const timeline = steps.map((step) => ({ host: 'm1', ...step }));
  (await play({ cluster, timeline }, { strict: false })).expectPassed();
}

test('ssh takes the rest of the input of a loop, unless it has -n', () =>
  expectSteps(
    { run: 'printf "m1\\nm2\\n" > hosts' },
    { run: 'while read h; do ssh $h hostname; done < hosts', expect: 'm1' },
    { run: 'cat hosts | while read h; do ssh $h hostname; done', expect: 'm1' },
    { run: 'while read h; do ssh $h hostname; done', stdin: 'm1\nm2\n', expect: 'm1' },
    { run: 'while read h; do ssh -n $h hostname; done < hosts', expect: 'm1\nm2' },
    { run: 'while read -u 3 h; do ssh $h hostname; done 3< hosts', expect: 'm1\nm2' },
  ));

test('/dev/tcp connects to an open port, and fails for a closed one', () =>
  expectSteps(
    // sshd needs a moment to listen.
    { run: 'sleep 1' },
    { run: 'echo -n > /dev/tcp/m2/22 && echo open', expect: 'open' },
    { run: "timeout 2 bash -c '< /dev/tcp/m2/22' && echo open", expect: 'open' },
    { run: '(echo > /dev/tcp/m2/23) 2>&1', exit: 1, expect: { contains: 'Connection refused' } },
    { run: 'exec 3<> /dev/tcp/m2/22' },
    { run: 'read -n 1 -u 3 first; echo $first', expect: 'h' },
    { run: 'read -t 1 -u 3 rest', exit: 142 },
    { run: 'exec 3>&-; echo lost >&3', exit: 1 },
  ));

test('`bash -s` runs a script on another host with parameters', () =>
  expectSteps({ run: `echo 'echo $1 $HOSTNAME' | ssh m2 bash -s -- a`, expect: 'a m2' }));

test('`ssh -t` ends lines with CR LF only if it gets a terminal', () =>
  expectSteps(
    { run: 'ssh -qt m2 hostname | wc -c', expect: '4' },
    { run: 'ssh -qt m2 hostname < /dev/null | wc -c', expect: '3' },
    { run: 'ssh -qtt m2 hostname < /dev/null | wc -c', expect: '4' },
  ));

test('a builtin that is not modelled ends the script when it is reached', async () => {
  const run = "bash -c 'f() { compgen -c; }; echo before; f; echo after'";
  const timeline = [{ host: 'm1', run }];
  const { steps } = await play(
    { cluster: { plugins: ['linux'], hosts: ['m1'] }, timeline },
    { strict: false },
  );
  const { exit, notModelled, output } = steps.at(-1)!.commands[0]!;
  expect([exit, Boolean(notModelled)]).toEqual([2, true]);
  expect(output.filter(({ stream }) => stream === 'stdout').map(({ text }) => text)).toEqual([
    'before\n',
  ]);
});
