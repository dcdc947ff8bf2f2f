/** Background jobs and signals. They depend on time, so the real bash of a test cannot judge them. */

import { test } from 'vitest';
import { play } from '../../../support/play.ts';

function playScript(script: string, stdout: string) {
  const run = `useradd u; sudo -u u bash -c '${script}' 2> /dev/null`;
  const timeline = [{ host: 'm1', run, expect: stdout }];
  return play(
    { cluster: { plugins: ['linux'], hosts: ['m1'] }, timeline },
    { executor: 'inline', strict: true },
  );
}

test.each([
  [
    '{ trap "echo clean" EXIT; sleep 9; } & sleep 1; kill $!; wait $!; echo $? $SECONDS',
    'clean\n143 1',
  ],
  ['trap "echo term" TERM; sleep 9 & p=$!; (sleep 1; kill $$) & wait $p; echo $?', 'term\n143'],
  ['(sleep 2; echo late) & sleep 1; kill $!; sleep 3; echo end', 'end'],
  [
    '(sleep 2; exit 3) & (sleep 1; exit 4) & for i in 1 2 3; do wait -n; echo $?; done',
    '4\n3\n127',
  ],
  ['sleep 9 & sleep 9 & jobs -r | wc -l; kill $(jobs -p); wait; echo $SECONDS', '2\n0'],
  ['sleep 9 & disown; wait; echo $SECONDS; kill $!', '0'],
  ['cat <(echo unprivileged) & wait', 'unprivileged'],
  [
    'trap "" TERM; sleep 2 & sleep 1; kill $!; wait $!; echo $?; timeout 1 sleep 9; echo $SECONDS',
    '0\n3',
  ],
  ['sleep 2 & sleep 1; kill -INT $!; wait $!; echo $?', '0'],
  ['nohup sleep 2 & sleep 1; kill -HUP $!; wait $!; echo $?', '0'],
  ['sleep 2 | true & wait; echo $SECONDS', '2'],
  ['echo $(sleep 2; echo late) & echo $SECONDS; wait', '0\nlate'],
  ['bash -c "exec sleep 2" & sleep 1; ps -o comm= -p $!; wait', 'sleep'],
  ['sleep 9 | sleep 9 & sleep 1; kill %1; sleep 1; pgrep sleep | wc -l', '0'],
  ['(sleep 9) & bash -c "sleep 9" & sleep 1; kill %1 %2; sleep 1; pgrep sleep | wc -l', '0'],
])('`%s` prints %j', async (script, stdout) => {
  (await playScript(script, stdout)).expectPassed();
});

test('`pgrep -f` finds the shell of ssh only if that has more to do', async () => {
  const timeline = [
    { host: 'h', run: 'ssh g pgrep -f NameNode', exit: 1 },
    { host: 'h', run: 'ssh g "pgrep -f NameNode | wc -l; true"', expect: '1' },
  ];
  (await play({ cluster: { hosts: ['g', 'h'] }, timeline }, { executor: 'inline' })).expectPassed();
});
