/** The warnings of `quorate validate` for clusters that are valid but probably wrong. */

import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { formatProblems } from '../../../../report/problems.ts';
import { styleFor } from '../../../../report/text/style.ts';
import { quorate } from '../../../support/cli.ts';

const FOLDER = 'test/golden/warnings';

/** All warnings of a file, without colours. */
async function told(file: string): Promise<string> {
  const { warnings, sources } = await loadScenarios([file], { cwd: FOLDER });
  const readFile = (name: string) => sources.get(name);
  const options = { style: styleFor(false), columns: undefined, readFile, areWarnings: true };
  const lines = formatProblems(warnings, options);
  return `${lines.join('\n').trimEnd()}\n`;
}

describe('a probable mistake is reported with its reason and its fix', () => {
  for (const file of readdirSync(FOLDER).filter((name) => name.endsWith('.yaml'))) {
    test(file, async () => {
      const golden = `../../../golden/warnings/${file.replace('.yaml', '.txt')}`;
      await expect(await told(file)).toMatchFileSnapshot(golden);
    });
  }
});

test('warnings do not change the exit code, and appear in the JSON report', async () => {
  const { code, stdout } = await quorate(['validate', `${FOLDER}/keys.yaml`, '--reporter', 'json']);
  const { passed, problems, warnings } = JSON.parse(stdout);
  expect({ code, passed, problems }).toEqual({ code: 0, passed: true, problems: [] });
  expect(warnings.map((warning: { code: string }) => warning.code)).toEqual([
    'conf/deprecated',
    'hadoop-common/default-filesystem',
    'conf/not-modelled',
    'conf/unknown-key',
    'conf/deprecated',
    'conf/final',
  ]);
});
