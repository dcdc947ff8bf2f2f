/** `<(…)` runs beside its reader. The expected outputs are those of bash 5.2. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const cluster = { plugins: ['linux'], hosts: ['m1'] };
const LOG = ': > log; (sleep 1; echo a >> log; sleep 2; echo b >> log) &';

test.each([
  [`${LOG} timeout 9 grep -q b <(tail -n0 -f log); echo $?`, '0', 5],
  [`${LOG} timeout 4 grep -q c <(tail -f log); echo $?`, '124', 5],
  [`${LOG} head -2 <(tail -f log)`, 'a\nb', 5],
  [`${LOG} timeout 5 cat <(tail -f log); true`, 'a\nb', 6],
  [`${LOG} while read -r l; do [ $l = b ] && break; done < <(tail -f log); echo $l`, 'b', 5],
  ['f() { grep -q ab "$1"; }; f <(printf a; sleep 1; echo b; sleep 99); echo $?', '0', 2],
  ['grep -q a < <(echo a; sleep 99); echo $?', '0', 1],
  ['head -c 3 <(printf ab; sleep 1; printf cd; sleep 99)', 'abc', 2],
  ['paste -d, <(sleep 2; echo a) <(sleep 2; echo b)', 'a,b', 3],
  ['exec 3< <(sleep 1; echo a; sleep 1; echo b); read -u 3 a; read -u 3 b; echo $a$b', 'ab', 3],
  ['read -t 1 a < <(sleep 9; echo a); echo $?', '142', 2],
  [
    'sleep 9 & wc -l < <(jobs -p); cat <(:) | cat; (cat) < <(:); kill $!; wait %1; echo $?',
    '1\n143',
    1,
  ],
  ['exec 3< <(sleep 1; echo x > f); wait; cat f', 'x', 2],
  ['(sleep 1; exit 3) & command cat < <(:); wait $!; echo $?', '3', 2],
  [`bash -ec 'mapfile a < <(false; echo a); wait $!'; echo $?`, '1', 1],
  ['echo a > >(sleep 1; cat > f); wait $!; cat f', 'a', 2],
  ['echo a > log; timeout 2 grep a <(tail -f log); true', 'a', 3],
  ['echo a > log; timeout 2 grep --line-buffered a <(tail -f log) | cat', 'a', 3],
  ['mapfile a < <(sleep 1; exit 3); wait $!; echo $?', '3', 2],
  ['f() { (sleep 1; cat $1) & }; f <(echo 1); cat <(sleep 2; echo 2)', '1\n2', 3],
  ['echo a > log; grep -q a <(tail -f log); sleep 1; pgrep -c tail; true', '0', 2],
  ['while read -r l; do echo $l; done < <(sleep 1; seq 2 | tac)', '2\n1', 2],
  ['head -1 <(while echo a; do sleep 1; done); sleep 3; pgrep -c sleep; true', 'a\n0', 4],
])('`%s` prints %j within %i s, and gets no note', async (run, stdout, seconds) => {
  const timeline = [{ host: 'm1', run, expect: { stdout, took: `at most ${seconds}s` } }];
  (await play({ cluster, timeline }, { executor: 'inline', strict: true })).expectPassed();
});

test.each([
  'jq . <(printf 1; sleep 1; echo 2)',
  'source <(printf "echo 1"; sleep 1; echo 2)',
  'bash <(printf "echo 1"; sleep 1; echo 2)',
  'timeout 5 cp <(printf 1; sleep 1; echo 2) f; cat f',
  `F=<(printf 1; sleep 1; echo 2) bash -c 'jq . $F'`,
])('a program that reads its file at once gets all of it: `%s`', async (run) => {
  const timeline = [{ host: 'm1', run, expect: '12' }];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});

test.each([
  'timeout 2 grep -q a <(tail -f log | cat)',
  'timeout 2 grep -n a <(tail -f log)',
  'timeout 2 grep -A1 a <(tail -f log)',
  'timeout 2 grep a <(tail -f log) | cat',
  'grep -m1 -A1 a <(tail -f log)',
  'cat <(echo a; sleep 3) | timeout 1 grep -q a',
])('`%s` depends on when a filter prints, and is in doubt', async (run) => {
  const timeline = [
    { host: 'm1', run: `echo a > log; ${run}; echo end`, expect: { contains: 'end' } },
  ];
  const { result } = await play({ cluster, timeline }, { executor: 'inline', strict: true });
  expect(result.failure?.message).toContain('`<(…)`');
});

test('the timeline goes on while a named terminal follows a log', async () => {
  const timeline = [
    {
      host: 'm1',
      terminal: 'a',
      run: 'touch log; while read l; do touch $l; done < <(tail -f log)',
    },
    { host: 'm1', run: 'echo seen >> log; sleep 2; ls seen', expect: 'seen' },
  ];
  (await play({ cluster, timeline }, { executor: 'inline', strict: true })).expectPassed();
});

test.each([
  'while read l; do :; done < <(tail -f log)',
  'cat <(tail -f log)',
  'diff <(tail -f log) <(tail -f log)',
  'grep b <(tail -f log)',
])('Ctrl-C ends `%s` with its substitutions', async (run) => {
  for (const waited of ['1ms', '2s']) {
    const timeline = [
      { host: 'm1', terminal: 'a', run: `echo a > log; ${run}` },
      { wait: waited },
      { host: 'm1', terminal: 'a', type: '^C' },
      { host: 'm1', run: 'sleep 1; pgrep -c tail; true', expect: '0' },
    ];
    (await play({ cluster, timeline }, { executor: 'inline', strict: true })).expectPassed();
  }
});

test('a substitution gives the same trace inline and in threads', async () => {
  const timeline = [{ host: 'm1', run: `${LOG} grep -m1 b <(tail -f log)`, expect: 'b' }];
  const inline = await play({ cluster, timeline }, { executor: 'inline' });
  const threaded = await play({ cluster, timeline }, { executor: 'threads' });
  expect(threaded.expectPassed().result.steps).toEqual(inline.expectPassed().result.steps);
});
