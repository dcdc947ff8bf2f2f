/** What the command line says to a newcomer: what runs where, what would have helped, and help that fits. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { makeProgram } from '../../cli/program.ts';
import { formatRoles } from '../../report/summary/roles.ts';
import { styleFor } from '../../report/text/style.ts';
import { quorate } from '../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-people-'));
afterAll(() => rmSync(folder, { recursive: true }));

function write(name: string, steps: readonly string[], cluster = 'quorate/zookeeper'): string {
  const head = `cluster: ${cluster}\nlet: { old: leader QuorumPeerMain }\ntimeline:\n`;
  writeFileSync(join(folder, `${name}.yaml`), head + steps.map((step) => `  - ${step}\n`).join(''));
  return `${name}.yaml`;
}

const here = (...words: string[]) => quorate(words, {}, folder);
const ANOTHER = 'expect: { count: leader QuorumPeerMain, except: old, is: 1 }';

test('a check without `within` is traced to the fault, and told when it would have held', async () => {
  const file = write('off', ['{ fault: power-off, host: old }', ANOTHER]);
  const [{ failure }] = JSON.parse((await here('run', file, '--json')).stdout).scenarios;
  expect(failure.causes.at(-1).place).toEqual({ file, line: 4 });
  expect(failure.later).toMatchObject({ hadLimit: false });
  // The time is exact: the shortest limit that passes.
  const limited = (ms: number) =>
    here(
      'run',
      write('limit', ['{ fault: power-off, host: old }', `{ ${ANOTHER}, within: ${ms}ms }`]),
    );
  expect((await limited(Math.ceil(failure.later.heldAfterMs))).code).toBe(0);
  expect((await limited(Math.floor(failure.later.heldAfterMs) - 1)).stdout).toContain(
    'it would have passed after 10.',
  );
});

test('a command that passes only when it is typed again gets a warning with the advice', async () => {
  const counter = '{ host: m1, run: echo x >> /tmp/calls && wc -l < /tmp/calls, expect: 3 }';
  const { stdout } = await here(
    'run',
    write('counter', ['{ fault: kill, host: old, process: QuorumPeerMain }', counter]),
    '--executor',
    'inline',
  );
  expect(stdout).toContain('on attempt 3; add `within` only if the command has no side effects');
});

test('failures name their way out, and the run ends with a list of them', async () => {
  const { stdout } = await here(
    'run',
    write('boot', [
      '{ fault: power-off, host: m1, for: 1s }',
      '{ wait: 2s }',
      'expect: { cluster: whole }',
    ]),
    write('heal', ['{ fault: kill, process: QuorumPeerMain, host: m1 }', '{ heal: all }']),
    write('keys', [
      '{ configure: zoo.cfg, host: m1, set: { syncLimit: 2 } }',
      '{ host: m1, run: "true\\ntest -e /no" }',
    ]),
    write('stays', ['{ expect: { cluster: led }, for: 1s }']),
  );
  expect(stdout).toMatch(/^ {3}m1, m2, m3: QuorumPeerMain {3}c1: no daemon\n/);
  expect(stdout).not.toContain('would not have passed');
  expect(stdout).toContain('QuorumPeerMain on m1 is down and does not restart automatically');
  expect(stdout).toContain('A kill or stop is instantaneous');
  expect(stdout).toContain('test -e /no exited with status 1');
  // The events of the start have nothing to do with these failures.
  expect(stdout).not.toMatch(/QuorumPeerMain on m\d: (is follower|is leader|elected|established)/);
  expect(stdout).toContain(
    ' Failed:\n   ✗ boot   boot.yaml:6\n   ✗ heal   heal.yaml:5\n   ✗ keys   keys.yaml:5\n\n',
  );
  expect((await here('run', 'stays.yaml')).stdout).toContain('cluster: led (held for 1.0 s)');
});

test('a system that does not run is unknown, and is told of a built-in cluster', async () => {
  const file = write('none', ['{ wait: 1s }'], '{ plugins: [hdfs-ha], hosts: [m1, m2, m3] }');
  expect(await here('run', file)).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/UNKNOWN.*cluster\/no-daemon.*`quorate\/hdfs-ha`/s),
  });
});

test.each([
  ['expect: { count: QuorumPeerMain, is: 1, within: 5s }', 'move it out, next to `expect`'],
  ['{ fault: kill, process: active NameNode }', 'the plugin `hdfs-ha`'],
  ['{ host: leader, run: ls }', '`leader QuorumPeerMain`'],
  ['{ fault: kill, process: QPM }', 'did you mean `QuorumPeerMain`?'],
  ['{ wait: 1s }\nnodes: [a]', 'did you mean `cluster`?'],
  [
    'expect: { measure: u.failures, is: 0 }\nworkloads: { u: { workload: zookeeper/idle, host: c1 } }',
    '`u.errors`',
  ],
])('%s is refused with the way out', async (step, hint) => {
  expect(await here('validate', write('wrong', [step]))).toMatchObject({
    code: 2,
    stdout: expect.stringContaining(hint),
  });
});

test('misspelt keys of zoo.cfg are errors, and other undeclared keys are not', async () => {
  const keys =
    'synclimit: 2, tickTme: 1, sever.9: a, init_limit: 3, ssl.quorum.protocol: a, own.key: 1';
  const file = write(
    'typos',
    ['{ wait: 1s }'],
    `{ hosts: [m1, m2, m3], conf: { zoo.cfg: { ${keys} } } }`,
  );
  const { problems } = JSON.parse((await here('validate', file, '--json')).stdout);
  expect(problems.map(({ message }: { message: string }) => message.split('`')[3])).toEqual([
    'syncLimit',
    'tickTime',
    'server.9',
    'initLimit',
  ]);
  const typo =
    '{ extends: quorate/hdfs-ha-tuned, conf: { hdfs-site.xml: { dfs.heartbeat.intervall: 1 } } }';
  const run = await here('run', write('typo', ['{ wait: 1s }\nstart: bare'], typo));
  expect(run.stdout + run.stderr).toContain('misspelt; did you mean `dfs.heartbeat.interval`?');
  expect(run.code).toBe(2);
});

test('a named cluster works in place of a file, and a saved session keeps the name', async () => {
  expect(await here('explain', 'quorate/zookeeper', '--json')).toMatchObject({ code: 0 });
  const site = await here('ui', 'quorate/zookeeper', '--export', 'site');
  expect(site).toMatchObject({ code: 0, stdout: expect.stringMatching(/^wrote /) });
  mkdirSync(join(folder, 'deep'));
  const input = ':restart m1 QuorumPeerMain\nzkCli.sh ls /\n:save deep/mine.yaml\n';
  expect(await quorate(['shell', 'quorate/zookeeper'], {}, folder, input)).toMatchObject({
    code: 0,
  });
  expect(await here('run', 'deep/mine.yaml')).toMatchObject({ code: 0 });
});

test('many hosts take few lines', () => {
  const named = (names: readonly string[], roles: string[]) =>
    names.map((name) => ({ name, roles }));
  const workers = Array.from({ length: 40 }, (_, at) => `w${String(at + 1).padStart(2, '0')}.lab`);
  const hosts = [...named(workers, ['DataNode']), ...named([...'abcdefgh'], [])];
  expect(formatRoles(hosts, styleFor(false))).toEqual([
    '   w01 to w40: DataNode   a, b, c, d, e, f and 2 more: no daemon   (in lab)',
  ]);
});

test('all help fits 80 columns', () => {
  const program = makeProgram('', () => {});
  const parts: string[] = [];
  for (const command of [program, ...program.commands]) {
    const writeOut = (text: string) => void parts.push(text);
    command.configureOutput({ writeOut, getOutHelpWidth: () => 80 }).outputHelp();
  }
  expect(
    parts
      .join('')
      .split('\n')
      .filter((line) => line.length > 80),
  ).toEqual([]);
});
