/** Idioms of backup, retention and watchdog scripts. The expected outputs are those of Debian 12. */

import { beforeAll, expect, test } from 'vitest';
import { play } from '../../../support/play.ts';

const ARCHIVE = 'mkdir -p a/b o; touch a/f a/b/g; tar czf t a';

const IDIOMS = [
  [`${ARCHIVE}; tar -C o -xzf t --strip-components=2; find o`, 'o\no/g'],
  [`${ARCHIVE}; tar xvf t -C o --strip 1 a/b/; find o`, 'a/b/\na/b/g\no\no/b\no/b/g'],
  [`${ARCHIVE}; tar tf t a/f a/x 2>/dev/null; echo $?`, 'a/f\n2'],
  [`${ARCHIVE}; tar tf t --exclude b`, 'a/\na/f'],

  [`awk 'BEGIN { print mktime("2024 02 30 0 0 -1"), mktime("2024 02") }'`, '1709251199 -1'],
  [`TZ=CST-8 awk 'BEGIN { print strftime("%F %H", 0), strftime("%H", 0, 1) }'`, '1970-01-01 08 00'],
  [`awk -v now=$(date +%s) 'BEGIN { print (systime() - now) ^ 2 < 2 }'`, '1'],
  [String.raw`echo a1 b2 | awk '{ print gensub(/(.)([0-9])/, "\\2&", 2), $2 }'`, 'a1 2b2 b2'],
  [`seq 2 | awk '{ print "a" $1; system("echo b" $1) } END { print "c" }'`, 'a1\nb1\na2\nb2\nc'],
  [`awk 'BEGIN { print 1 > "f"; system("cat f"); exit 3 }'; echo $?`, '1\n3'],

  ['useradd -m -b /opt ann; ls -d ~ann', '/opt/ann'],
  ['sleep 5 & [ -d /proc/$! ] && echo up; wait; [[ -e /proc/$! ]] || echo down', 'up\ndown'],
] as const;

const outputs = new Map<string, string>();

beforeAll(async () => {
  const timeline = IDIOMS.flatMap(([script]) => [
    { write: '/tmp/script', host: 'm1', content: `cd $(mktemp -d)\n${script}\n` },
    { name: script, host: 'm1', run: 'bash /tmp/script', exit: 'any' },
  ]);
  const cluster = { plugins: ['linux'], hosts: ['m1', 'm2'] };
  const { steps } = await play({ cluster, timeline }, { executor: 'inline', strict: false });

  for (const { name = '', commands } of steps) {
    const printed = commands[0]?.output.filter(({ stream }) => stream !== 'typed') ?? [];
    outputs.set(name, printed.map(({ text }) => text).join(''));
  }
});

test.each(IDIOMS)('%s', (script, expected) => {
  expect(outputs.get(script)).toBe(`${expected}\n`);
});

test.each([
  [`ps aux | grep sshd | awk '$3 > 50'`, 1],
  [`ps aux | awk '{ print $2 }'`, 0],
])('%s gets %i notes about CPU time and memory', async (run, count) => {
  const scenario = { cluster: { hosts: ['m1'] }, timeline: [{ host: 'm1', run }] };
  const { result } = await play(scenario, { executor: 'inline', strict: false });
  expect(result.caveats?.filter(({ text }) => text.includes('CPU time'))).toHaveLength(count);
});
