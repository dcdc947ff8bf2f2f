/** Users' scripts and symbolic links name files in `dist`, so each entry file of the last release keeps working. */

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { entryFilesIn, exportedNames } from '../../tools/release/entry-files.ts';
import { tempProject } from '../support/temp-project.ts';
import { readLastRelease } from './last-release.ts';

test.each(Object.entries(readLastRelease().entries))(
  'dist/%s exists, and exports every released name',
  async (entry, released) => {
    expect(existsSync(join('dist', entry))).toBe(true);
    const names = await exportedNames('dist', entry);
    expect(released.filter((name) => !names.includes(name))).toEqual([]);
  },
);

test('the next release can record each of its entry files', async () => {
  for (const entry of entryFilesIn('dist'))
    await expect(exportedNames('dist', entry), entry).resolves.toBeDefined();
});

test('dist/core/cli/main.js runs a scenario', () => {
  const { root } = tempProject({
    'echo.yaml': 'cluster: { hosts: [m1] }\ntimeline: [{ host: m1, run: echo hi, expect: hi }]\n',
  });
  const command = [resolve('dist/core/cli/main.js'), 'run', 'echo.yaml'];
  const stdout = execFileSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  expect(stdout).toContain(' PASS ');
});
