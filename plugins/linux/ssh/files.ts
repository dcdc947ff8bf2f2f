/** Copies trees over an {@link SshChannel}, with the error messages of OpenSSH 9's scp. */

import type { FileStat, System } from '../../../core/plugin/index.ts';
import { launchContextOf } from '../../../core/plugin/internal.ts';
import { type Attributes, setAttributes } from '../lib/attributes.ts';
import { checkSizeLimit, failureOf, strerror } from '../lib/errors.ts';
import { isDirectory, statOf } from '../lib/files.ts';
import { baseName, directoryName, joinPath, resolvePath } from '../lib/paths.ts';
import { type SshChannel, SshFailure } from './client.ts';
import { decodeJson, type FileReply, type FileRequest } from './frames.ts';

/** The files of the other host. Operations run one after another. */
export class RemoteFiles {
  constructor(private readonly channel: SshChannel) {}

  async stat(path: string): Promise<FileStat | undefined> {
    return (await this.ask({ op: 'stat', path })).stat;
  }

  async list(path: string): Promise<readonly string[]> {
    return (await this.ask({ op: 'list', path })).names ?? [];
  }

  async read(path: string): Promise<Uint8Array | undefined> {
    const reply = await this.ask({ op: 'read', path });
    return reply.error === undefined ? (await this.channel.receive()).payload : undefined;
  }

  /** @returns the error message, or undefined */
  async mkdir(path: string): Promise<string | undefined> {
    return (await this.ask({ op: 'mkdir', path })).error;
  }

  async remove(path: string): Promise<string | undefined> {
    return (await this.ask({ op: 'remove', path })).error;
  }

  /** The target of a symbolic link; undefined for any other file. */
  async readLink(path: string): Promise<string | undefined> {
    return (await this.ask({ op: 'readlink', path })).target;
  }

  async symlink(target: string, path: string): Promise<string | undefined> {
    return (await this.ask({ op: 'symlink', path, target })).error;
  }

  async setAttributes(path: string, attributes: Attributes): Promise<string | undefined> {
    return (await this.ask({ op: 'setstat', path, attributes })).error;
  }

  async write(path: string, content: Uint8Array, stat: FileStat): Promise<string | undefined> {
    const { executable, mode } = stat;
    const isPrivate = (mode & 0o004) === 0;
    const opened = await this.ask({ op: 'write', path, executable, ...(isPrivate && { mode }) });
    if (opened.error !== undefined) return opened.error;
    this.channel.send('d', content);
    return decodeJson<FileReply>(await this.channel.receive()).error;
  }

  private async ask(request: FileRequest): Promise<FileReply> {
    this.channel.send('f', JSON.stringify(request));
    return decodeJson<FileReply>(await this.channel.receive());
  }
}

/** What `scp -p` keeps. */
function preserved(source: FileStat | undefined): Attributes {
  return { mode: source?.mode, modifiedMs: source?.modifiedMs };
}

/** One run of scp between this host and another. */
export class Transfer {
  constructor(
    private readonly sys: System,
    private readonly remote: RemoteFiles,
    private readonly isRecursive: boolean,
    private readonly preserves = false,
  ) {}

  /** Copies to the other host. @returns whether everything succeeded */
  async upload(source: string, target: string): Promise<boolean> {
    const stat = statOf(this.sys, source);
    if (!stat) throw new SshFailure(`scp: stat local "${source}": No such file or directory`);

    const isInto = (await this.remote.stat(target))?.kind === 'directory';
    const path = isInto ? joinPath(target, baseName(source)) : target;

    if (stat.kind === 'directory' && this.isRecursive) {
      const above = await this.remote.stat(directoryName(path));
      if (above?.kind !== 'directory') {
        this.fail(`realpath ${path}: No such file`);
        this.fail(`upload "${path}": path canonicalization failed`);
      } else if (await this.uploadTree(source, path)) return true;
      return this.fail(`failed to upload directory ${source} to ${target}`);
    }

    if (stat.kind === 'directory') this.fail(`local "${source}" is not a regular file`);
    else if (await this.uploadFile(source, path)) return true;
    return this.fail(`failed to upload file ${source} to ${target}`);
  }

  private async uploadTree(source: string, target: string, depth = 0): Promise<boolean> {
    checkSizeLimit('scpDepth', depth);
    const failed = await this.remote.mkdir(target);
    if (failed !== undefined) return this.fail(`remote mkdir "${target}": ${failed}`);

    let isGood = true;
    for (const name of this.sys.disk.list(resolvePath(this.sys.cwd, source))) {
      const from = joinPath(source, name);
      const to = joinPath(target, name);
      const done = isDirectory(this.sys, from)
        ? this.uploadTree(from, to, depth + 1)
        : this.uploadFile(from, to);
      isGood = (await done) && isGood;
    }

    return (await this.uploadAttributes(source, target)) && isGood;
  }

  private async uploadAttributes(source: string, target: string): Promise<boolean> {
    if (!this.preserves) return true;
    const failed = await this.remote.setAttributes(target, preserved(statOf(this.sys, source)));
    return failed === undefined || this.fail(`remote setstat "${target}": ${failed}`);
  }

  private async uploadFile(source: string, target: string): Promise<boolean> {
    const path = resolvePath(this.sys.cwd, source);
    const reason = failureOf(() => this.sys.disk.read(path, 0, 0));
    if (reason !== undefined) return this.fail(`open local "${source}": ${reason}`);
    const content = this.sys.disk.read(path);
    const failed = await this.remote.write(target, content, this.sys.disk.stat(path));
    if (failed === undefined) return this.uploadAttributes(source, target);
    // SFTP has few error codes, so every error not listed here is reported as "Failure".
    const known = ['No such file or directory', 'Permission denied'];
    return this.fail(`dest open "${target}": ${known.includes(failed) ? failed : 'Failure'}`);
  }

  /** Copies from the other host. @returns whether everything succeeded */
  async download(source: string, target: string): Promise<boolean> {
    const stat = await this.remote.stat(source);
    if (!stat) return this.fail(`${source}: No such file or directory`);
    const path = isDirectory(this.sys, target) ? joinPath(target, baseName(source)) : target;
    if (stat.kind === 'file') return this.downloadFile(source, path, stat);
    if (this.isRecursive) return this.downloadTree(source, path);
    return this.fail(`download "${source}": not a regular file`);
  }

  private async downloadTree(source: string, target: string, depth = 0): Promise<boolean> {
    checkSizeLimit('scpDepth', depth);
    const { disk, cwd } = this.sys;
    const path = resolvePath(cwd, target);
    const failed = disk.exists(path) ? undefined : failureOf(() => disk.mkdir(path));
    if (failed !== undefined) return this.fail(`mkdir ${target}: ${failed}`);

    let isGood = true;
    for (const name of await this.remote.list(source)) {
      const from = joinPath(source, name);
      const to = joinPath(target, name);
      const stat = await this.remote.stat(from);
      if (!stat) continue;
      const isFile = stat.kind === 'file';
      const done = isFile
        ? this.downloadFile(from, to, stat)
        : this.downloadTree(from, to, depth + 1);
      isGood = (await done) && isGood;
    }

    if (this.preserves) {
      setAttributes(this.sys, this.sys.user, path, preserved(await this.remote.stat(source)));
    }
    return isGood;
  }

  private async downloadFile(source: string, target: string, stat: FileStat): Promise<boolean> {
    const content = await this.remote.read(source);
    if (content === undefined) return false;

    const { executable } = stat;
    try {
      const path = resolvePath(this.sys.cwd, target);
      const isNew = !this.sys.disk.exists(path);
      this.sys.disk.write(path, content, { executable });
      if (this.preserves) setAttributes(this.sys, this.sys.user, path, preserved(stat));
      else if (isNew)
        this.sys.disk.chmod(path, stat.mode & 0o777 & ~launchContextOf(this.sys).umask);
      return true;
    } catch (error) {
      return this.fail(`open local "${target}": ${strerror(error)}`);
    }
  }

  private fail(message: string): false {
    this.sys.stderr.write(`scp: ${message}\n`);
    return false;
  }
}
