/** A read-only view of the namespace for probes: a file or directory by its path. */

import type { System, TraceValue } from '../../../../core/plugin/index.ts';
import type { HAServiceState } from '../../../hadoop-common/api.ts';
import { permissionText } from '../../commands/fs/format.ts';
import { blockIdText } from '../../protocols/block-names.ts';
import type { FSDirectory } from './fs-directory.ts';
import { childNames, lengthOf } from './inode.ts';

export function exposePaths(sys: System, dir: FSDirectory, state: () => HAServiceState): void {
  sys.expose('path', (path) => pathView(dir, path, state() === 'active'));
}

/** Describes a path. In the list of children, directory names end with `/`. */
function pathView(dir: FSDirectory, path: string, serving: boolean): TraceValue {
  const inode = find(dir, path);
  if (!inode) return { path, serving, exists: false };
  const { owner, group, mode } = inode;
  const common = { path, serving, exists: true, owner, group, permission: permissionText(mode) };
  if (inode.kind === 'directory') {
    const children = childNames(inode).map((name) =>
      inode.children.get(name)!.kind === 'directory' ? `${name}/` : name,
    );
    return { ...common, children };
  }
  const { replication, blocks, writer } = inode;
  return {
    ...common,
    length: lengthOf(inode),
    replication,
    blocks: blocks.map(({ id }) => `blk_${blockIdText(id)}`).join(', '),
    ...(writer && { 'being written': 'yes' }),
  };
}

function find(dir: FSDirectory, path: string) {
  try {
    return dir.lookup(path);
  } catch {
    return null;
  }
}
