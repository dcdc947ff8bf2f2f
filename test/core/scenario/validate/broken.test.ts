/**
 * Invalid files and their exact error messages, side by side in test/golden/language
 * (a folder that formatters leave alone). Update with `npm run tool -- update-golden`.
 */

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { formatProblems } from '../../../../report/problems.ts';
import { styleFor } from '../../../../report/text/style.ts';
import { prepareWidths } from '../../../../report/text/width.ts';
import { testPlugins } from './plugins.ts';

const FOLDER = new URL('../../../golden/language/', import.meta.url);
const files = readdirSync(FOLDER).filter((name) => name.endsWith('.yaml'));

async function told(file: string): Promise<string> {
  const cwd = fileURLToPath(FOLDER);
  const { problems, sources, scenarios } = await loadScenarios([file], {
    cwd,
    plugins: testPlugins,
  });
  expect(scenarios, 'a file with problems gives nothing to run').toEqual([]);
  expect(problems.length).toBeGreaterThan(0);
  await prepareWidths(...sources.values());
  const options = { columns: undefined, style: styleFor(false) };
  const readFile = (name: string) => sources.get(name);
  const lines = formatProblems(problems, { ...options, readFile });
  return `${lines.join('\n').replaceAll(cwd, '').trimEnd()}\n`;
}

describe('an invalid file gives the expected errors', () => {
  for (const file of files) {
    test(file, async () => {
      const golden = `../../../golden/language/${file.replace('.yaml', '.txt')}`;
      await expect((await told(file)).replaceAll('shared\\', 'shared/')).toMatchFileSnapshot(
        golden,
      );
    });
  }
});
