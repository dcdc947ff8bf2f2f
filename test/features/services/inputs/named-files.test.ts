/** Which of the user's files a command needs. */

import { symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import type { ScenarioModel } from '../../../../core/scenario/model.ts';
import { findInputs } from '../../../../features/services/inputs/inputs.ts';
import { scanNamedFiles } from '../../../../features/services/secrets/file-secrets.ts';
import { stub } from '../../../support/stub.ts';
import { tempProject } from '../../../support/temp-project.ts';

function scenarioWith(line: string, files: Record<string, string>) {
  const { root } = tempProject(files);
  const programs = [{ name: 'Db', command: { line, cwd: root, files: {} } }];
  const scenario = stub<ScenarioModel>({
    cluster: { programs, plugins: [] },
    setup: [],
    timeline: [],
    eventually: [],
  });
  return { root, scenario };
}

test.each<[string, Record<string, string>]>([
  [
    'python3 a.py',
    {
      'a.py': 'import os, b as c\nfrom d.e import f',
      'b.py': '',
      'd/__init__.py': '',
      'd/e/f.py': '',
    },
  ],
  ['python3 -m app', { 'app/__main__.py': 'open("seed.csv")', 'seed.csv': '' }],
  ['node a.cjs', { 'a.cjs': "require('./b')", 'b/index.js': "require('../a.cjs')" }],
  ['db --config=conf/db.conf <"my input"', { 'conf/db.conf': 'unused', 'my input': '' }],
  ['db ${{ dir }}/unused node_modules/.bin/tool .git/config /etc/passwd', {}],
])('`%s` needs its files', (line, needed) => {
  const others = { unused: '', 'node_modules/.bin/tool': '', '.git/config': '' };
  const { root, scenario } = scenarioWith(line, { ...needed, ...others });
  const found = findInputs(scenario).files.map(({ path }) => relative(root, path));
  expect(found.sort()).toEqual(Object.keys(needed).sort());
});

test.each([
  ['a.py', 'password = "MadeUp4711"', ['MadeUp4711']],
  ['a.py', 'password = os.environ["DB"]\nurl = f"db?password={password}"', []],
  ['a.sh', 'export PGPASSWORD=MadeUp4711', ['MadeUp4711']],
  ['db.conf', 'requirepass MadeUp4711', ['MadeUp4711']],
  ['pw.txt --pwfile=pw.txt', 'MadeUp4711\n', ['MadeUp4711']],
  ['a.sh', 'chmod 600 keyfile\n./a.sh\n', []],
  ['make-keyfile.sh', 'openssl rand 4711\n', []],
  ['a.py', 'PASSWORD = "Made{Up}4711"', ['Made{Up}4711']],
  ['.pgpass PGPASSFILE=.pgpass', 'db:5432:app:bob:MadeUp4711\n', ['MadeUp4711']],
  ['server.key', 'MadeUp4711\n', ['MadeUp4711']],
])('%s with `%s` has the secrets %j', (name, text, secrets) => {
  const { scenario } = scenarioWith(`run ${name}`, { [name.split(' ')[0]!]: text });
  expect([...scanNamedFiles(scenario, findInputs(scenario)).mask.secrets]).toEqual(secrets);
});

test('a plain word is masked only where it is declared', () => {
  const { scenario } = scenarioWith('db a.properties', {
    'a.properties': 'USER=postgres\nPASSWORD=postgres\n',
  });
  const { files, mask } = scanNamedFiles(scenario, findInputs(scenario));
  expect(
    scanNamedFiles(scenario, findInputs(scenario), new Set(['postgres'])).files[0]!.text,
  ).not.toContain('masked');
  expect([files[0]!.text, mask.secrets.size]).toEqual(['USER=postgres\nPASSWORD=masked-word\n', 0]);
});

test('a list of accounts, and a link out of the project, are not copied', () => {
  const accounts = Array.from({ length: 101 }, (_, at) => `{"password": "MadeUp${at}"}`).join('\n');
  const { root, scenario } = scenarioWith('db a.py notes alias', { 'a.py': accounts, inside: '' });
  symlinkSync(join(tempProject({ private: '' }).root, 'private'), join(root, 'notes'));
  symlinkSync('inside', join(root, 'alias'));

  expect(
    scanNamedFiles(scenario, findInputs(scenario)).files.map(({ obstacle }) => obstacle),
  ).toEqual(['it has more than 100 secrets', 'it is a link to a file elsewhere', undefined]);
});
