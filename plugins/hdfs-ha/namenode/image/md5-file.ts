/** `MD5FileUtils`: a file next to each image with its digest. */

import { createHash } from 'node:crypto';
import type { System } from '../../../../core/plugin/index.ts';

export function md5Of(bytes: Uint8Array): string {
  return createHash('md5').update(bytes).digest('hex');
}

export function storedMd5(sys: System, imagePath: string): string | undefined {
  const path = `${imagePath}.md5`;
  return sys.disk.exists(path) ? /^([0-9a-f]{32}) /.exec(sys.disk.readText(path))?.[1] : undefined;
}
