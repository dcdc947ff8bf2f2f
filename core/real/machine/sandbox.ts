/**
 * The walls of a real host, as arguments of bubblewrap. It gets namespaces of its own, a scratch folder
 * as its root, this machine's programs to read, and nothing else: no home, no environment, no network.
 */

import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { INSIDE } from '../agent/protocol.ts';

/** A path inside the sandbox -> the path on this machine. */
export type Mounts = Readonly<Record<string, string>>;

/**
 * A user namespace that a plain user makes has one user. If that is root, sshd tries to become another
 * and fails. So "root" has this id, and root's rights over files and ports.
 */
export const ROOT_ID = 1000;

const TOP = ['/bin', '/sbin', '/lib', '/lib64'];
const PROGRAMS = ['/usr/bin', '/usr/sbin', '/usr/lib64', '/usr/libexec', '/usr/share'];
/** What programs and JDKs of distributions keep in /etc. */
const IN_ETC = /^(alternatives|ld\.so\.cache|crypto-policies|protocols|services|java(-.*)?)$/;
const CERTIFICATES = ['/etc/ssl/certs/java', '/etc/pki/java'];
const DEVICES = ['null', 'zero', 'full', 'random', 'urandom'];
/** Being mount points, they cannot be swapped for links before the next boot mounts below them. */
const ABOVE_MOUNTS = ['/usr', '/usr/lib', '/etc', '/etc/ssl', '/etc/ssl/certs', '/etc/pki'];

/** Makes the folder that becomes `/`. */
export function makeRoot(root: string): void {
  for (const path of [...ABOVE_MOUNTS, '/tmp']) mkdirSync(join(root, path), { recursive: true });
  writeFileSync(join(root, 'etc/passwd'), `root:x:${ROOT_ID}:${ROOT_ID}:root:/root:/bin/bash\n`);
  for (const path of TOP.filter(isLink)) symlinkSync(readlinkSync(path), join(root, path));
}

/** Whether a path on a host belongs to this machine, so that no image can put a file there. */
export function isReadOnly(path: string): boolean {
  return [...TOP, ...PROGRAMS].some((folder) => path.startsWith(`${folder}/`));
}

export function sandbox(
  root: string,
  name: string,
  readable: Mounts,
  writable: Mounts = {},
): string[] {
  const within = (folder: string) => readdirSync(folder).map((one) => join(folder, one));
  const shown = [
    ...TOP.filter((path) => !isLink(path)),
    ...PROGRAMS,
    // Clusters have their own idea of what is in /usr/lib/jvm.
    ...within('/usr/lib').filter((path) => path !== '/usr/lib/jvm'),
    ...within('/etc').filter((path) => IN_ETC.test(path.slice('/etc/'.length))),
    ...CERTIFICATES,
  ].filter((path) => existsSync(path));
  const mounts = (how: string, all: Mounts) =>
    Object.entries(all).flatMap(([inside, outside]) => [how, outside, inside]);
  return [
    ...['--unshare-user', '--unshare-pid', '--unshare-net', '--unshare-ipc', '--unshare-uts'],
    ...['--unshare-cgroup-try', '--die-with-parent', '--new-session', '--hostname', name],
    ...['--uid', `${ROOT_ID}`, '--gid', `${ROOT_ID}`, '--cap-drop', 'ALL'],
    ...['--cap-add', 'CAP_DAC_OVERRIDE', '--cap-add', 'CAP_NET_BIND_SERVICE'],
    ...['/', ...ABOVE_MOUNTS].flatMap((path) => ['--bind', join(root, path), path]),
    ...shown.flatMap((path) => ['--ro-bind', path, path]),
    ...['--proc', '/proc', '--remount-ro', '/proc', '--tmpfs', '/dev', '--dir', '/dev/shm'],
    ...DEVICES.flatMap((device) => ['--dev-bind', `/dev/${device}`, `/dev/${device}`]),
    ...['--symlink', '/proc/self/fd', '/dev/fd'],
    ...['stdin', 'stdout', 'stderr'].flatMap((one, fd) => ['--symlink', `fd/${fd}`, `/dev/${one}`]),
    ...['--tmpfs', '/quorate', ...mounts('--ro-bind', readable), ...mounts('--bind', writable)],
    ...['--tmpfs', INSIDE.run, '--remount-ro', '/quorate', '--chdir', '/'],
  ];
}

function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
}
