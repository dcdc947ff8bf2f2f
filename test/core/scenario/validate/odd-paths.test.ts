/** Impossible paths are reported like any other wrong path, whichever error the system gives. */

import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadScenarios } from '../../../../core/scenario/load-scenarios.ts';
import { NO_LINKS } from '../../../support/system.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-paths-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function expectNoSuchFile(path: string): Promise<void> {
  const { problems } = await loadScenarios([path], { cwd: folder });
  expect(problems).toMatchObject([{ code: 'input/no-such-file' }]);
  expect(problems[0]!.hint).not.toContain(`\`${path}\``);
}

test.skipIf(NO_LINKS).each([
  ['a link to itself', 'circle', 'circle'],
  ['a link that leads nowhere', 'link.yaml', 'nowhere.yaml'],
])('%s is reported as a missing file', (_, path, target) => {
  symlinkSync(target, join(folder, path));
  return expectNoSuchFile(path);
});

test.each([
  ['a path through a file', resolve('package.json', 'x.yaml')],
  ['a name that is too long', 'x'.repeat(5_000)],
])('%s is reported as a missing file', (_, path) => expectNoSuchFile(path));
