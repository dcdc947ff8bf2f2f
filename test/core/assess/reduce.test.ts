/** What scripts, error excerpts and `init` keep of the user's values. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of the shell

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ImportInput } from '../../../core/import/input.ts';
import { ScriptReducer } from '../../../core/reduce/script.ts';
import { Secrets } from '../../../core/reduce/secrets.ts';
import { shellTokens } from '../../../core/reduce/shell-words.ts';
import { project } from './project.ts';

/** Reads `OPTS`, the property `read`, and the arguments of `ls`. Stand-ins lose their numbers. */
function reduced(script: string): string {
  const reducer = new ScriptReducer({
    secrets: new Secrets(),
    readsVariable: (name) => name === 'OPTS',
    readsProperty: (name) => name === 'read',
    readsArguments: (command) => command === 'ls',
  });
  reducer.reduce(script, false);
  return reducer.reduce(script, false).replace(/hidden-\d+/g, '?');
}

test.each([
  'export OPTS="$OPTS -Xmx1g -XX:+UseG1GC -XX:MaxNewSize=200m -Dread=/a -Dother=true"',
  'A=/opt; OPTS=${A:-/usr}/bin',
  'if [[ -d /a && $B == "b c" ]]; then . /etc/profile; else exit 1; fi',
  'case "$1" in a|b) OPTS=$(ls /a | ls `ls b`);; esac',
  'OPTS="$(case $A in a) ls "b c";; esac) d"',
  'for f in /a/*.jar; do OPTS="$OPTS:$f"; done',
  'N=4; OPTS=-Xmx$((N * 2))g; ls a#b 2>&1 >/dev/null',
])('a script keeps what is read: %s', (script) => {
  expect(reduced(script)).toBe(script);
});

test.each([
  ['export A=a B="b c" C= # d', 'export A=? B=? C= '],
  ['export "A=a b"', 'export A=?'],
  ['A=(a "b c"); B=$A/b', 'A=(? ?); B=${A}?'],
  ['A=a; [ -n "$A" ] || B=${B:-b}', 'A=?; [ -n "${A}" ] || B=${B:-?}'],
  ['A=a; OPTS="-Da=$A -Db=b c -Dread=d"', 'A=?; OPTS="-Da=$A -Db=? -Dread=d"'],
  ['OPTS="-Da=a \\\n  -Dread=b"', 'OPTS="-Da=? \\\n  -Dread=b"'],
  ['DB_PASSWORD=a; OPTS=$DB_PASSWORD', 'DB_PASSWORD=?; OPTS=$DB_PASSWORD'],
  ['echo a | sudo vault login -p b', 'echo ? | sudo vault ? -p ?'],
  ["cat >/a <<'END'\nit's a\nEND\nOPTS=b", "cat >/a <<'END'\nEND\nOPTS=b"],
])('a script loses the rest: %s', (script, expected) => {
  expect(reduced(script)).toBe(expected);
});

test('any text is split into tokens without loss, and reduced without an error', () => {
  const pieces = [...'"\'`\\$(){}<>;&| \n=a-', '$(', '${', '((', '<<', 'OPTS=', '-Da='];
  const text = fc.array(fc.constantFrom(...pieces), { maxLength: 30 }).map((all) => all.join(''));
  const holds = (script: string) => {
    expect(
      shellTokens(script)
        .map(({ raw }) => raw)
        .join(''),
    ).toBe(script);
    reduced(script);
  };
  fc.assert(fc.property(text, holds), { seed: 1, numRuns: 1_000 });
});

test.each([
  [
    'core-site.xml',
    '<configuration><property><name>a</name><value>Zq9</value></property><property><name>fs.defaultFS</name><value>hdfs://a</value></property><property><name>ipc.client.connect.timeout</name><value>soon</value></property><property><name>b</name><value>Zq9</value></property></configuration>',
    '<value>soon</value>',
  ],
  [
    'core-site.xml',
    '<configuration>\n<property name="a" value="Zq9"/>\n<value>\nZq9&Zq9 Zq9</value>',
    '4 | …',
  ],
  ['core-site.xml', '<configuration><value>a&Zq9;</value></configuration>', "entity isn't defined"],
  ['zoo.cfg', 'a Zq9\nb=Zq9\ntickTime=soon\n', 'tickTime=soon'],
  [
    'compose.yaml',
    'services:\n  z:\n    image: zookeeper\n    environment: { A: Zq9, ZOO_TICK_TIME: soon, B: Zq9 }\n',
    'ZOO_TICK_TIME: soon',
  ],
  [
    'compose.yaml',
    'services:\n  z:\n    image: zookeeper\n    environment:\n      - A=Zq9\n      - B=Zq9=\n      - ZOO_TICK_TIME=soon\n',
    'ZOO_TICK_TIME=soon',
  ],
])('an error in %s shows the wrong value, and no other: %#', async (name, text, shown) => {
  const { code, stderr } = await project({ [`etc/${name}`]: text }).run('assess', 'etc');
  expect([code, stderr]).toEqual([2, expect.stringContaining(shown)]);
  expect(stderr).not.toContain('Zq9');
});

test('`init --conf` names the files that it copied values to, and does not import them again', async () => {
  const here = project({
    'hadoop.env': 'CORE_CONF_fs_defaultFS=hdfs://nn:8020\nCORE_CONF_fs_s3a_secret_key=a\n',
  });
  const { stdout } = await here.run('init', '--conf', '.');
  expect(stdout).toMatch(/may be secrets.*`imported\/core-site.xml` \(`fs.s3a.secret.key`\)/);
  expect(new ImportInput(here.folder).paths.filter((path) => path.endsWith('.xml'))).toEqual([]);
});
