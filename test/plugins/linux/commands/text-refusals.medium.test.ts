/** The text tools refuse what they do not implement, instead of ignoring it. */

import { expect, test } from 'vitest';
import { runSimulated } from '../../../../tools/differential/simulated.ts';
import { play } from '../../../support/play.ts';

const REFUSED = [
  `awk -v IGNORECASE=1 -F AA '{ print $1 }' f`,
  `awk '{ if (system("true")) print }' f`,
  `awk 'BEGIN { system("date > g"); getline < "g" }'`,
  `awk 'BEGIN { system("sleep 1"); print systime() }'`,
  `awk '{ system("cat g"); print > "g" }' f`,
  `awk '{ print typeof($1) }' f`,
  `awk '{ print system ("true") }' f`,
  `awk '{ print | "sort" }' f`,
  `awk '{ "date" | getline d }' f`,
  `awk '{ match($0, /a/, groups) }' f`,
  `awk 'BEGIN { ARGV[1] = "g" } 1' f`,
  `awk 'function f() { f() } { f() }' f`,
  'sed -z s/a/b/M f',
  'sed s/a/true/e f',
  `sed ':a;ba' f`,
  `grep -P 'a++' f`,
  String.raw`grep -P '\Aa' f`,
  String.raw`echo é | grep -P '\S'`,
  'GREP_COLORS=rv grep --color=always a f',
  'sort -k1M f',
  `tr a '[x*2]' < f`,
];

test('the text tools refuse what they do not implement', async () => {
  const results = await runSimulated(
    REFUSED.map((line) => ({ commands: [line], files: { f: 'a\n' } })),
  );

  expect(REFUSED.filter((_, at) => results[at] !== 'refused')).toEqual([]);
});

test('nothing is refused where the missing part cannot change the answer', async () => {
  const expected = [
    ['export TZ=Asia/Jakarta; echo $(( $(date +%s) - $(date -d "1 hour ago" +%s) ))', '3600\n'],
    ['TZ=Asia/Shanghai date -d @65 +%M:%S', '01:05\n'],
    ['TZ=Etc/GMT date -d @0 +%H%Z', '00GMT\n'],
    [String.raw`bash -c 'trap "echo \$BASH_COMMAND >&2" ERR; false; echo ok'`, 'ok\n'],
    [`awk 'BEGIN { IGNORECASE = 1 } /A/ { print $1 == "A", index($1, "A") }' f`, '1 1\n'],
    [`awk '{ n = length(RT); RT = $1; print n, RT }' f`, '1 a\n'],
    ['mkdir d; awk 1 d f', 'a\n'],
    ['grep --color=always -c a f; grep --color=always b f; echo $?', '1\n1\n'],
    ['umask -p; umask -S', 'umask 0022\nu=rwx,g=rx,o=rx\n'],
  ];

  for (const [line, stdout] of expected) {
    const step = { host: 'a', run: `cd /tmp; echo a > f; { ${line}; } > out` };
    const timeline = [step, { host: 'a', run: `printf %s '${stdout}' | diff - /tmp/out` }];

    const result = await play({ name: line, cluster: { hosts: ['a'] }, timeline });

    expect(result.failure, line).toBeUndefined();
  }
});
