/** `-createSnapshot`, `-deleteSnapshot` and `-renameSnapshot` of a directory. */

import { illegalArgument } from '../../../../../core/java/index.ts';
import { FsCommand } from '../command.ts';
import type { Parsed } from '../command-format.ts';
import { type NameNode, namenodeOf } from '../namenode.ts';
import type { PathData } from '../path-data.ts';
import { isNotDirectory } from '../path-exception.ts';

abstract class SnapshotCommand extends FsCommand {
  protected override readonly arity = { min: 0 };
  protected names: readonly string[] = [];

  protected override prepare({ args: given }: Parsed, args: string[]): void {
    this.checkCount(given.length);
    this.names = args.splice(1);
  }

  protected abstract checkCount(given: number): void;

  protected async processPath(item: PathData): Promise<void> {
    const { fs, path } = item;
    if (!item.isDirectory) throw isNotDirectory(item.text);
    const [done, isAtPath] = await this.change(namenodeOf(item, this.name), path);
    this.sys.print(isAtPath ? `${done} under ${fs.qualify(path)}` : done);
  }

  /** Says what was done, and whether the path of the directory belongs to it. */
  protected abstract change(
    namenode: NameNode,
    src: string,
  ): Promise<readonly [done: string, isAtPath: boolean]>;
}

export class CreateSnapshot extends SnapshotCommand {
  protected override checkCount(given: number): void {
    if (given === 0) throw illegalArgument('<snapshotDir> is missing.');
    if (given > 2) throw illegalArgument(`args number not 1 or 2:${given}`);
  }

  protected override async change(namenode: NameNode, src: string) {
    const [name = ''] = this.names;
    return [`Created snapshot ${await namenode.createSnapshot({ src, name })}`, false] as const;
  }
}

export class DeleteSnapshot extends SnapshotCommand {
  protected override checkCount(given: number): void {
    if (given !== 2) throw illegalArgument('Incorrect number of arguments.');
  }

  protected override async change(namenode: NameNode, src: string) {
    const [name = ''] = this.names;
    await namenode.deleteSnapshot({ src, name });
    return [`Deleted snapshot ${name}`, true] as const;
  }
}

export class RenameSnapshot extends SnapshotCommand {
  protected override checkCount(given: number): void {
    if (given !== 3) throw illegalArgument('Incorrect number of arguments.');
  }

  protected override async change(namenode: NameNode, src: string) {
    const [oldName = '', newName = ''] = this.names;
    await namenode.renameSnapshot({ src, oldName, newName });
    return [`Renamed snapshot ${oldName} to ${newName}`, true] as const;
  }
}
