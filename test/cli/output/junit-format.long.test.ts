/** Every command that writes JUnit follows `--junit-format`, whose default depends on the CI server. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makeProgram } from '../../../cli/program.ts';
import { quorate } from '../../support/cli.ts';
import { parseXml } from '../../support/xml.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-junit-'));
afterAll(() => rmSync(directory, { recursive: true }));

beforeAll(async () => {
  const files = {
    'hello.yaml': 'cluster: { hosts: [c1] }\ntimeline: [{ host: c1, run: uname }]\n',
    'cluster.yaml': 'hosts: { z1: { roles: QuorumPeerMain } }\n',
    'xunit.json': '{ "junitFormat": "xunit" }',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  await quorate(['run', 'hello.yaml', '--reporter', 'blob=blob.json'], {}, directory);
});

const JENKINS = { JENKINS_HOME: '/var/lib/jenkins' };
const FULL = { file: 'hello.yaml', skipped: '0' };
const XUNIT = { file: undefined, skipped: undefined };

async function attributesOf(command: string, environment: NodeJS.ProcessEnv = {}) {
  const { stdout, stderr } = await quorate(
    [...command.split(' '), '--reporter', 'junit'],
    environment,
    directory,
  );
  expect(stdout, stderr).not.toBe('');
  const root = parseXml(stdout);
  const suite = root.children[0]!;
  const testCase = suite.children[0]!;
  for (const { attributes } of [root, suite, testCase])
    expect(attributes.time).toMatch(/^\d+\.\d{3}$/);
  return { file: testCase.attributes.file, skipped: root.attributes.skipped };
}

test.each([
  ['run hello.yaml', 'hello.yaml'],
  ['validate hello.yaml', 'hello.yaml'],
  ['merge-reports blob.json', 'hello.yaml'],
  ['explore cluster.yaml --no-opening --runs 1 -j 1', 'cluster.yaml'],
])('`%s` writes `file` and `skipped`, except under Jenkins', async (command, file) => {
  expect(await attributesOf(command)).toEqual({ ...FULL, file });
  expect(await attributesOf(command, JENKINS)).toEqual(XUNIT);
});

test.each([
  ['--junit-format xunit', {}, XUNIT],
  ['--config xunit.json', {}, XUNIT],
  ['--no-config', { QUORATE_JUNIT_FORMAT: 'xunit' }, XUNIT],
  ['--no-config', { JENKINS_URL: 'https://ci.example/' }, XUNIT],
  ['--junit-format full', JENKINS, FULL],
])('`%s` with %o selects the format', async (flags, environment, expected) => {
  expect(await attributesOf(`validate hello.yaml ${flags}`, environment)).toEqual(expected);
});

test('an unknown format is rejected', async () => {
  const ended = await quorate(['validate', '--junit-format', 'ant'], {}, directory);
  expect(ended).toMatchObject({ code: 2, stderr: expect.stringContaining('xunit') });
});

test('every command that offers the reporter `junit` has `--junit-format`', () => {
  const helps = makeProgram('0.0.0', () => {}).commands.map((command) => command.helpInformation());
  const withJunit = helps.filter((help) => help.includes('junit'));
  expect(withJunit).not.toEqual([]);
  for (const help of withJunit) expect(help).toContain('--junit-format');
});
