/** Real processes that steps and workloads run as commands. */

import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { play } from '../../support/play.ts';
import { UNISOLATED } from './support.ts';

test('the clock runs while a client command starts', async () => {
  // The keeper cannot start `Client` while it is frozen, and only a later step can thaw it.
  const freeze = `const keeper = Number(process.argv[1]);
require('node:http')
  .createServer(({ url }, response) => response.end(String(process.kill(keeper, url.slice(1)))))
  .listen(process.argv[2], '127.0.0.1', () => console.log('is up'));`;
  const programs = {
    Freezer: {
      command: `'${process.execPath}' -e "$SCRIPT" $PPID \${{ port }}`,
      env: { SCRIPT: freeze },
      states: { up: 'is up' },
      http: 80,
    },
    Client: { command: 'echo answers' },
  };
  const cluster = { ...UNISOLATED, programs, hosts: { s1: { roles: 'Freezer' }, c1: {} } };
  const run = 'curl -s s1/SIGSTOP; Client & sleep 0.3; curl -s s1/SIGCONT; wait';
  const timeline = [{ host: 'c1', run, expect: { stdout: { contains: 'answers' } } }];
  (await play({ cluster, timeline }, { allowCommands: true })).expectPassed();
});

test('the programs of a host share its data directory', async () => {
  const programs = {
    Write: { command: 'touch ${{ data }}/a' },
    List: { command: 'ls ${{ data }} | wc -l' },
  };
  const timeline = [
    { host: 's1', run: 'Write; List', expect: '1' },
    { host: 's2', run: 'List', expect: '0' },
  ];
  const cluster = { programs, hosts: ['s1', 's2'] };
  (await play({ cluster, timeline }, { allowCommands: true })).expectPassed();
});

function playClients(programs: object, timeline: readonly object[], more = {}) {
  const cluster = { programs, hosts: ['c1'] };
  return play({ cluster, timeline, ...more }, { allowCommands: true });
}

const typed = (run: string, expect: unknown, more = {}) => ({ host: 'c1', run, expect, ...more });

test('a client gets the variables that the scenario sets, and none of the simulated host', async () => {
  const programs = { Env: { command: 'printenv', env: { X: 'declared' } } };
  const timeline = [
    typed('Env X', 'declared'),
    typed('Env X', 'step', { env: { X: 'step' } }),
    typed('X=prefix Env X', 'prefix'),
    typed('env X=wrapper Env X', 'wrapper'),
    typed('sudo X=sudo Env X', 'sudo'),
    typed("X=outer bash -c 'Env X | cat'", 'outer'),
    typed('X=unexported; Env X', 'declared'),
    typed('export X=exported; Env X', 'exported'),
    typed('Env PATH', process.env.PATH),
    typed('PATH=/own:$PATH Env PATH', { matches: '^/own:' }),
    typed('HOME=/root Env HOME', '/root'),
  ];
  (await playClients(programs, timeline)).expectPassed();
});

test('a client reads `stdin`, pipes and files, and leaves what it has not read', async () => {
  const programs = {
    Cat: { command: 'cat' },
    Say: { command: 'echo' },
    Count: { command: 'wc -c' },
  };
  const timeline = [
    typed('Cat', 'a\nb', { stdin: 'a\nb\n' }),
    typed("bash -c 'Say a; cat'", 'a\nb', { stdin: 'b' }),
    typed('Cat', ''),
    typed('timeout 30 Cat', ''),
    typed('echo limited | timeout 30 Cat', 'limited'),
    typed('echo piped | Cat /dev/stdin', 'piped'),
    typed('echo stored > /tmp/in; Cat < /tmp/in', 'stored'),
    typed('(echo early; sleep 0.1; echo late) | Cat', 'early\nlate'),
    typed('seq 100000 | Count', '588895'),
    typed('seq 3 | while read n; do Say $n; done', '1\n2\n3'),
  ];
  (await playClients(programs, timeline)).expectPassed();
});

test.each([
  ['no last line end', 'a\\nb', 3],
  ['carriage returns', 'a\\r\\nb\\r\\n', 6],
  ['colours', '\\033[1ma\\033[0m\\n', 10],
  ['bytes that are not UTF-8', '\\377\\000\\376', 3],
])('output with %s reaches a pipe unchanged', async (_, format, bytes) => {
  const programs = { Print: { command: 'printf' }, Sum: { command: 'cksum' } };
  const sum = execFileSync('sh', ['-c', `printf '${format}' | cksum`]).toString();
  const timeline = [
    typed(`Print '${format}' | wc -c`, `${bytes}`),
    typed(`Print '${format}' > /tmp/out; Sum < /tmp/out`, sum),
  ];
  (await playClients(programs, timeline)).expectPassed();
});

test('a step sees the text that a terminal would show', async () => {
  const timeline = [typed("Print '\\033[1ma\\033[0m\\r\\nb\\r\\n'", 'a\nb')];
  (await playClients({ Print: { command: 'printf' } }, timeline)).expectPassed();
});

const HANGS = { Hang: { command: 'sleep 3000' }, Say: { command: 'echo' } };

test.each([{ within: '10ms' }, { expect: { took: 'at most 10ms' } }])(
  'a hung client fails its step soon after the limit %j',
  async (limit) => {
    const { result } = await playClients(HANGS, [{ host: 'c1', run: 'Hang', ...limit }]);
    expect(result.failure?.step).toBe('1');
    const { startMs, endMs } = result.steps.at(-1)!;
    expect(endMs - startMs).toBeLessThan(60_000);
  },
);

test('a hung client does not hold up the other steps of `eventually`', async () => {
  const eventually = [
    { host: 'c1', run: 'Hang', within: '10ms' },
    typed('Say next', 'other', { within: '10ms' }),
  ];
  const run = await playClients(HANGS, [{ wait: '1ms' }], { eventually });
  expect(run.report()).toContain('last saw next');
});

test('reading the profile again passes on only what has changed in it', async () => {
  const programs = { Env: { command: 'printenv', env: { JAVA_HOME: '/declared' } } };
  const cluster = { programs, plugins: ['hdfs-ha'], hosts: { c1: { roles: 'NameNode' } } };
  const timeline = [
    typed("echo 'export X=added' >> /etc/profile; source /etc/profile", ''),
    typed('Env JAVA_HOME X', '/declared\nadded'),
  ];
  (await play({ cluster, start: 'configured', timeline }, { allowCommands: true })).expectPassed();
});
