/** Says what this machine lacks for isolated disks, and how to get it. */

import { closeSync, openSync } from 'node:fs';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { missingDiskTools } from '../tools/programs.ts';
import { FUSE_DEVICE } from './protocol.ts';

export type DiskObstacle = { readonly why: string; readonly remedy: string };

const IN_DOCKER =
  'A Docker container needs `--privileged`, which gives it full access to its host.';

/** @throws QuorateError real/no-disk */
export function requireDiskSupport(): void {
  const obstacle = findDiskObstacle();
  if (obstacle) throw new QuorateError('real/no-disk', obstacle);
}

export function findDiskObstacle(device = FUSE_DEVICE): DiskObstacle | undefined {
  if (process.platform !== 'linux')
    return { why: 'it needs Linux', remedy: 'Run Quorate in a Linux virtual machine.' };

  const missing = missingDiskTools();
  if (missing.length > 0)
    return {
      why: `it needs ${missing.join(', ')}`,
      remedy: 'Install the packages in parentheses.',
    };

  try {
    closeSync(openSync(device, 'r+'));
    return undefined;
  } catch (error) {
    return explainClosedDevice(device, (error as NodeJS.ErrnoException).code);
  }
}

function explainClosedDevice(device: string, code: string | undefined): DiskObstacle {
  if (code === 'EACCES')
    return {
      why: `you may not open ${device}`,
      remedy: `Run \`sudo chmod 666 ${device}\`, which opens it to all users, as Debian and Ubuntu normally do.`,
    };

  if (code === 'ENOENT' || code === 'ENODEV')
    return {
      why: code === 'ENOENT' ? `${device} does not exist` : 'the kernel has not loaded FUSE',
      remedy: `Run \`sudo modprobe fuse\`. ${IN_DOCKER}`,
    };

  return { why: `opening ${device} fails with ${code}`, remedy: IN_DOCKER };
}
