/** Ways in which runs meet that a plain look at the working directory would miss. */

import { spawn } from 'node:child_process';
import { realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DirectoryWatch } from '../../../../features/services/sharing/directory-watch.ts';
import { startUsageMeter } from '../../../../features/services/sharing/usage.ts';
import { tempProject } from '../../../support/temp-project.ts';

const PATIENTLY = { timeout: 60_000 };

test.each([
  ['.cache/state', 'app/.cache/state'],
  ['linked/state', 'volume/state'],
  ['linked/below/state', 'volume/below/state'],
  ['linked-file', 'other/state'],
])('a change of %s is noticed', async (written, changed) => {
  const files = { 'app/.cache/state': '', 'volume/below/state': '', 'other/state': '' };
  const root = realpathSync(tempProject(files).root);
  symlinkSync('../volume', join(root, 'app/linked'));
  symlinkSync('../other/state', join(root, 'app/linked-file'));
  symlinkSync('../app', join(root, 'volume/loop'));
  const watch = new DirectoryWatch(undefined);
  onTestFinished(() => watch.close());
  expect(watch.add(join(root, 'app'))).toBe(true);

  await vi.waitFor(() => {
    writeFileSync(join(root, 'app', written), 'changed');
    expect(watch.findSharedPath()).toBe(join(root, changed));
  }, PATIENTLY);
});

test('a lock counts, although its file is open only for reading', async () => {
  const path = realpathSync(join(tempProject({ 'only-one': '' }).root, 'only-one'));
  const script = 'import fcntl, sys; f = open(sys.argv[1]); fcntl.flock(f, fcntl.LOCK_EX); input()';
  const holder = spawn('python3', ['-c', script, path]);
  onTestFinished(() => void holder.kill());

  let seen: string | undefined;
  const stop = startUsageMeter(({ outsideFile }) => {
    seen = outsideFile;
  });
  onTestFinished(() => void stop());

  await vi.waitFor(() => expect(seen).toBe(path), PATIENTLY);
});
