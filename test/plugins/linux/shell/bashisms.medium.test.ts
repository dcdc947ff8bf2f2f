/** A script of `sh` gets a note if dash and bash disagree on it. The real shells confirm each case. */

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { singleQuoted } from '../../../../core/plugin/internal.ts';
import { play } from '../../../support/play.ts';

/** The name in the note, a script that gets it, and a similar one that does not. */
type Case = readonly [name: string, noted: string, portable: string];

const SCRIPTS: readonly Case[] = [
  ['`[[`', '[[ a ]]', 'if false; then [[ a ]]; fi; echo "[[" # [['],
  ['`[[`', 'true || [[ a =~ (a) ]]', 'true || [[ $(id) = "(" ]]'],
  ['`[[`', 'f() { [[ a ]] && echo a; }; echo "$(f)" | cat', 'bash -c "[[ a ]]"'],
  ['arrays', 'if false; then a=(1); fi', 'exit\na=(1)'],
  ['arrays', `a=1; echo \${a[0]}`, 'a=1; echo "$a[0]"'],
  ['`source`', 'source /dev/null; echo $?', 'source() { :; }; source a'],
  ['`function`', 'function f { :; }', 'function_a() { local a=1; }; function_a'],
  ['`a-b`', 'a-b() { :; }', 'a_b() { :; }'],
  ['`&>`', 'false &> /dev/null', 'false > /dev/null 2>&1'],
  ['`<<<`', 'eval "cat <<< a"', 'cat <<E\n<<< {a,b}\nE'],
  ['`|&`', 'echo a |& cat', 'echo a 2>&1 | cat'],
  ['`;&`', 'case a in a) :;& b) :;; esac', 'case a in a) :;; b) :; esac'],
  ['process substitution', 'cat <(echo a)', 'echo "<(a)"'],
  ['`==`', '[ a == a ]', '[ == = == ] && [ -v = a -o -n -v ]'],
  ['`echo -e`', 'echo -e a | cat', 'echo -n a -e; /bin/echo -e a'],
  ['backslash', 'a="a\\nb"; echo "$a"', 'echo "a\\.b"'],
  ['`%q`', 'printf %q a', 'printf "%%q%s\\n" %q'],
  ['`set -B`', 'set -eB', 'set -eu -o noglob -- -B pipefail'],
  ['brace', 'for i in {1..3}; do echo $i; done', 'a={1,2}; echo {} {a} "{a,b}"'],
  ['{a/', `a=b; echo "\${c:-\${a/b/c}}"`, `a=b/c; echo \${a%/*} \${a##*/} \${#a} \${b:-1}`],
  ['{a:', `a=bc; echo \${a:1}`, `a=bc; echo \${a:+1}`],
  ["$'…'", "echo 'a'$'b''c'", `echo "$'b'" 'a$'`],
  ['$"…"', 'echo $"a"', 'echo "a$"'],
  ['`((…))`', '((1))', '( (true) )'],
  ['`for ((', 'for ((;0;)); do :; done', 'for a; do :; done'],
  ['`++`', 'echo $((i++))', 'echo $((i += $# + 1--1))'],
  ['`+=`', 'a+=b', 'echo a+=b'],
  ['`$EUID`', 'echo $EUID', `echo \${EUID:-$(id -u)}`],
  ['`$OSTYPE`', 'echo $OSTYPE', 'OSTYPE=a; (echo $OSTYPE)'],
  ['`SECONDS`', 'echo $((SECONDS * 0))$SECONDS', 'echo $((MAX_SECONDS))'],
  ['`read -n`', 'echo a | read -rn1 a', 'echo a | read -r -p -n a'],
  ['without a variable', 'echo a | read -r', 'echo a | read a b'],
  ['`SIGTERM`', 'trap : SIGTERM', 'trap : TERM EXIT; trap - 0'],
  ['`-SIGCONT`', 'kill -SIGCONT $$', 'kill -CONT $$'],
  ['`$_`', ': a; echo $_', 'echo $_a'],
  ['`trap` without', 'trap : TERM; trap', 'trap "" HUP'],
  ['without a blank', ': 2>&1>/dev/null', ': 2>&1 >/dev/null'],
  ['`shift`', 'shift; echo a', 'set a; shift'],
  ['failed redirection', 'true < /none; echo $?', 'true < /dev/null'],
  ['`local a`', 'a=1; f() { local a; echo $a; }; f', 'a=1; f() { local a= b; echo $a; }; f'],
  ['before `eval`', 'a=1 eval :; echo $a', 'a=1 true; echo $a'],
  ['`exit`', 'exit -1', 'exit 1'],
  ['failed expansion', 'echo $((1/0))\necho a', 'echo $((1/1))'],
  ['above 9', 'exec 200> /dev/null', 'exec 9> /dev/null'],
  ['`$(< FILE)`', 'echo $(< /etc/passwd)', 'echo $(cat < /etc/passwd)'],
  ['`EXIT`', 'trap "echo a" EXIT; kill $$; sleep 0', 'trap "echo a" EXIT'],
];

const script = (firstLine: string, call: string) =>
  `printf '${firstLine}\\n[[ a ]]\\n' > s; chmod +x s; ${call}`;

const CALLS: readonly Case[] = [
  ['`[[`', script('#!/bin/sh -e', './s'), script('#!/bin/sh', 'bash s')],
  ['`[[`', script('#!/usr/bin/env sh', 'sudo ./s'), script('#!/bin/bash', 'sh -c ./s')],
  ['`[[`', script('#!/bin/bash', 'sh s'), script('#!/bin/sh', '. ./s')],
  ['`[[`', script('', 'env ./s'), script('', './s')],
  ['`[[`', 'echo "[[ a ]]" | ssh h sh', 'ssh h "[[ a ]]"'],
  ['`[[`', 'su -s /bin/sh -c "[[ a ]]" hdfs', 'su -c "[[ a ]]" hdfs'],
  ['`[[`', `awk 'BEGIN { system("[[ a ]]") }'`, `awk 'BEGIN { system("[ a ]") }'`],
  ['`[[`', 'sed -i /^root/s/bash/sh/ /etc/passwd; ssh h "[[ a ]]"', 'ssh h "[ a ]"'],
  // Later releases of dash than Debian 12's know these two.
  ['`pipefail`', 'sh -c "set -euo pipefail"', 'sh -lc ". /etc/profile"'],
  ['`[^…]`', 'sh -c "echo [^a]"', 'sh -c "echo [!a]"'],
  ['`pipefail`', 'sh -o pipefail -c :', 'sh -eu -c :'],
  ['PATH', ': > lib; sh -c ". lib"', 'sh -c ". ./lib"'],
  ['`zkServer.sh`', 'sh $(which zkServer.sh) status', 'sh -c "zkServer.sh status"'],
];

test('only a step that meets a bashism under sh gets a note, which names it and is a doubt', async () => {
  const inSh = (text: string) => `sh -c ${singleQuoted(text)}`;
  const cases = SCRIPTS.map(
    ([name, noted, portable]): Case => [name, inSh(noted), inSh(portable)],
  ).concat(CALLS);
  const timeline = cases
    .flatMap(([, noted, portable], at) => [`: noted ${at}; ${noted}`, portable])
    .map((run) => ({ host: 'h', run, exit: 'any' }));
  const cluster = { hosts: { h: { roles: ['ZooKeeper'] } } };

  const run = await play({ cluster, start: 'configured', timeline }, { executor: 'inline' });

  run.expectPassed();
  const notes = run.result.vacuous.filter(({ why }) => why.includes('(dash)'));
  const missed = cases.filter(
    ([name], at) =>
      !notes.some(({ check, why }) => check.includes(`: noted ${at};`) && why.includes(name)),
  );
  expect(missed).toEqual([]);
  expect(notes.filter(({ check }) => !check.includes(': noted'))).toEqual([]);
  expect(new Set(notes.map(({ effect }) => effect))).toEqual(new Set(['doubts']));
});

test.skipIf(!existsSync('/bin/dash'))(
  'the real shells disagree on exactly the noted scripts',
  () => {
    const outcome = (shell: string, text: string) => {
      const { status, stdout } = spawnSync(shell, ['-c', text], {
        env: { PATH: '/usr/bin:/bin' },
        stdio: ['ignore', 'pipe', 'ignore'],
      });
      return `${status} ${stdout}`;
    };
    const agree = (text: string) => outcome('/bin/dash', text) === outcome('/bin/bash', text);

    expect(SCRIPTS.filter(([, noted, portable]) => agree(noted) || !agree(portable))).toEqual([]);
  },
);
