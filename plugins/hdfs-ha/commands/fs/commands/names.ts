/** Commands that make and remove files, directories and snapshots. */

import { illegalArgument } from '../../../../../core/stdlib/java/index.ts';
import { confirmPrompt } from '../../../../hadoop-common/api.ts';
import { MKDIR_NAMES_ARGUMENT } from '../../../releases.ts';
import type { FsCommand, FsInvocation } from '../command.ts';
import type { NameNodeCalls } from '../file-system.ts';
import { parseTimestamp } from '../format.ts';
import { namenodeOf } from '../namenode.ts';
import { parentOf } from '../path.ts';
import { PathData } from '../path-data.ts';
import { exists, isDirectory, isNotDirectory, notFound, pathIO } from '../path-exception.ts';
import { moveToTrash } from '../trash.ts';

const KEEP = -1;

export const mkdir: FsCommand = {
  flags: ['p'],
  run: async (call) =>
    call.each(await call.find(), async ({ fs, path, text, status }) => {
      if (status?.isDirectory && call.has('p')) return;
      if (status) throw status.isDirectory ? exists(text) : isNotDirectory(text);
      const needed = call.has('p') ? undefined : parentOf(path);
      if (needed && !(await fs.status(needed))) {
        const namesArgument = call.sys.release.behaviours.includes(MKDIR_NAMES_ARGUMENT);
        throw notFound(namesArgument ? text : fs.qualify(needed));
      }
      if (!(await fs.mkdirs(path))) throw pathIO(text);
    }),
};

export const rm: FsCommand = {
  flags: ['f', 'r', 'R', 'skipTrash', 'safely'],
  async run(call) {
    const { context, sys } = call;
    const takesTrees = call.has('r') || call.has('R');
    const items = call.has('f') ? [] : await call.find();
    await call.each(call.has('f') ? call.args : [], async (word) => {
      items.push(...(await PathData.glob(context.systems, word)).filter((data) => data.exists));
    });
    await call.visit(items, async (item) => {
      if (item.isDirectory && !takesTrees) throw isDirectory(item.text);
      if (!call.has('skipTrash') && (await moveToTrash(context, item))) return;
      if (call.has('safely') && !(await isConfirmed(call, item))) return;
      if (!(await item.fs.delete(item.path, takesTrees))) throw pathIO(item.text);
      item.reportDeletion(sys);
      sys.print(`Deleted ${item.text}`);
    });
  },
};

async function isConfirmed(
  { context, sys }: FsInvocation,
  { fs, path }: PathData,
): Promise<boolean> {
  if (context.safeFiles <= 0) return true;
  const { fileCount } = await fs.contentSummary(path);
  if (fileCount <= context.safeFiles) return true;
  if (await confirmPrompt(sys, `Proceed deleting ${fileCount} files?`)) return true;
  sys.stderr.write('Delete aborted at user request.\n\n');
  return false;
}

export const rmdir: FsCommand = {
  flags: ['-ignore-fail-on-non-empty'],
  run: (call) =>
    call.walk(call.args, async (item) => {
      const isEmpty = (await item.children()).length === 0;
      if (isEmpty && !(await item.fs.delete(item.path, false))) throw pathIO(item.text);
      if (isEmpty || call.has('-ignore-fail-on-non-empty')) return;
      throw pathIO(item.text, 'Directory is not empty');
    }),
};

export const touchz: FsCommand = {
  run: async (call) =>
    call.each(await call.find(), (item) => {
      if (item.isDirectory) throw isDirectory(item.text);
      if (item.status?.length) throw pathIO(item.text, 'Not a zero-length file');
      return makeEmpty(item);
    }),
};

export const touch: FsCommand = {
  flags: ['a', 'm', 'c'],
  valued: ['t'],
  async run(call) {
    const text = call.line.values.get('t');
    const givenMs = text === undefined ? undefined : parseTimestamp(text);
    if (text !== undefined && givenMs === undefined) {
      const form = 'The expected format is yyyyMMdd:HHmmss';
      throw illegalArgument(`Unable to parse the specified timestamp ${text}. ${form}`);
    }

    const time = (own: string, other: string) =>
      call.has(other) && !call.has(own) ? KEEP : (givenMs ?? call.sys.clock.wall());
    await call.each(await call.find(), async (item) => {
      if (item.isDirectory) throw isDirectory(item.text);
      if (!item.exists && call.has('c')) return;
      if (!item.exists) await makeEmpty(item);
      if (item.exists || text) await item.fs.setTimes(item.path, time('m', 'a'), time('a', 'm'));
    });
  },
};

async function makeEmpty(item: PathData): Promise<void> {
  if (!item.exists && !(await item.parentExists())) throw notFound(item.text, item.qualified);
  await (await item.fs.create(item.path, { overwrite: true })).close();
}

export const createSnapshot: FsCommand = {
  min: 0,
  run(call) {
    const { length, 1: name = '' } = call.args;
    if (length === 0) throw illegalArgument('<snapshotDir> is missing.');
    if (length > 2) throw illegalArgument(`args number not 1 or 2:${length}`);
    return inDirectory(
      call,
      length,
      async (namenode, src) => `Created snapshot ${await namenode.createSnapshot({ src, name })}`,
    );
  },
};

export const deleteSnapshot: FsCommand = {
  min: 0,
  run: (call) =>
    inDirectory(call, 2, async (namenode, src, where) => {
      const name = call.args[1]!;
      await namenode.deleteSnapshot({ src, name });
      return `Deleted snapshot ${name} under ${where}`;
    }),
};

export const renameSnapshot: FsCommand = {
  min: 0,
  run: (call) =>
    inDirectory(call, 3, async (namenode, src, where) => {
      const [, oldName = '', newName = ''] = call.args;
      await namenode.renameSnapshot({ src, oldName, newName });
      return `Renamed snapshot ${oldName} to ${newName} under ${where}`;
    }),
};

/** Runs `change` on the directory named by the first of `count` arguments, and prints its result. */
function inDirectory(
  call: FsInvocation,
  count: number,
  change: (namenode: NameNodeCalls, src: string, qualified: string) => Promise<string>,
): Promise<void> {
  if (call.args.length !== count) throw illegalArgument('Incorrect number of arguments.');
  return call.walk(call.args.slice(0, 1), async (item) => {
    if (!item.isDirectory) throw isNotDirectory(item.text);
    call.sys.print(await change(namenodeOf(item, call.name), item.path, item.qualified));
  });
}
