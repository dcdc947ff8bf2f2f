/** `SnapshotDiffReport`: what changed between two states of a directory. */

import { formatAclEntry } from '../../protocols/acl.ts';
import type { SnapshotDiffEntry } from '../../protocols/client-protocol.ts';
import type { INode, INodeDirectory, INodeFile } from '../blocks/block-info.ts';
import { childNames, lengthOf, walk } from '../namesystem/inode.ts';

type PathsById = ReadonlyMap<number, { readonly path: string; readonly inode: INode }>;

/** Where each inode is in the two states. An inode that is in both under different paths was renamed. */
interface States {
  readonly before: PathsById;
  readonly after: PathsById;
}

const REVERSED_TYPES = { '+': '-', '-': '+', M: 'M', R: 'R' } as const;

/** @param isReversed true to report from `after` to `before`, so that additions appear as deletions */
export function snapshotDiff(
  before: INodeDirectory,
  after: INodeDirectory,
  isReversed: boolean,
): SnapshotDiffEntry[] {
  const states = { before: pathsById(before), after: pathsById(after) };
  const entries = [...treeChanges(before, after, '.', states)];
  return isReversed ? entries.map(reverse) : entries;
}

function reverse({ type, path, target }: SnapshotDiffEntry): SnapshotDiffEntry {
  if (target === undefined) return { type: REVERSED_TYPES[type], path };
  return { type, path: target, target: path };
}

function* treeChanges(
  old: INodeDirectory,
  now: INodeDirectory,
  path: string,
  states: States,
): Generator<SnapshotDiffEntry> {
  yield* directoryChanges(old, now, path, states);

  for (const name of childNames(old)) {
    const oldChild = old.children.get(name)!;
    const newChild = states.after.get(oldChild.id)?.inode;
    const childPath = `${path}/${name}`;

    if (oldChild.kind === 'directory' && newChild?.kind === 'directory') {
      yield* treeChanges(oldChild, newChild, childPath, states);
    } else if (oldChild.kind === 'file' && newChild?.kind === 'file') {
      if (content(oldChild) !== content(newChild)) yield { type: 'M', path: childPath };
    }
  }
}

/** The changes to one directory's attributes and to its list of entries. */
function* directoryChanges(
  old: INodeDirectory,
  now: INodeDirectory,
  path: string,
  states: States,
): Generator<SnapshotDiffEntry> {
  const created = childNames(now).filter((name) => !isSame(old, now, name));
  const deleted = childNames(old).filter((name) => !isSame(old, now, name));
  const isModified = created.length + deleted.length > 0 || attributes(old) !== attributes(now);
  if (isModified) yield { type: 'M', path };

  for (const name of created) {
    // A renamed entry is reported under its old path.
    const isRenamed = states.before.has(now.children.get(name)!.id);
    if (!isRenamed) yield { type: '+', path: `${path}/${name}` };
  }

  for (const name of deleted) {
    const renamed = states.after.get(old.children.get(name)!.id);
    if (renamed) yield { type: 'R', path: `${path}/${name}`, target: renamed.path };
    else yield { type: '-', path: `${path}/${name}` };
  }
}

function isSame(old: INodeDirectory, now: INodeDirectory, name: string): boolean {
  return old.children.get(name)?.id === now.children.get(name)?.id;
}

function pathsById(root: INodeDirectory): PathsById {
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
