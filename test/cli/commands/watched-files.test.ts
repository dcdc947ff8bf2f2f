/** Which new files start a round of `run --watch`. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WatchedFiles } from '../../../cli/commands/run/watch/files.ts';
import { project } from '../../plugins/node/support.ts';

test('a file that --keep-logs saves is no change', async () => {
  const root = project({ 'logs/a/.quorate-run': '', 'logs/a/s1/Member.log': '' });
  const onChange = vi.fn();
  const changed = new Promise((resolve) => onChange.mockImplementation(resolve));
  const files = new WatchedFiles([root], onChange);
  onTestFinished(() => files.close());
  await files.ready();

  writeFileSync(join(root, 'logs/a/s1/app.yaml'), 'cluster: app');
  writeFileSync(join(root, 'new.yaml'), 'timeline: []');
  expect(await changed).toEqual([join(root, 'new.yaml')]);
});
