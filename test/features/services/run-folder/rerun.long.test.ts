/** The directory of a real run can be moved elsewhere, attached to a bug report, and run again. */

import { spawnSync } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';
import { tempProject } from '../../../support/temp-project.ts';

const FILES = {
  'base/cluster.yaml': `
programs:
  Server:
    command: bin/start --keyFile rs0
    states: { up: is up }
    files: { keyfile: MadeUpInlineKey }
  Client: { command: node client.js, env: { TENANT: MadeUpTenant } }
  Mark: { command: touch marker }
hosts: { s1: { roles: Server } }
inherit-env: [OUTSIDE]
secrets: [MadeUpTenant, { file: licence.txt }, { env: OUTSIDE }]`,
  'base/bin/start':
    '#!/bin/sh\n# See notes.txt\n. "$(dirname "$0")/lib.sh"; cat rs0 licence.txt; echo $OUTSIDE; test -e logo.png; exec sleep 600',
  'base/bin/lib.sh': 'echo is up',
  'base/client.js': `import { answer } from './lib/answer.js';
import { readFileSync } from 'node:fs';
JSON.parse(readFileSync('settings.json'));
const password = process.env.NOTHING ?? '';
const url = 'postgres://app:MadeUpUrl4711@db';
console.log(answer + password, process.argv[2]);`,
  'base/lib/answer.js': "export const answer = 'red';",
  'base/settings.json': '{ "password": 73914628 }',
  'base/package.json': '{ "type": "module" }',
  'base/rs0': 'MadeUpKeyOnDisk\n',
  'base/licence.txt': 'MadeUpLicence\n',
  'base/logo.png': '\0',
  'base/notes.txt': 'private',
  'tests/my test.yaml': `
params: { colour: none }
cluster: { extends: ../base/cluster.yaml }
timeline:
  - { host: s1, run: Mark }
  - host: s1
    run: Client "CREATE ROLE r PASSWORD 'MadeUpSql4711'"
  - { host: s1, run: "Client \${{ params.colour }}", expect: blue }`,
};

async function keepAndMove() {
  const project = tempProject(FILES);
  chmodSync(join(project.root, 'base/bin/start'), 0o755);
  const args = [
    'run',
    'tests',
    '--allow-commands',
    '--keep-logs',
    'logs',
    '--param',
    "colour=it's",
  ];
  const { code, stdout } = await quorate(args, { OUTSIDE: 'MadeUpOutside' }, project.root);
  expect([code, stdout]).toEqual([1, expect.not.stringContaining('MadeUp')]);

  const elsewhere = tempProject();
  renameSync(join(project.root, 'logs/my test'), join(elsewhere.root, 'the finding'));
  rmSync(join(project.root, 'base'), { recursive: true });
  return elsewhere;
}

test('`rerun.sh` fails in the same way, and leaves only its logs', async () => {
  const { root, read } = await keepAndMove();
  const env = { ...process.env, QUORATE: resolve('bin/quorate.js') };
  const { status, stdout } = spawnSync('sh', ['the finding/rerun.sh', '--param', 'colour=green'], {
    cwd: root,
    env,
    encoding: 'utf8',
  });

  expect([status, stdout]).toEqual([1, expect.stringContaining('red green')]);
  expect(readdirSync(root).sort()).toEqual(['rerun-logs', 'the finding']);
  expect(read('the finding/rerun.sh')).toContain(`--param 'colour=it'\\''s'`);
});

test('the summary lists what was copied, and what was not', async () => {
  const summary = (await keepAndMove()).read('the finding/README.md');
  const [, copied, omitted] = /Run it again.*?text\n(.*?)\n~.*?text\n(.*?)\n~/s.exec(summary)!;

  const unneeded = ['base/logo.png', 'base/notes.txt'];
  expect(copied!.split('\n').sort()).toEqual(
    Object.keys(FILES)
      .filter((path) => !unneeded.includes(path))
      .sort(),
  );
  expect(omitted).toBe(
    'base/logo.png: it is not UTF-8 text\nbase/marker: it changed during the run',
  );
  expect(summary).toContain('No version was recorded for Server');
});

test('no file has a secret, and the page hides nothing from a search', async () => {
  const { root, read } = await keepAndMove();
  const paths = readdirSync(root, { recursive: true, encoding: 'utf8' }).map((path) =>
    join(root, path),
  );
  const leaks = paths.filter(
    (path) => statSync(path).isFile() && readFileSync(path).includes('MadeUp'),
  );
  expect(leaks).toEqual([]);

  const page = read('the finding/report.html');
  const [, packed] = /data-type="application\/json">([^<]+)/.exec(page)!;
  const [, plain] = /<script type="text\/plain">(.*?)<\/script>/s.exec(page)!;
  expect(JSON.parse(plain!)).toEqual(
    JSON.parse(String(gunzipSync(Buffer.from(packed!, 'base64')))),
  );
});

test('a script above the scenario does not move the copy of the scenario', async () => {
  const programs = { Server: { command: 'sh ../start.sh', states: { up: 'is up' } } };
  const scenario = {
    cluster: { programs, hosts: { s1: { roles: 'Server' } } },
    timeline: [{ wait: '1ms' }],
  };
  const { run, read } = tempProject({
    'start.sh': 'echo is up; exec sleep 600',
    'tests/a.yaml': JSON.stringify(scenario),
  });
  await run('run tests --allow-commands --keep-logs logs');

  expect(read('logs/a/scenario.files/a.yaml.txt')).toContain('../start.sh');
  expect(read('logs/a/scenario.files/(parent)/start.sh.txt')).toContain('is up');
  expect(read('logs/a/rerun.sh')).toContain('restore 644 a.yaml.txt ./tests/a.yaml\n');
});
