/** Scripts that ask which system they are on get the answers of Debian 12. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';

const cluster = {
  plugins: ['zookeeper'],
  hosts: { m1: { roles: ['QuorumPeerMain'] } },
  systemd: {},
};
const OWN = `printf '#!/bin/bash\\n' > /usr/local/bin/yum; chmod +x /usr/local/bin/yum`;

test.each([
  ['. /etc/os-release; echo $ID $VERSION_ID $VERSION_CODENAME', 'debian 12 bookworm'],
  ['cut -d. -f1 /etc/debian_version; test -f /etc/redhat-release; echo $?', '12\n1'],
  [
    'update-rc.d ssh enable 2 3 4 5 && update-rc.d -f ssh remove && test -d /etc/default && update-rc.d zookeeper defaults; echo $?',
    '0',
  ],
  ['update-rc.d zookeeper disable; systemctl is-enabled zookeeper; true', 'disabled'],
  ['update-rc.d absent enable 2> /dev/null; echo $?; update-rc.d -f absent remove', '1'],
  ['command -v chkconfig yum dnf getenforce setenforce apt-get', '/usr/bin/apt-get'],
  ['which chkconfig || type -p chkconfig || hash yum 2> /dev/null || echo none', 'none'],
  ['[ -x /sbin/chkconfig ] || [[ -e /usr/bin/yum ]] || echo none', 'none'],
  [`${OWN}; command -v yum; which yum`, '/usr/local/bin/yum\n/usr/local/bin/yum'],
])('`%s` prints %j', async (run, stdout) => {
  const timeline = [{ host: 'm1', run, expect: { stdout } }];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});

test('`update-rc.d remove` is in doubt, since a service with its own unit would ignore it', async () => {
  const timeline = [
    { host: 'm1', run: 'update-rc.d -f zookeeper remove; echo $?', expect: { stdout: '0' } },
  ];
  const { result } = await play({ cluster, timeline }, { executor: 'inline', strict: true });
  expect(result.failure?.message).toContain('update-rc.d remove');
});

test('a call of a program of Red Hat finds no command', async () => {
  const timeline = [{ host: 'm1', run: 'chkconfig zookeeper on', exit: 127 }];
  (await play({ cluster, timeline }, { executor: 'inline' })).expectPassed();
});

test("`command -v` finds a plugin's own `yum`", async () => {
  const yum = { summary: 'Installs', usage: 'yum install NAME', main: () => {} };
  const plugins = [() => ({ name: 'packages', summary: 'Installs', commands: { yum } })];
  const timeline = [{ host: 'm1', run: 'command -v yum', expect: { contains: '/yum' } }];
  (await play({ cluster, timeline }, { plugins })).expectPassed();
});

async function noteOf(run: string): Promise<string | undefined> {
  const timeline = [{ host: 'm1', run, exit: 'any' }];
  const scenario = { cluster: { plugins: ['linux'], hosts: ['m1'] }, timeline };
  const { result } = await play(scenario, { executor: 'inline', strict: false });
  return result.vacuous.find(({ code }) => code === 'check/differs-on-debian')?.why;
}

test.each([
  [`jq -n --arg a b '$a | trim'`, '`trim`'],
  [`jq -n '"\\(1 | abs)"'`, '`abs`'],
  [`jq -n '{a: 1} | pick(.a)'`, '`pick(…)`'],
  [`jq -n '"a" | scan("a"; "g")'`, '`scan(…; …)`'],
  [`jq -n 'if 1 then if 2 then 3 end else 4 end'`, '`if … then … end`'],
  [`jq -n '{a: []} | .a.[0]'`, '`.name.[…]`'],
  [`jq -n '{a: .b // 1}'`, '`{key: … // …}`'],
  [`jq -n --raw-output0 1`, '`--raw-output0`'],
])('jq 1.6 differs for `%s`', async (run, part) => {
  expect(await noteOf(run)).toContain(part);
});

test.each([
  'true | jq -e .a',
  'true | jq .a',
  `jq -n '{abs: 1, if: 2} | .abs, {trim}, "trim if" # pick(.a)'`,
  `jq -n 'def abs: 1; def f(trim): trim; abs, f(1)'`,
  `jq -n '[1] | add, debug, .[0], (. | .[0]), if .[0] then .[0] elif 2 then 3 else .[0] end'`,
  `jq -n '{a: (1 + 1), b: -1, c: 1e-3, d: [1 - 1] | length}'`,
  `jq -n 'abs abs'`,
])('jq 1.6 gives the same for `%s`', async (run) => {
  expect(await noteOf(run)).toBeUndefined();
});

// The statuses are those of Debian's jq 1.6.
test.each([
  ['echo | jq -re .a', 0],
  ['true | jq -e', 0],
  ['true | jq --exit-status .a', 0],
  [': > f; echo .a > p; jq -ef p f', 0],
  ["echo 1 2 > f; echo 'select(. == 1)' > p; jq -e -f p f", 4],
  ['echo 1 | jq -e empty', 4],
  ['echo | jq -eR empty', 4],
  ["true | jq -en 'input | .a'", 5],
  ['true | jq -es .[]', 4],
  ['echo {} | jq -e .a', 1],
  ["echo 1 2 | jq -e 'select(. == 1) # first'", 4],
  ["echo 1 2 | jq -e 'select(. == 2)'", 0],
  ["echo false 2 | jq -e 'select(. != 2)'", 4],
  ['echo 1 null | jq -e .', 1],
  ["echo 1 | jq -e --arg a . '$a'", 0],
  ['echo 1 | jq -e --arg a empty empty', 4],
  ['echo 1 | jq -e -L /tmp empty', 4],
  ['echo 1 | jq -e halt', 0],
  ["echo 1 | jq -e 'halt_error(1)'", 1],
  ["echo 1 | jq -e 'halt_error(4)'", 4],
  ["echo 1 2 | jq -e 'if . == 1 then error else . end'", 0],
  ['echo 1 | jq -e .a', 5],
])('`%s` exits with %d', async (run, exit) => {
  const cluster = { plugins: ['linux'], hosts: ['m1'] };
  (await play({ cluster, timeline: [{ host: 'm1', run, exit }] })).expectPassed();
});
