/** Parallel branches on one host each have a copy of its shell. */

import { expect, test } from 'vitest';
import { play } from '../../../../features/test-api/index.ts';

const on = (run: string, output?: string) => ({
  host: 'a',
  run,
  ...(output !== undefined && { expect: output }),
});
const later = (...steps: unknown[]) => ({ steps: [{ wait: '1s' }, ...steps] });

async function passing(...timeline: unknown[]) {
  return (await play({ cluster: { hosts: ['a', 'b'] }, timeline })).expectPassed();
}

const sleep = on('sleep 10');
const pasted = { transcript: 'root@a:~# sleep 10\n' };

test.each([
  ['branches', { parallel: [sleep, sleep, sleep] }],
  ['nested branches', { parallel: [{ parallel: [sleep, sleep] }, { parallel: [sleep, sleep] }] }],
  ['rounds of a batch', { each: { n: [1, 2, 3] }, batch: 3, steps: [sleep] }],
  ['transcripts', { parallel: [pasted, pasted] }],
])('%s on one host take as long as one', async (_, step) => {
  const { steps } = await passing(step);
  const { startMs, endMs } = steps.at(-1)!;
  expect((endMs - startMs) / 1_000).toBeCloseTo(10, 0);
  expect(steps.flatMap(({ commands }) => commands).filter(({ terminal }) => terminal)).toEqual([]);
});

test('each branch starts from the state before the step, and the last copy to change it wins', async () => {
  const change = (to: string) =>
    on(
      `cd /${to}; V=${to}; L=(x ${to}); export E=${to}; f() { echo ${to}; }; alias g='echo ${to}'`,
    );
  const sees = (to: string) =>
    on(
      `echo $PWD $V \${L[1]} $(bash -c 'echo $E') $(f); g`,
      `/${to} ${to} ${to} ${to} ${to}\n${to}`,
    );
  const branch = (to: string) => ({ steps: [sees('tmp'), change(to), later(sees(to))] });
  const nested = { parallel: [branch('usr'), branch('root')] };
  await passing(
    change('tmp'),
    { parallel: [branch('etc'), branch('var'), later(nested)] },
    sees('root'),
  );
});

test('branches that are the first to use a host see no variables of each other', async () => {
  const first = on('V=1; PATH=$PATH:/mine');
  await passing(
    { parallel: [first, later(on('echo "x$V"; W=2', 'x'))] },
    on('echo $V $W ${PATH##*:}', '1 2 /mine'),
  );
});

test('later steps see what each branch has changed', async () => {
  const changes = ['A=1; L[0]=y', 'cd /etc; B=2; L[1]=w', 'unset C; export D', 'set -- z', 'true'];
  await passing(
    on('A=0; B=0; C=3; D=4; L=(x)'),
    { parallel: changes.map((change) => on(change)) },
    on(`echo $A $B $C $(bash -c 'echo $D') \${L[@]} $1 $(pwd)`, '1 2 4 y w z /etc'),
  );
});

test.each([1, 5])('a later step can wait for the %i s job of any branch', async (seconds) => {
  await passing(
    { parallel: [on('sleep 2'), on(`(sleep ${seconds}; touch /done; exit 7) &`)] },
    on('wait $! || echo $? /don*', '7 /done'),
  );
});

test('any branch can wait for an earlier job, whose end is not announced again', async () => {
  await passing(
    on('(sleep 5; touch /done) &'),
    { parallel: [on('true'), on('wait; test -e /done'), on('sleep 6; echo x', 'x')] },
    on('jobs; echo x', 'x'),
  );
});

test('a branch that has a host to itself changes the shell for later steps', async () => {
  await passing({ parallel: [on('V=1'), { host: 'b', run: 'V=2' }] }, on('echo $V', '1'));
});

test('background jobs outlive the step, and the copies do not', async () => {
  await passing(
    on('sleep 100 &'),
    { parallel: [on('true'), on('(sleep 2; touch /tmp/done) &')] },
    on('kill %1; sleep 3; test -e /tmp/done'),
    on('pgrep -x bash | wc -l', '1'),
  );
});

test('the state of a shell does not survive a power cut in a branch', async () => {
  const cut = later(
    { fault: 'power-off', host: 'a', for: '1s' },
    { wait: '5s' },
    on('echo "x$V"', 'x'),
  );
  await passing(on('V=1'), { parallel: [on('true'), on('true'), cut] }, on('echo "x$V"', 'x'));
});

test.each([
  [1, undefined],
  [3, 'always'],
])('a restart over ssh in batches of %i fails by: %s', async (batch, kind) => {
  const steps = [
    { host: 'c1', run: 'ssh ${{ h }} systemctl restart zookeeper' },
    { expect: { cluster: 'whole' }, within: '1m' },
  ];
  const run = await play({
    cluster: { extends: 'quorate/zookeeper', systemd: {} },
    always: { count: 'QuorumPeerMain', is: 'at least 2' },
    timeline: [{ each: { h: 'each QuorumPeerMain' }, batch, steps }],
  });
  expect(run.failure?.kind).toBe(kind);
});
