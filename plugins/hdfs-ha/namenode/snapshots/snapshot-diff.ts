/** `SnapshotDiffReport`: what changed between two states of a directory. */

import { formatAclEntry } from '../../protocols/acl.ts';
import type { SnapshotDiffEntry } from '../../protocols/client-protocol.ts';
import type { INode, INodeDirectory, INodeFile } from '../blocks/block-info.ts';
import { childNames, lengthOf, walk } from '../namesystem/inode.ts';

type Type = SnapshotDiffEntry['type'];

/** @param isReversed true to report from `after` to `before`, so that additions appear as deletions */
export function snapshotDiff(
  before: INodeDirectory,
  after: INodeDirectory,
  isReversed: boolean,
): SnapshotDiffEntry[] {
  const from = pathsById(before);
  const to = pathsById(after);

  const entries: SnapshotDiffEntry[] = [];
  const add = (type: Type, path: string, target?: string) => {
    if (target === undefined) entries.push({ type, path });
    else if (isReversed) entries.push({ type, path: target, target: path });
    else entries.push({ type, path, target });
  };

  const compare = (old: INodeDirectory, now: INodeDirectory, path: string): void => {
    const created = childNames(now).filter((name) => !isSame(old, now, name));
    const deleted = childNames(old).filter((name) => !isSame(old, now, name));
    const hasOther = created.length + deleted.length > 0 || attributes(old) !== attributes(now);
    if (hasOther) add('M', path);

    for (const name of created) {
      // A renamed entry is reported below, under its old path.
      if (!from.has(now.children.get(name)!.id)) add(isReversed ? '-' : '+', `${path}/${name}`);
    }

    for (const name of deleted) {
      const target = to.get(old.children.get(name)!.id);
      if (target === undefined) add(isReversed ? '+' : '-', `${path}/${name}`);
      else add('R', `${path}/${name}`, target.path);
    }

    for (const name of childNames(old)) {
      const child = old.children.get(name)!;
      const same = to.get(child.id)?.inode;
      const below = `${path}/${name}`;
      if (child.kind === 'directory' && same?.kind === 'directory') compare(child, same, below);
      if (child.kind === 'file' && same?.kind === 'file' && content(child) !== content(same)) {
        add('M', below);
      }
    }
  };

  compare(before, after, '.');
  return entries;
}

function isSame(old: INodeDirectory, now: INodeDirectory, name: string): boolean {
  return old.children.get(name)?.id === now.children.get(name)?.id;
}

function pathsById(root: INodeDirectory) {
  const paths = new Map<number, { readonly path: string; readonly inode: INode }>();
  for (const inode of walk(root)) {
    const above = inode === root ? undefined : paths.get(inode.parent!.id);
    paths.set(inode.id, { inode, path: above ? `${above.path}/${inode.name}` : '.' });
  }
  return paths;
}

function attributes({ owner, group, mode, acl = [], xattrs = [] }: INode): string {
  const named = xattrs.map(({ name, value }) => `${name}=${value}`);
  return `${owner} ${group} ${mode} ${acl.map(formatAclEntry)} ${named}`;
}

function content(file: INodeFile): string {
  return `${attributes(file)} ${file.mtime} ${file.replication} ${lengthOf(file)}`;
}
