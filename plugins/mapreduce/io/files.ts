/** Reads and writes whole files in HDFS. */

import type { DistributedFileSystem } from '../../hdfs-ha/api.ts';

export async function readFile(fs: DistributedFileSystem, path: string): Promise<Uint8Array> {
  return (await fs.open(path)).read();
}

export async function writeFile(
  fs: DistributedFileSystem,
  path: string,
  content: string | Uint8Array,
  options = { overwrite: true },
): Promise<void> {
  const file = await fs.create(path, options);
  await file.write(typeof content === 'string' ? new TextEncoder().encode(content) : content);
  await file.close();
}
