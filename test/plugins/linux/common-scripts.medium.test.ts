/** Idioms of users' scripts. The expected outputs are those of bash and the GNU tools. */

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: shell text is full of them

import { expect, test } from 'vitest';
import { runSimulated } from '../../../tools/differential/simulated.ts';
import { play } from '../../support/play.ts';

const OUTPUTS = {
  "eval 'exit 3 why\necho inner'; echo same\necho next": 'next',
  "echo abcd | tr a-d '[x*]y'; echo a b | tr -cs a-z '[\\n*]'": 'xxxy\na\nb',
  "printf '%.1f' 0x10": '16.0',
  "echo a | cut -s -d$'\\n' -f2; echo b": 'b',
  'set +B +o interactive-comments; echo {a,b} # c': '{a,b}',
  'set -x; set - a -b; set -; echo $* $-': 'a -b hB',
  'f() { local -ar a="($*)"; echo ${a[1]} ${#a[@]}; }; f x y; declare -a b="(c"; echo $a$b':
    'y 2\n(c',
  'a=(1 2); unset "a[@]"; echo ${#a[@]}': '0',
  'a=(1 "2") printenv a': '(1 2)',
  'exit 3 why; echo same\necho next $?': 'next 1',
  'a=(0 9); f() { local a=1; g; }; g() { local a=2; h; }; h() (unset a; echo $a; unset a; echo ${a[1]}); f':
    '1\n9',
  "seq 3 | cut -d$'\\n' -f2": '2',
  "printf 'ab\\nbb\\nb\\n' | grep -E -e '(x)' -e '(b)\\1'": 'bb',
  "seq 1 > f; awk '{ PREC += 1; print ARGIND, PREC }' f f": '1 54\n2 55',
  'dd if=/dev/zero of=f bs=1M count=2; tar cjf t f; rm f; bzcat t | tar x; wc -c < f; rm f t':
    '2097152',
};

test('rare forms of builtins and tools are not refused', async () => {
  const scripts = Object.keys(OUTPUTS).map((text) => ({ commands: [text], files: {} }));
  const results = await runSimulated(scripts);
  const outputs = results.map((result) =>
    typeof result === 'string' ? result : result.stdout.trimEnd(),
  );
  expect(outputs).toEqual(Object.values(OUTPUTS));
});

function playCommand(run: string, strict: boolean) {
  const timeline = [{ host: 'm1', run: `${run} > /dev/null && echo done`, expect: 'done' }];
  return play(
    { cluster: { plugins: ['linux'], hosts: ['m1'] }, timeline },
    { executor: 'inline', strict },
  );
}

test('`tar -j` does not spend seconds on compressing a large archive', async () => {
  const run =
    'dd if=/dev/zero of=f bs=1M count=2; tar cjf t f; tar xjf t && find t -size +1M | grep t';
  (await playCommand(run, false)).expectPassed();
});

test.each([
  ['TZ=Africa/Cairo date', 'Africa/Cairo'],
  ['TZ=Asia/Tokyo date -d 2001-01-01', 'before 2015'],
  ['TZ=Europe/Berlin date -d "2024-07-01 180 days ago"', 'change of the clocks'],
  ['readonly A=1; readonly -p | grep A=', 'readonly -p'],
  [`awk 'BEGIN { PROCINFO["sorted_in"] = "@ind_str_asc" }'`, 'PROCINFO'],
  ["awk 'BEGIN { print ERRNO }'", 'ERRNO'],
  ['echo a | awk -v FPAT=a 1', 'FPAT'],
  [`echo a | awk 'BEGIN { FIELDWIDTHS = 1 } 1'`, 'FIELDWIDTHS'],
  ['tput -T vt100 bold', 'vt100'],
  ['logger -n m1 text', 'logger'],
  ["echo '#!/usr/bin/env -S bash -v' > s; chmod +x s; ./s", 'first line'],
  ['f() { (unset a); }; a=1; a=2 f', 'temporary'],
  ['test ! -N /etc/hosts', 'test -N'],
])('`%s` is simplified, which is a doubt', async (run, name) => {
  (await playCommand(run, false)).expectPassed();

  const strict = await playCommand(run, true);
  expect(strict.failure?.message).toContain(name);
});
