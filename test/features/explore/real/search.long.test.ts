/**
 * `quorate explore --allow-commands`. The tests mostly wait for the wall clock, so they run together.
 * They do without namespaces, which would take much CPU time for so many runs at once.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, test } from 'vitest';
import type { Exploration } from '../../../../features/explore/exploration.ts';
import { combineShardExplorations } from '../../../../features/explore/merge.ts';
import { start } from '../../../support/cli.ts';
import { lacksDisks } from '../../machine/disk/support.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-real-search-'));
afterAll(() => rmSync(root, { recursive: true }));

/** Each command has its own process, since those in the test's process take turns. */
function explorer(files: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(root, 'project-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const run = (...words: string[]) => start(words, {}, folder).ended;
  return {
    folder,
    run,
    read: (name: string) => readFileSync(join(folder, name), 'utf8'),
    async explore(...words: string[]): Promise<Exploration & { code: number | null }> {
      const { code, stdout } = await run('explore', ...words, '--json');
      return { ...JSON.parse(stdout), code };
    },
  };
}

/** A set in a file. It forgets the file at a restart while `forget` exists, and with `once` deletes that. */
const STORE = `const fs = require('node:fs');
const [port, file, once] = process.argv.slice(2);
if (fs.existsSync(file) && fs.existsSync('forget')) {
  fs.rmSync(file);
  if (once) fs.rmSync('forget');
}
fs.appendFileSync(file, '');
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'POST') fs.appendFileSync(file, url.slice(1) + ' ');
  response.end(fs.readFileSync(file));
}).listen(port, '127.0.0.1', () => console.log('listening'));`;

function storeProject(args: string, rest: string) {
  return explorer({
    'store.cjs': STORE,
    forget: '',
    'a.yaml': `cluster:
  network: { isolated: false }
  programs:
    Store:
      command: node store.cjs \${{ port }} \${{ data }}/set ${args}
      http: 80
      states: { up: listening }
      workload:
        model: set
        every: 200ms
        catch-up: 100ms
        operations: { add: { http: "POST /\${{ value }}" }, read: { http: GET / } }
  hosts: { s1: { roles: Store }, c1: {} }
${rest}`,
  });
}

function memberProject(member: object, timeline: readonly object[] = [], more = {}) {
  const programs = { Member: { states: { up: 'up' }, ...member } };
  const hosts = { s1: { roles: 'Member' } };
  const cluster = { network: { isolated: false }, programs, hosts };
  return explorer({ 'a.yaml': JSON.stringify({ cluster, timeline, ...more }) });
}

test.concurrent('a finding has its logs and history, and its file fails', async ({ expect }) => {
  const here = storeProject('', 'timeline: []\nnemesis: { kinds: kill, faults: 1 }');
  const { code, findings } = await here.explore(
    'a.yaml',
    '--allow-commands',
    '--no-opening',
    '--bail',
  );
  expect(code).toBe(1);
  const logs = 'findings/logs/lost-writes';
  expect(findings).toMatchObject([{ first: 1, logs, reproduction: { reruns: 5, failed: 5 } }]);
  expect(here.read(`${logs}/s1/Store.log`)).toBe('listening\nlistening\n');
  expect(here.read(`${logs}/clients.history.json`)).toContain('"add"');
  expect(here.read(`${logs}/clients.history.json`)).not.toContain('nemesis');
  expect(here.read(`${logs}/clients.jepsen.json`)).toContain('"f":"start-kill","value":["s1"]');
  expect(here.read(`${logs}/README.md`)).toMatch(/\| \d+ \| s1 \| [\d:.]{12} \| s1 \|/);
  expect(here.read(`${logs}/report.html`).includes('(storm)')).toBe(false);
  const realFaults = [expect.stringContaining('killed Store on s1 with SIGKILL')];
  expect(findings).toMatchObject([{ page: `${logs}/report.html`, realFaults }]);
  const { stdout } = await here.run('run', 'findings', '--allow-commands');
  expect(stdout).toMatch(/acknowledged writes? of `clients`/);
});

test.concurrent('a failure that never recurs still fails the search', async ({ expect }) => {
  const written = '{ expect: { measure: users.acknowledged, is: at least 30 }, within: 1m }';
  const here = storeProject(
    'once',
    `workloads: { users: { workload: node/clients, host: c1 } }
timeline: [${written}, { fault: restart, process: Store }]`,
  );
  expect(await here.explore('a.yaml', '--allow-commands', '--for', '1s')).toMatchObject({
    code: 1,
    findings: [{ cause: 'lost-writes', reproduction: { reruns: 1, failed: 0 } }],
  });
});

test.concurrent('a correct service passes', async ({ expect }) => {
  const here = memberProject({ command: 'echo up; sleep 600' }, [], { nemesis: { faults: 2 } });
  const flags = ['--allow-commands', '--no-opening', '--runs', '2'];
  expect(await here.explore('a.yaml', ...flags)).toMatchObject({ code: 0, storms: 2 });
});

test.concurrent('logs that cannot be saved give the exit status 2', async ({ expect }) => {
  const command =
    'touch logs; test -e ${{ data }}/ran && exit 1; touch ${{ data }}/ran; echo up; sleep 600';
  const here = memberProject({ command }, [
    { fault: 'restart', process: 'Member' },
    { wait: '1s' },
    { expect: { role: 'Member', host: 's1', is: 'up' } },
  ]);
  expect(
    await here.explore('a.yaml', '--allow-commands', '--for', '1s', '--out', '.'),
  ).toMatchObject({
    code: 2,
    findings: [{ logsError: expect.any(String) }],
  });
});

test.concurrent('a crash is a finding', async ({ expect }) => {
  const here = memberProject({ command: 'echo up; sleep 1; exit 3' });
  const { findings } = await here.explore('a.yaml', '--allow-commands', '--for', '1s');
  expect(findings).toMatchObject([{ cause: 'never-event-node-crashed' }]);
});

test.concurrent('a member gets its real password, and the report does not', async ({ expect }) => {
  const env = { DB_PASSWORD: 'Env5ecret88' };
  const here = memberProject({ command: 'echo up; sleep 1; exit ${#DB_PASSWORD}', env });
  const { stdout } = await here.run(
    'explore',
    'a.yaml',
    '--allow-commands',
    '--for',
    '1s',
    '--reporter',
    'pretty',
    '--reporter',
    'json=a.json',
  );
  expect(stdout).toMatch(/status 11.*has the passwords/s);
  expect(stdout + here.read('a.json')).not.toContain(env.DB_PASSWORD);
});

test.concurrent('an accepted crash lets the run go on, and is noted', async ({ expect }) => {
  const nemesis = { accept: [{ cause: 'never-event-node-crashed', because: 'it may' }] };
  const here = memberProject({ command: 'echo up; sleep 3; exit 3' }, [], { nemesis });
  const { findings, codedNotes } = await here.explore('a.yaml', '--allow-commands', '--for', '1s');
  expect(findings).toEqual([]);
  expect(codedNotes!.map(({ code }) => code)).toContain('check/member-exited');
});

test.concurrent("a timeline's faults are healed, and each cell needs a storm", async ({
  expect,
}) => {
  const more = {
    matrix: { cell: [1, 2] },
    eventually: { count: 'Member', is: 1 },
    nemesis: { kinds: 'power-off' },
  };
  const here = memberProject(
    { command: 'echo up; sleep 600' },
    [{ fault: 'kill', process: 'Member' }],
    more,
  );
  const report = await here.explore('a.yaml', '--allow-commands', '--no-opening', '--runs', '1');
  expect(report).toMatchObject({ code: 1, storms: 1, failed: 0 });
  expect(report.untested).toContain('scenario 2');
  const shard = { ...report, passed: true, untested: undefined };
  const other = { ...shard, coverage: { ...shard.coverage, scenarios: { 2: 1 } } };
  expect(combineShardExplorations([shard, shard]).passed).toBe(false);
  expect(combineShardExplorations([shard, other]).passed).toBe(true);
});

test.concurrent('a missed limit on a frozen machine is inconclusive', async ({ expect }) => {
  // The member's parent is the keeper, whose parent is Quorate.
  const freeze =
    'q=$(cut -d" " -f4 /proc/$PPID/stat); sleep 2; kill -STOP $q; sleep 4; kill -CONT $q';
  const here = memberProject({ command: `echo up; ${freeze}; sleep 600` }, [
    { repeat: 20, steps: [{ wait: '200ms' }] },
    { expect: { log: 'Member', host: 's1', contains: 'done' } },
  ]);
  const report = await here.explore('a.yaml', '--allow-commands');
  expect(report).toMatchObject({ code: 1, findings: [], failed: 0, inconclusive: 1 });
  expect(report.codedNotes!.map(({ code }) => code)).toContain('explore/machine-too-slow');
});

test.concurrent('bad input is an error, and no finding', async ({ expect }) => {
  const explore = (member: object, ...flags: string[]) =>
    memberProject({ command: 'true', ...member }).run(
      'explore',
      'a.yaml',
      '--allow-commands',
      ...flags,
    );
  const refusal = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) });
  expect(await explore({ cwd: 'nowhere' })).toMatchObject(refusal('is not a directory'));
  expect(await explore({ command: 'no-such-server' })).toMatchObject(refusal('not found'));
  const unisolated = memberProject({ command: 'true' }, [], { nemesis: { kinds: 'partition' } });
  expect(await unisolated.run('explore', 'a.yaml', '--allow-commands')).toMatchObject(
    refusal('isolated: false'),
  );
  expect(await explore({}, '--verify-determinism')).toMatchObject(refusal('does not support'));
});

test.skipIf(lacksDisks).concurrent(
  'the opening finds a write that is acknowledged without an fsync',
  async ({ expect }) => {
    const project = storeProject('', 'timeline: []\nnemesis: { kinds: power-off, faults: 1 }');
    rmSync(join(project.folder, 'forget'));

    const { code, findings } = await project.explore('a.yaml', '--allow-commands', '--bail');

    expect(code).toBe(1);
    expect(findings[0]!.realFaults!.join()).toMatch(/s1 lost .*\d+ B of set/);
    expect(findings[0]!.reasons.join()).toContain('syncfs');
  },
  300_000,
);
