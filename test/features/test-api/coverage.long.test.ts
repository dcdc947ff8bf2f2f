/** A plugin object leaves the coverage of the user's other code alone. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const SCRIPT = `
import { play } from '${pathToFileURL('dist/features/test-api/index.js')}';
function grade(score) {
  return score > 50 ? 'pass' : 'fail';
}
grade(80);
const commands = { page: { summary: 'Pages', usage: 'page', main() {} } };
const plugins = [{ name: 'pager', summary: 'Pages', commands }];
await play({ cluster: { hosts: ['a'] }, timeline: [] }, { plugins, strict: true });
debugger;
`;

test('a branch that never ran stays uncovered, and `debugger` does not pause', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-coverage-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [script, output] = [join(folder, 'own.mjs'), join(folder, 'coverage')];
  writeFileSync(script, SCRIPT);
  const env = { ...process.env, NODE_V8_COVERAGE: output };
  execFileSync(process.execPath, ['--no-warnings', script], { env });
  const grade = readdirSync(output)
    .flatMap<Profiler.ScriptCoverage>(
      (file) => JSON.parse(readFileSync(join(output, file), 'utf8')).result,
    )
    .find(({ url }) => url.endsWith('/own.mjs'))
    ?.functions.find(({ functionName }) => functionName === 'grade');
  expect(grade?.ranges.map(({ count }) => count)).toEqual([1, 0]);
});
