/**
 * Unix file permissions. Root may do everything. Search permission (`x`) on directories is not
 * checked, so that all users can use installations below /root.
 */

import { SystemError } from '../system.ts';
import type { DiskDevice } from './device.ts';
import { parentOf } from './tree.ts';

export const ROOT = 'root';
export const DEFAULT_UMASK = 0o022;
const READ = 4;
const WRITE = 2;
const SEARCH = 1;
const STICKY = 0o1000;

/** Returns `/root/a` for `/root/a/b`, and undefined for a path that is not below /root. */
export function entryInRootHome(path: string): string | undefined {
  return /^\/root\/[^/]+/.exec(path)?.[0];
}

export class DiskAccess {
  constructor(
    private readonly disk: DiskDevice,
    private readonly user: string,
  ) {}

  /** @throws SystemError EACCES */
  checkRead(path: string): void {
    this.checkMode(path, READ);
  }

  mayWrite(path: string): boolean {
    return this.allows(path, WRITE);
  }

  /** Checks that the user may write or create a file. @throws SystemError EACCES */
  checkWrite(path: string): void {
    if (this.user === ROOT) return;
    if (this.disk.exists(path)) this.checkMode(path, WRITE);
    else this.checkEntry(path);
  }

  /** Checks that the user may add, remove or rename this directory entry. @throws SystemError EACCES */
  checkEntry(path: string): void {
    if (this.user === ROOT) return;
    let parent = parentOf(path);
    while (!this.disk.exists(parent)) parent = parentOf(parent);
    this.checkMode(parent, WRITE, path);
    if (!this.disk.exists(path) || (this.disk.stat(parent).mode & STICKY) === 0) return;
    const owners = [this.disk.stat(path).owner, this.disk.stat(parent).owner];
    if (!owners.includes(this.user)) throw new SystemError('EPERM', path);
  }

  /** Checks that the user may change the mode or the owner. @throws SystemError EPERM */
  checkOwner(path: string): void {
    const { owner } = this.disk.stat(path);
    if (this.user !== ROOT && owner !== this.user) throw new SystemError('EPERM', path);
  }

  /** Runs `create`. The file and directories that it creates get the user as their owner, and modes that follow `umask`. */
  createAsUser(path: string, umask: number, create: () => void): void {
    if (this.user === ROOT && umask === DEFAULT_UMASK) return create();

    const added: string[] = [];
    for (let created = path; !this.disk.exists(created); created = parentOf(created))
      added.push(created);
    create();

    for (const created of added) {
      this.disk.chown(created, this.user, this.user);
      if (umask === DEFAULT_UMASK) continue;
      const { kind, executable } = this.disk.stat(created);
      this.disk.chmod(created, (kind === 'directory' || executable ? 0o777 : 0o666) & ~umask);
    }
  }

  /** A directory above `path` that a real kernel would not let the user search. Installations in /root are exempt. */
  closedAncestorOf(path: string): string | undefined {
    if (this.user === ROOT) return undefined;

    const isInstalled = this.disk.installations.has(entryInRootHome(path) ?? '');
    for (let end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
      const directory = path.slice(0, end);
      if (directory === '/root' && isInstalled) continue;
      if (!this.allows(directory, SEARCH) && !this.disk.fileAt(directory)) return directory;
    }
    return undefined;
  }

  private checkMode(path: string, right: number, subject = path): void {
    if (!this.allows(path, right)) throw new SystemError('EACCES', subject);
  }

  private allows(path: string, right: number): boolean {
    if (this.user === ROOT || !this.disk.exists(path)) return true;
    const { owner, group, mode } = this.disk.stat(path);
    // Most modes make no distinction, which saves reading /etc/group.
    const rightOfAll = right * 0o111;
    if ((mode & rightOfAll) === rightOfAll) return true;

    const shift = owner === this.user ? 6 : this.isMemberOf(group) ? 3 : 0;
    return ((mode >> shift) & right) !== 0;
  }

  private isMemberOf(group: string): boolean {
    if (group === this.user) return true;
    const lines = (this.disk.textOf('/etc/group') ?? '').split('\n');
    const members = lines.find((line) => line.startsWith(`${group}:`))?.split(':')[3] ?? '';
    return members.split(',').includes(this.user);
  }
}
