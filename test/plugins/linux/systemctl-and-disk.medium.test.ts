import { expect, test } from 'vitest';
import { quorate } from '../../support/cli.ts';

test('systemctl stops, starts and disables the daemons of a cluster with systemd', async () => {
  const { code, stdout } = await quorate(['run', 'test/fixtures/changes/systemctl.yaml']);
  expect(code, stdout).toBe(0);
});

test('a disk fault for a directory that does not exist is an error', async () => {
  const { code, stdout, stderr } = await quorate([
    'run',
    'test/fixtures/changes/no-directory.yaml',
  ]);
  expect(stdout + stderr).toContain('`/dta` does not exist on m1');
  expect(code).toBe(2);
});
