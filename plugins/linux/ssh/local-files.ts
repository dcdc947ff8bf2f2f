/** The local disk behind the interface of a remote host's files, so that rsync treats both sides alike. */

import { type FileStat, type System, SystemError } from '../../../core/plugin/index.ts';
import { type Attributes, setAttributes } from '../lib/attributes.ts';
import { failureOf } from '../lib/errors.ts';
import { statOf } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';
import type { RemoteFiles } from './files.ts';

/** The files of one side of a transfer, local or remote. */
export type Files = Pick<RemoteFiles, keyof RemoteFiles>;

/** Why a change has failed, or undefined after a success. */
type FailureReason = string | undefined;

export class LocalFiles implements Files {
  constructor(private readonly sys: System) {}

  async stat(path: string): Promise<FileStat | undefined> {
    return statOf(this.sys, path);
  }

  async list(path: string): Promise<readonly string[]> {
    return (await tryRead(() => this.sys.disk.list(this.resolve(path)))) ?? [];
  }

  read(path: string): Promise<Uint8Array | undefined> {
    return tryRead(() => this.sys.disk.read(this.resolve(path)));
  }

  readLink(path: string): Promise<string | undefined> {
    return tryRead(() => this.sys.disk.readLink(this.resolve(path))?.target);
  }

  async mkdir(path: string): Promise<FailureReason> {
    return failureOf(() => this.sys.disk.mkdir(this.resolve(path)));
  }

  async remove(path: string): Promise<FailureReason> {
    return failureOf(() => this.sys.disk.remove(this.resolve(path), { recursive: true }));
  }

  async symlink(target: string, path: string): Promise<FailureReason> {
    return failureOf(() => this.sys.disk.symlink(target, this.resolve(path)));
  }

  async setAttributes(path: string, attributes: Attributes): Promise<FailureReason> {
    return failureOf(() => setAttributes(this.sys, this.sys.user, this.resolve(path), attributes));
  }

  async write(
    path: string,
    content: Uint8Array,
    { mode }: Pick<FileStat, 'mode'>,
  ): Promise<FailureReason> {
    return failureOf(() => {
      this.sys.disk.write(this.resolve(path), content);
      this.sys.disk.chmod(this.resolve(path), mode);
    });
  }

  private resolve(path: string): string {
    return resolvePath(this.sys.cwd, path);
  }
}

async function tryRead<T>(read: () => T): Promise<T | undefined> {
  try {
    return read();
  } catch (error) {
    if (error instanceof SystemError) return undefined;
    throw error;
  }
}
