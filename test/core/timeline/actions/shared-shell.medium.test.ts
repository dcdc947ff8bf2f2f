/** Parallel branches on one host share its shell. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const on = (run: string, output?: string) => ({
  host: 'a',
  run,
  ...(output !== undefined && { expect: output }),
});
const later = (...steps: unknown[]) => ({ steps: [{ wait: '1s' }, ...steps] });

async function passing(...timeline: unknown[]) {
  return (await play({ cluster: { hosts: ['a', 'b'] }, start: 'bare', timeline })).expectPassed();
}

const sleep = on('sleep 10');
const pasted = { transcript: 'root@a:~# sleep 10\n' };

test.each([
  ['branches', { parallel: [sleep, sleep, sleep] }],
  ['nested branches', { parallel: [{ parallel: [sleep, sleep] }, { parallel: [sleep, sleep] }] }],
  ['rounds of a batch', { each: { n: [1, 2, 3] }, batch: 3, steps: [sleep] }],
  ['transcripts', { parallel: [pasted, pasted] }],
])('%s on one host take no longer than a single command', async (_, step) => {
  const { steps } = await passing(step);
  const { startMs, endMs } = steps.at(-1)!;
  expect((endMs - startMs) / 1_000).toBeCloseTo(10, 0);
  expect(steps.flatMap(({ commands }) => commands).filter(({ terminal }) => terminal)).toEqual([]);
});

const inBatch = (run: string, output?: string) => ({
  each: { n: [1, 2, 3] },
  batch: 3,
  steps: [on(run, output)],
});

test.each([
  ['N=$((N + 1))', '3'],
  ['sleep 1; ((++N)); sleep 1; let N+=1', '6'],
  ['for x in a b; do sleep 1; N=$((N + 1)); done', '6'],
  ['N=$(expr $N + 1)', '3'],
  ['export N=$(echo $((N + 1)))', '3'],
  ['N=$(( $N + $(sleep 1; echo 1) ))', '3'],
  ['N="$N ${{ n }}"', '0 1 2 3'],
  ['N="$N $(sleep ${{ n }}; echo ${{ n }})"', '0 1 2 3'],
  ['N+=(${{ n }})', '0 1 2 3'],
  ['N=("${N[@]}" $(echo x))', '0 x x x'],
  ['N=$((N + 1)); sleep $((4 - ${{ n }})); exit 0', '3'],
])('parallel rounds of `%s` lose no updates', async (update, result) => {
  const { steps } = await passing(on('N=0'), inBatch(update), on('echo ${N[@]}', result));
  expect(steps.at(-1)!.startMs - steps[0]!.endMs).toBeLessThan(3_500);
});

test.each([
  'for x in ${{ n }}; do sleep 1; echo $x; done',
  'x=$(echo ${{ n }}); sleep 1; echo $x',
  'f() { local V=$1; sleep 1; test $V = $1 && echo $V; }; f ${{ n }}',
  'f() { echo ${{ n }}; }; sleep 1; f',
  'V=${{ n }} eval "sleep 1; echo \\$V"',
  'set -- ${{ n }}; sleep 1; echo $1',
  'mkdir /${{ n }}; cd /${{ n }}; sleep 1; basename $(pwd)',
  '{ (exit ${{ n }}) & } 2>/dev/null; sleep 1; wait $! || echo $?',
  'slowly ${{ n }}',
])('each round of `%s` keeps its own value', async (text) => {
  const setUp = on("V=0; alias slowly='sleep 1; echo'");
  await passing(setUp, inBatch(text, '${{ n }}'), on('echo $V', '0'));
});

test('`env`, `dir` and `set -e` apply to one command only', async () => {
  const own = { ...on('set -e; sleep 2; cd /etc; false'), env: { V: '1' }, dir: '/tmp', exit: 1 };
  const other = () => on('false; echo $V $PWD $(pwd)', '0 /root /root');
  await passing(on('V=0'), { parallel: [own, later(other())] }, other());
});

test("a branch sees another branch's changes, even while both commands are running", async () => {
  const change = 'cd /etc; V=1; L=(x y); f() { echo $$; }';
  const sees = 'test "$PWD $(pwd) $V ${L[1]} $(f)" = "/etc /etc 1 y $P" && test $$ = $P';
  const branches = [on(`sleep 0.5; ${change}; sleep 5`), on(`sleep 1; ${sees}`), later(on(sees))];
  await passing(on('P=$$'), { parallel: branches }, on(sees));
});

test('branches that are the first to use a host share one login', async () => {
  await passing(inBatch('N=$((N + 1)); P=$P$$'), on('test $P = $$$$$$ && echo $N', '3'));
});

test('killing the shell terminates all its commands', async () => {
  const killed = (run: string) => ({ ...on(run), exit: 137 });
  const branches = [
    killed('sleep 100'),
    killed('sleep 100'),
    killed('sleep 1; kill -9 $$; sleep 1'),
  ];
  await passing(on('V=1'), { parallel: branches }, on('echo "x$V"', 'x'));
});

test('later steps see what each branch has changed', async () => {
  const changes = ['A=1; L[0]=y', 'cd /etc; B=2; L[1]=w', 'unset C; export D', 'set -- z', 'true'];
  await passing(
    on('A=0; B=0; C=3; D=4; L=(x)'),
    { parallel: changes.map((change) => on(change)) },
    on(`echo $A $B $C $(bash -c 'echo $D') \${L[@]} $1 $(pwd)`, '1 2 4 y w z /etc'),
  );
});

test.each([1, 5])('a later step can wait for a %i s job from any branch', async (seconds) => {
  await passing(
    { parallel: [on('sleep 2'), on(`(sleep ${seconds}; touch /done; exit 7) &`)] },
    on('wait $! || echo $? /don*', '7 /done'),
  );
});

test('any branch can wait for an earlier job, whose completion is not announced again', async () => {
  await passing(
    on('(sleep 5; touch /done) &'),
    { parallel: [on('true'), on('wait; test -e /done'), on('sleep 6; echo x', 'x')] },
    on('jobs; echo x', 'x'),
  );
});

test('a branch that has a host to itself changes the shell for later steps', async () => {
  await passing({ parallel: [on('V=1'), { host: 'b', run: 'V=2' }] }, on('echo $V', '1'));
});

test('background jobs outlive the step, but foreground processes do not', async () => {
  await passing(
    on('sleep 100 &'),
    { parallel: [on('true'), on('(sleep 2; touch /tmp/done) &')] },
    on('kill %1; sleep 3; test -e /tmp/done'),
    on('pgrep -x bash | wc -l', '1'),
  );
});

test('shell state does not survive a power failure in a branch', async () => {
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
])('a restart over ssh in batches of %i fails with: %s', async (batch, kind) => {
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
