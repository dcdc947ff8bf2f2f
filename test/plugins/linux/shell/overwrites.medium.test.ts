/** The note for a parallel branch whose shell variable another branch has overwritten. */

import { expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const run = (command: string) => ({ host: 'c1', run: command.replaceAll('HOST', '${{ h }}') });
const steps = (...commands: string[]) => ({
  steps: commands.flatMap((command) => [run(command), { wait: '1s' }]),
});
const batch = (...commands: string[]) => ({
  each: { h: ['a', 'b', 'c', 'd'] },
  batch: 2,
  ...steps(...commands),
});
const parallel = (...branches: object[]) => ({ parallel: branches });
const POLL = 'for i in 1 2 3 4 5; do [ $x = go ] && break; sleep 1; done';

async function notesOf(timeline: readonly object[]) {
  const played = await play({ cluster: { hosts: ['c1'] }, timeline }, { executor: 'inline' });
  played.expectPassed();
  return played.result.vacuous.filter(({ code }) => code === 'check/overwritten-variable');
}

test.each(
  Object.entries({
    'a later step': [batch('x=HOST', 'echo $x')],
    'a pipeline': [batch('x=HOST', 'echo $x | cat')],
    'a substitution': [batch('x=$(echo HOST)', 'y=$(echo $(echo $x))')],
    'a function in a subshell': [run('f() { echo $x; }'), batch('x=HOST', '(f)')],
    'a child shell': [batch('export x=HOST', "bash -c 'echo $x'")],
    'a script': [run("echo 'echo $x' > s; chmod +x s"), batch('export x=HOST', './s')],
    'an array': [batch('x=(HOST 1)', 'echo ${x[0]}')],
    'a branch, after `unset`': [
      parallel(steps('x=1', 'true', 'echo $x'), steps('true', 'unset x')),
    ],
    'a nested branch': [
      parallel(
        { steps: [steps('x=1', 'true'), parallel(run('echo $x'), run('true'))] },
        steps('true', 'x=2'),
      ),
    ],
    'a loop that waits for the change in vain': [
      parallel(run(`x=stop; ${POLL}`), steps('true', 'x=go')),
    ],
  }),
)('an overwritten variable that is read in %s is a doubt', async (_, timeline) => {
  const notes = await notesOf(timeline);
  expect(notes.map(({ effect }) => effect)).toEqual(['doubts']);
  expect(notes[0]!.why).toContain('`x` on c1');
  expect(notes[0]!.at?.line).toBeGreaterThan(2);
});

test.each(
  Object.entries({
    counters: [batch('n=$((n + 1)); ((m += 1)); k=$(expr 0$k + 1)', 'echo $n $m $k')],
    lists: [batch('a="$a $(echo HOST)"; b+=HOST; export c="$c HOST"', 'echo $a $b $c')],
    arrays: [
      batch('a+=(HOST); b[${#b[@]}]=HOST; c=("${c[@]}" HOST)', 'echo ${a[@]} ${b[@]} ${c[@]}'),
    ],
    'a counter that a branch begins': [
      parallel(steps('n=0', 'true', 'echo $n'), steps('true', 'n=$((n + 1))')),
    ],
    'a single command': [
      batch('x=HOST; for i in 1 2 3 4; do sleep 1; echo $x $i $(echo $x); done'),
    ],
    'commands that start apart': [
      parallel(run(`x=1; ${POLL}`), steps('true', 'x=2; sleep 3; echo $x')),
    ],
    'equal values': [batch('x=1', 'echo $x')],
    'a new assignment': [batch('x=HOST', '(x=1; echo $x); x=HOST; echo $x')],
    'local values': [
      run('f() { local x=$1; echo $x; }'),
      batch('x=1', 'f HOST; x=HOST true', 'echo $x'),
    ],
    'an export that nobody reads': [
      batch('export x=HOST', "bash -c 'env | grep -v x= | (! grep QUORATE)'"),
    ],
    'a flag from before the branches': [run('x=stop'), parallel(run(POLL), steps('true', 'x=go'))],
    'a read after the branches': [batch('x=HOST'), run('echo $x'), batch('echo $x')],
    'one iteration at a time': [{ ...batch('x=HOST', 'echo $x'), batch: 1 }],
  }),
)('there is no note for %s', async (_, timeline) => {
  expect(await notesOf(timeline)).toEqual([]);
});
