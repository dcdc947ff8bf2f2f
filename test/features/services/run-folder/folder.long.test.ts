/** The directory of a real run tells its story without Quorate. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { project } from '../../../plugins/node/support.ts';
import { quorate } from '../../../support/cli.ts';

const WRITES_DATA = 'echo 1 >${{ data }}/rows; echo $DB_PASSWORD >${{ data }}/users';
/** Gets a note, since a real disk loses nothing. */
const NOTED_TIMELINE = [
  { fault: 'kill', process: 'any Member' },
  { expect: { role: 'Member', host: 's1', is: 'gone' }, within: '1m' },
  { heal: 'everything' },
  { expect: { role: 'Member', host: 's1', is: 'up' }, within: '1m' },
  { fault: 'power-off', host: 's1' },
];

async function runKept(prelude: string, ...flags: string[]) {
  const Member = {
    command: `${prelude}; echo \${{ host }} is up; exec sleep 600`,
    env: { DB_PASSWORD: 'MadeUp4711', PAYMENT_KEY: 'x8f3a9c1d7e', LOGIN: '${{ params.password }}' },
    files: {
      'app.conf': 'name=${{ host }}\npassword=MadeUp0815\nlogin=${{ params.password }}\n',
      'app.yml': 'cluster:\n  name: app\n',
    },
    states: { up: 'is up' },
  };
  const hosts = { s1: { roles: 'Member' } };
  const cluster = { disk: { isolated: false }, programs: { Member }, hosts };
  const params = { password: 'MadeUp1234' };
  const scenario = { name: '<b>bold</b>', params, cluster, timeline: NOTED_TIMELINE };
  const root = project({ 'test.yaml': JSON.stringify(scenario) });

  const args = [
    'run',
    'test.yaml',
    '--allow-commands',
    '--keep-logs',
    'logs',
    '--no-strict',
    ...flags,
  ];
  return {
    ...(await quorate(args, { TZ: 'Asia/Kolkata' }, root)),
    root,
    has: (path: string) => existsSync(join(root, 'logs/test', path)),
    read: (path: string) => readFileSync(join(root, 'logs/test', path), 'utf8'),
  };
}

function unpacked(page: string): string {
  const [, data] = /data-type="application\/json">([^<]+)/.exec(page)!;
  return page + gunzipSync(Buffer.from(data!, 'base64'));
}

test('a run that a note fails keeps its reason, faults, commands and data, but no secret', async () => {
  const { code, stdout, has, read } = await runKept(WRITES_DATA, '--strict');
  expect(code, stdout).toBe(1);
  expect(stdout).toContain('logs/test');

  const summary = read('README.md');
  expect(summary).toContain('\\<b\\>bold\\</b\\>: not proved');
  expect(summary).toContain('loses no unsynced data');
  expect(summary).toContain('UTC+05:30');
  expect(summary).toMatch(/\n[\d:.]{12} to [\d:.]{12}: killed Member on s1 with SIGKILL\n/);
  expect(summary).toContain('echo s1 is up');
  expect(summary).toContain('s1/data/users: it contains a secret');

  expect(read('s1/data/rows')).toBe('1\n');
  expect(['s1/data/users', 's1/Member.dir/app.conf'].filter(has)).toEqual([]);
  expect(read('scenario.files/test.yaml.txt')).not.toContain('MadeUp');
  const texts = [summary, read('s1/Member.files/app.conf'), unpacked(read('report.html'))];
  expect(texts.map((text) => text.includes('MadeUp'))).toEqual([false, false, false]);
});

test('kept files are not taken for scenarios, and commands show no key', async () => {
  const { root, stdout, has } = await runKept('true', '--reporter', 'json');
  expect.soft(stdout.includes('x8f3a9c1d7e')).toBe(false);

  expect(has('s1/Member.files/app.yml')).toBe(true);
  expect(await quorate(['validate'], {}, root)).toMatchObject({ code: 0 });
});

test('a log that cannot be saved gives the exit status 2, after the verdict', async () => {
  const { code, stdout } = await runKept('mkdir -p logs/test/s1/Member.log');
  expect(code, stdout).toBe(2);
  expect(stdout).toContain('PASS');
  expect(stdout).toMatch(/ERROR .*Member\.log` cannot be written/);
});

test('a run that passes keeps no data, and still passes if its page cannot be saved', async () => {
  const blocksFiles = 'mkdir -p logs/test/report.html';
  const { code, stdout, has, read } = await runKept(`${WRITES_DATA}; ${blocksFiles}`);
  expect(code, stdout).toBe(0);
  expect(stdout).toContain('1 file could not be saved');
  expect(read('README.md')).toContain(': passed');
  expect(has('s1/data')).toBe(false);
});

test('the summary lists commands among the faults, and the directory has the masked YAML files', async () => {
  const programs = {
    Member: {
      command: 'echo up; exec sleep 600',
      env: { DB_PASSWORD: 'MadeUp4711', PAYMENT_KEY: 'MadeUp9c1d7e' },
      states: { up: 'up' },
    },
    Wipe: { command: 'rm -f ${{ data }}/rows' },
  };
  const timeline = [
    { fault: 'kill', process: 'any Member' },
    { host: 's1', run: 'Wipe' },
    { host: 's1', run: 'Wipe' },
    { host: 's1', configure: 'Member', env: { SYNC: 'never', SHOP_KEY: 'MadeUp7b2f5a' } },
    { heal: 'everything' },
    { expect: { role: 'Member', host: 's1', is: 'up' }, within: '1m' },
    { fault: 'power-off', host: 's1' },
  ];
  const root = project({
    'cluster.yaml': JSON.stringify({ programs, hosts: { s1: { roles: 'Member' } } }),
    'tests/wipe.yaml': JSON.stringify({ cluster: '../cluster.yaml', timeline }),
  });
  const args = ['run', 'wipe.yaml', '--allow-commands', '--keep-logs', '../logs', '--no-strict'];
  const { code, stdout } = await quorate(args, {}, join(root, 'tests'));
  expect(code, stdout).toBe(0);

  const read = (path: string) => readFileSync(join(root, 'logs/wipe', path), 'utf8');
  const faults = read('README.md')
    .split('### ')
    .find((text) => text.startsWith('Faults'));
  expect
    .soft(faults)
    .toMatch(
      /SIGKILL.*s1\$ Wipe.*rm -f \/\S+rows.*Wipe = rm -f.*on s1, configure: Member.*SYNC=never.*unreachable/s,
    );
  expect(read('scenario.files/tests/wipe.yaml.txt')).toContain('../cluster.yaml');
  expect(read('scenario.files/cluster.yaml.txt')).toContain('sleep 600');
  const texts = [
    'README.md',
    'scenario.files/cluster.yaml.txt',
    'scenario.files/tests/wipe.yaml.txt',
  ].map(read);
  expect(texts.join('')).not.toContain('MadeUp');
  expect(unpacked(read('report.html')).includes('MadeUp')).toBe(false);
});

test('a declared key that a member prints or stores is not kept', async () => {
  const prelude = 'echo uses $PAYMENT_KEY | tee ${{ data }}/key';
  const { has, read } = await runKept(prelude, '--strict');

  expect(read('s1/Member.log')).toContain('uses …');
  expect(has('s1/data/key')).toBe(false);
});
