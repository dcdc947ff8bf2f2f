/** Rare forms, which give the answers that were recorded from bash 5.2.15 and gawk, or get a note. */

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: shell text is full of them

import { expect, test } from 'vitest';
import { runSimulated } from '../../../../tools/differential/simulated.ts';

const ANSWERS = [
  [
    '(: $(( 8 % (2-2) + 1 ))) 2>&1 | cut -d: -f3-',
    ' 8 % (2-2) + 1 : division by 0 (error token is "(2-2) + 1 ")',
  ],
  ['let n/=hosts 2>&1 | cut -d: -f3-', ' let: n/=hosts: division by 0 (error token is "hosts")'],
  ["let '3**-2+4' 2>&1 | cut -d: -f5-", ' exponent less than 0 (error token is "+4")'],
  [
    "awk 'BEGIN { print 5 % n }' 2>&1 | grep -o 'fatal.*'",
    "fatal: division by zero attempted in `%'",
  ],
  ["awk 'BEGIN { n /= 0 }' 2>&1 | grep -o 'fatal.*'", "fatal: division by zero attempted in `/='"],
  ["awk 'BEGIN { print 7; if (n) print n / 0 }'; echo $?", '1'],
  ["awk 'BEGIN { if (n) print n / (0); print 6 / 0^0 }'", '6'],
  ['declare -A m=([zk]=a); m=([zk]=b [zk]+=c); echo ${m[zk]}', 'ac'],
  ["h=m1; unset 'h[2]'; r=$?; unset 'h[0]'; declare -p h; echo $r $?", '1 1'],
  ['HOME=/h; p=${none:-~/bin:~/sbin}:"${none:-~}"; echo $p', '/h/bin:/h/sbin:~'],
  ['printf -v f %128s; printf "[%($f)T]\\n" 0', '[]'],
  ['sleep 5 & p=$!; (sleep 0.1; kill -9 $p) & wait $p 2> log; grep -c Killed log', '1'],
  ["(port['zk']=2181); r=$?; a=(['2']=x); unset \"none['k']\"; echo $r ${!a[@]}", '1 2'],
  ["h=m1; echo ${#ports['zk']} ${#ports[n++]} ${#h[0]} $n", '0 0 2'],
  ['(! { set -e; ls none; echo on; }; :); echo $?', '2'],
  ["set -E; trap 'n+=x' ERR; ! { false; :; }; ! false; set -e; ! { false; :; }; echo $n", 'x'],
  ["set -E; trap 'echo trap' ERR; ! true | false; ! (exit 1); echo end", 'end'],
  ["trap 'n+=x' ERR; : | (exit 3); echo $n", 'xx'],
  ['f() { local ref; echo ${!ref:-a} ${!1:-b}; }; f', 'a b'],
  ['zk_a=(x y) zk_b=; IFS=; set -- ${!zk_*} ${!zk_a[*]}; echo $# $1 $2', '2 zk_azk_b 0 1'],
  ['readonly -A m n=([k]=v); echo $(declare -p m) ${!n[@]}', 'declare -r m k'],
  [
    'mkdir v2; ln -s v2 cur; cd cur; s=\'basename $PWD\'; echo $(bash -c "$s"; env -u PWD bash -c "$s")',
    'cur v2',
  ],
  [
    'mkdir v2; ln -s v2 cur; cd cur; echo $(basename $(/bin/pwd); basename $(/bin/pwd -L))',
    'v2 cur',
  ],
  ['(for h in a b; do (exit 3); continue $h; done); echo $?', '131'],
] as const;

/** Each with a harmless neighbour. */
const NOTED = [
  ['a=([1]=w{1,2})', 'declare -A a=([1]=w{1,2})'],
  ['g() { unset n; }; f() { local n; g; }; n=1 f', 'g() { unset n; }; f() { local n; g; }; f'],
  ["read a <<< 'x y\\ '", "read a b <<< 'x y\\ '"],
  ['true < /etc', 'true < /etc/hosts'],
  ['bash -ic true', 'bash -lc true'],
  ['echo {X..c}', 'echo {a..c}\\\\'],
  ['echo "${why:-it\'s down}"', 'echo "${why:-\'down\'}"'],
  ['set -- \'\'; r=@; echo "${!r:-x}"', 'set -- a; r=@; echo "${!r:-x}"'],
  ['s=ab; echo ${s/[!]]}', 's=ab; echo ${s/[!]]*}'],
  ['touch é; LC_ALL=C; echo ??', 'touch é; LC_ALL=C; echo *; LC_ALL=C.UTF-8; echo ?'],
  ['[[ -f ]]', 'fi'],
  ['[[ up == (up|down) ]]', '[[ up == @(up|down) ]]'],
  ['hosts=(m1; m2)', 'hosts=(m1 m2)'],
  ['x=`done`', 'x=$(done)'],
  ['stop_$role() { :; }', 'stop_role() { :; }'],
  ['shopt -s extglob\n[[ !(a) ]]', 'shopt -s extglob\n[[ ! (a) ]]'],
  ['export UID=7', 'export UID'],
  ['touch h; HISTFILE=h; HISTFILESIZE=0', 'HISTFILESIZE=0'],
  ["trap 'echo $LINENO' ERR; { :; } < none", "trap 'echo $LINENO' ERR; : < none"],
  ['touch tool; PATH=.; command -v tool', 'touch tool; chmod +x tool; PATH=.; command -v tool'],
] as const;

function runEach(texts: readonly string[]) {
  return runSimulated(texts.map((text) => ({ commands: [text], files: {} })));
}

test('rare forms give the recorded answers', async () => {
  const results = await runEach(ANSWERS.map(([text]) => text));

  for (const [at, [text, line]] of ANSWERS.entries())
    expect.soft(results[at], text).toMatchObject({ stdout: `${line}\n` });
});

test('a form that bash treats differently gets a note, and its neighbour does not', async () => {
  const results = await runEach(NOTED.flat());

  for (const [at, [noted, harmless]] of NOTED.entries()) {
    expect.soft(results[2 * at], noted).toBe('noted');
    expect.soft(results[2 * at + 1], harmless).toHaveProperty('stdout');
  }
});
