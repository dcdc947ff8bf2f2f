/** Options that commands accept have their effect, or the result says that they have none. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const SECRET = 'touch a; chown hdfs a; chmod 600 a';
const ANSWERS: readonly (readonly [command: string, output: string])[] = [
  [
    "ssh m1 'ss -tan | grep -c LISTEN; ss -tan | grep -c ESTAB; netstat -tan | grep -c ESTAB'",
    '1\n2\n2',
  ],
  [`${SECRET}; cp a b; cp -p a c; stat -c '%a %U' b c`, '600 root\n600 hdfs'],
  [
    'scp a hdfs@m2:/tmp; scp m2:/tmp/a d; ssh m2 stat -c %a:%U /tmp/a; stat -c %a d',
    '600:hdfs\n600',
  ],
  [
    "cp -p a /tmp/e; sudo -u yarn bash -c '[ -r /tmp/e ] || echo no; [ -w /etc ] || echo no; [ -w /tmp ] && echo yes'",
    'no\nno\nyes',
  ],
  ['ssh m2 pkill -STOP sshd & sleep 1; echo x | nc -w 2 m2 22; echo ended $?', 'ended 0'],
  ['echo x | nc -q 1 m2 22; echo ended $?; nc m2 ssh2', 'ended 0\nnc: port number invalid: ssh2'],
  ['useradd -G nobodies ann; echo $?', "useradd: group 'nobodies' does not exist\n6"],
  [
    "seq 2 > f; sed -s -n '$p' f f; cut -f1 absent f; echo $?",
    '2\n2\ncut: absent: No such file or directory\n1\n2\n1',
  ],
  ['mkdir -p t/empty; find t -empty', 't/empty'],
  ["echo a | sed 's/\\(/x/'; echo $?", 'sed: -e expression #1, char 7: Unmatched ( or \\(\n1'],
  ["echo a | awk '/(/'; echo $?", 'awk: Unmatched ( or \\(\n2'],
  ["expr a : '\\('; echo $?", 'expr: Unmatched ( or \\(\n2'],
  ["r='('; [[ a =~ $r ]]; echo regex $?; [[ -q a ]]; echo operator $?", 'expected\noperator 2'],
  ["awk '{ print substr($0) }'", 'awk: wrong number of arguments in call to substr'],
  ["echo -e 'a\\U00110000b'", 'a\ufffdb'],
  ['echo a | tr a', 'Two strings must be given when translating.'],
];

test('options have their effect, and wrong calls are refused', async () => {
  const timeline = [
    { wait: '1s' },
    ...ANSWERS.map(([run, contains]) => ({
      host: 'm1',
      run,
      exit: 'any',
      expect: { output: { contains } },
    })),
    { host: 'm1', run: 'sudo -g hadoop true; chown -v root a' },
  ];
  const cluster = { plugins: ['linux'], hosts: ['m1', 'm2'] };
  const { result } = (
    await play({ name: 'options', cluster, timeline }, { executor: 'inline' })
  ).expectPassed();
  expect(result.caveats?.map(({ name }) => name)).toEqual(['sudo -g', 'chown -v']);
});
