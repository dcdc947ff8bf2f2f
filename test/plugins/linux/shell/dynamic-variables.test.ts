/** `RANDOM` and `SECONDS` change however they are read. The expected lines are those of bash 5.2. */

import { test } from 'vitest';
import { play } from '../../../support/play.ts';

async function expectOutput(run: string, expect: string): Promise<void> {
  const timeline = [{ host: 'm1', run, expect }];
  (await play({ cluster: { hosts: ['m1'] }, timeline })).expectPassed();
}

test.each([
  'n=$(($RANDOM % 3))',
  'n=$((RANDOM % 3))',
  '((n = RANDOM % 3))',
  'let n=RANDOM%3',
  'n=$(echo $((RANDOM % 3)))',
  'n=$(echo $((RANDOM % 3)) | cat)',
])('`%s` draws anew in each round', (draw) =>
  expectOutput(`for i in $(seq 40); do ${draw}; echo $n; done | sort -u`, '0\n1\n2'),
);

test.each([
  ['start=$SECONDS; sleep 2; echo $((SECONDS - start))', '2'],
  ['SECONDS=0; sleep 2; other=9; echo $SECONDS', '2'],
  ['sleep 1; SECONDS=10; sleep 2; echo $SECONDS $((SECONDS))', '12 12'],
  ['SECONDS=0; sleep 2; (echo $SECONDS; SECONDS=7); echo $SECONDS', '2\n2'],
  ['SECONDS=0; sleep 2; [[ SECONDS -ge 2 ]] && echo late', 'late'],
])('`%s` counts the time', expectOutput);

test('an assignment to `RANDOM` repeats its sequence', () =>
  expectOutput('RANDOM=42; a=$RANDOM; RANDOM=42; echo $((a == RANDOM)) $((a == RANDOM))', '1 0'));
