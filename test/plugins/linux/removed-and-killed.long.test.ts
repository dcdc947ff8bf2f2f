/** A removed command is gone, and a killed script takes along the program that it has `exec`ed. */

import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { strictVerdict } from '../../support/strict.ts';

async function passes(roles: string[], ...steps: object[]) {
  const timeline = steps.map((step) => ({ host: 'm1', ...step }));
  (await play({ cluster: { hosts: { m1: { roles } } }, timeline } as never)).expectPassed();
}

test.each([
  ['rm $(which fuser)', 'fuser', 127],
  ['rm /bin/fuser', '/usr/bin/fuser', 127],
  ['mv $(which ip) /root', 'ip a', 127],
  ['rm /bin/ssh', 'scp /etc/hosts m1:/tmp', 255],
  ['rm /bin/ssh', 'rsync /etc/hosts m1:/tmp', 12],
  ['mv /bin/rsync .', './rsync /etc/hosts m1:/tmp', 12],
  ['chmod -x /usr/bin/nc', 'nc', 126],
])('after `%s`, `%s` exits with %d', (change, run, exit) =>
  passes([], { run: change }, { run, exit }),
);

test.each([
  ['fuser', 'passed'],
  ['ssh m1 /bin/fuser', 'passed'],
  ['free', 'check/script-incomplete'],
  ['ssh m1 free', 'check/script-incomplete'],
])("only an unmodelled command makes a daemon's script incomplete: %s", async (line, verdict) => {
  const scenario = `timeline:
  - { host: m1, run: "rm /bin/fuser; echo ${line} > /root/hook.sh" }
  - { wait: 61s }
  - { expect: { count: Agent, is: 2 } }`;
  expect(await strictVerdict(scenario)).toBe(verdict);
});

const killed = (start: string, name: string, left = 0) => ({
  run: `${start} &> /dev/null &\nsleep 5; jps | grep -c ${name}; kill -9 $!; sleep 1; jps | grep ${name} | wc -l`,
  expect: { stdout: { contains: `1\n${left}` } },
});

test('`kill -9` of a foreground zkServer.sh kills the server, except through sudo', () =>
  passes(
    ['QuorumPeerMain'],
    { run: 'zkServer.sh stop; echo \'exec "$@"\' > entry.sh' },
    ...['', 'bash', 'env A=1', 'bash entry.sh'].map((wrapper) =>
      killed(`${wrapper} $(which zkServer.sh) start-foreground`, 'QuorumPeerMain'),
    ),
    killed('sudo -E zkServer.sh start-foreground', 'QuorumPeerMain', 1),
  ));

test('`kill -9` of a foreground `hdfs datanode` kills the DataNode', () =>
  passes(
    ['NameNode', 'DataNode'],
    { run: 'hdfs --daemon stop datanode' },
    killed('hdfs datanode', 'DataNode'),
  ));
