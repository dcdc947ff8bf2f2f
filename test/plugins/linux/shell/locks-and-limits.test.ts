/** What a process inherits beside its variables: locked descriptors, the umask and limits. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const cluster = { plugins: ['linux'], hosts: ['m1'] };
const PROBE = 'flock -n lock echo free || echo held';

async function expectOutputs(...steps: (readonly [run: string, output: string])[]): Promise<void> {
  const timeline = steps.map(([run, output]) => ({ host: 'm1', run, expect: output }));
  (await play({ cluster, timeline }, { executor: 'inline', strict: false })).expectPassed();
}

test('the lock of a descriptor lasts until its last copy is closed', () =>
  expectOutputs(
    [`exec 9> lock; ${PROBE}; flock -n 9`, 'free'],
    [`${PROBE}; flock -u 9; ${PROBE}`, 'held\nfree'],
    [`flock 9; exec 8>&9 9>&-; ${PROBE}; exec 8>&-; ${PROBE}`, 'held\nfree'],
    [`(flock 9; sleep 5 &) 9> lock; ${PROBE}; flock lock echo waited`, 'held\nwaited'],
    [`(flock 9; sleep 5 9>&- & { sleep 5; } 9>&- &) 9> lock; sleep 1; ${PROBE}`, 'free'],
    [`(flock 9; sudo bash -c 'sleep 5 &') 9> lock; ${PROBE}`, 'free'],
    [`(flock 9; rm lock; ${PROBE}) 9> lock`, 'free'],
  ));

test('the umask lasts between steps, and reaches children but not other logins', () =>
  expectOutputs(
    ['touch old; umask 077; umask', '0077'],
    ['touch a; mkdir b; cp old c; echo > old; stat -c %a a b c old', '600\n700\n600\n644'],
    ['ssh m1 umask; umask 007; sudo bash -c umask', '0022\n0027'],
  ));

test('limits are inherited, and only root raises a hard one', () =>
  expectOutputs(
    ['ulimit -n 4096; ulimit -Sn 2048; ulimit -Hn', '4096'],
    ["(ulimit -n 8192); bash -c 'ulimit -n'", '2048'],
    ["useradd u; sudo -u u bash -c 'ulimit -n 2000; ulimit -n 3000 2>&-; echo $?'", '1'],
  ));

test.each([
  ['ulimit -n 64', false],
  ['ulimit -n 65536 -c 0', true],
] as const)('`%s` passes: %s', async (setting, passes) => {
  const timeline = [{ host: 'm1', run: `${setting}; echo set`, expect: 'set' }];
  const run = await play({ cluster, timeline }, { executor: 'inline', strict: true });

  if (passes) run.expectPassed();
  else expect(() => run.expectPassed()).toThrow('`ulimit -n 64` is not enforced');
});
