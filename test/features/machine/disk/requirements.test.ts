import { expect, test } from 'vitest';
import { findDiskObstacle } from '../../../../features/machine/disk/requirements.ts';

const isLinux = process.platform === 'linux';

test.skipIf(!isLinux)('a missing device comes with its remedy', () => {
  expect(findDiskObstacle('/dev/no-such-fuse')).toEqual({
    why: '/dev/no-such-fuse does not exist',
    remedy: expect.stringContaining('modprobe fuse'),
  });
});

test.skipIf(!isLinux)('so does a closed one', () => {
  // Not even root may write to this file.
  expect(findDiskObstacle('/proc/sys/kernel/ostype')).toEqual({
    why: 'you may not open /proc/sys/kernel/ostype',
    remedy: expect.stringContaining('chmod 666'),
  });
});

test.skipIf(!isLinux)('a device that opens is no obstacle', () => {
  expect(findDiskObstacle('/dev/null')).toBeUndefined();
});
