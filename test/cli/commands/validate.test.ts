/** `quorate validate` holds files against their schemas, after its own checks. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { JsonReport } from '../../../report/reporters/json.ts';
import { quorate } from '../../support/cli.ts';

const root = mkdtempSync(join(tmpdir(), 'quorate-validate-'));
afterAll(() => rmSync(root, { recursive: true }));

const SCENARIO = `name: nothing happens
cluster: { plugins: [zookeeper], hosts: [m1, m2, m3] }
timeline:
  - wait: 1s
`;
const SCHEMA_LINE = '# yaml-language-server: $schema=./scenario.json\n';
/** As from a release in which `wait` took only numbers. */
const OLD_SCHEMA = JSON.stringify({
  title: 'Quorate scenario',
  properties: { timeline: { items: { $ref: '#/definitions/step' } } },
  definitions: { step: { properties: { wait: { type: 'number', errorMessage: 'A number.' } } } },
});

async function validated(files: Readonly<Record<string, string>>): Promise<JsonReport> {
  const folder = mkdtempSync(join(root, 'project-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return JSON.parse((await quorate(['validate', '--reporter', 'json'], {}, folder)).stdout);
}

test('files that fit their schemas get no warning', async () => {
  const config = '{ "$schema": "config.json", "seeds": 5, "limits": { "YARN": "20m" } }';
  const report = await validated({ 'a.yaml': SCENARIO, 'quorate.config.json': config });
  expect(report).toMatchObject({ exitCode: 0, warnings: [] });
});

test('what the schema in the first line refuses is a warning at its place', async () => {
  const report = await validated({ 'a.yaml': SCHEMA_LINE + SCENARIO, 'scenario.json': OLD_SCHEMA });
  const at = { file: 'a.yaml', line: 5, column: 11 };
  const message = expect.stringContaining('`timeline[0].wait` must be of type number');
  expect(report.warnings).toMatchObject([{ code: 'schema/mismatch', message, at }]);
  expect(report.exitCode).toBe(0);
});

test('our own messages come first', async () => {
  const text = SCHEMA_LINE + SCENARIO.replace('1s', '1x');
  const report = await validated({ 'a.yaml': text, 'scenario.json': OLD_SCHEMA });
  expect(report).toMatchObject({ exitCode: 2, problems: [{ at: { line: 5 } }], warnings: [] });
});

test('the configuration file is held against its published schema', async () => {
  const report = await validated({ 'a.yaml': SCENARIO, '.quoraterc': 'strict: "true"\n' });
  expect(report.warnings).toMatchObject([{ code: 'schema/mismatch', at: { file: '.quoraterc' } }]);
});
