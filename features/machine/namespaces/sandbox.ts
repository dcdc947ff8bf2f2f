/**
 * Builds the Bubblewrap arguments that sandbox a host in a real run. The host gets its own namespaces, a scratch root
 * and read-only access to this machine's programs, but not this machine's home folder, environment or network.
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

/** A path inside the sandbox -> the path on this machine. */
export type Mounts = Readonly<Record<string, string>>;

/**
 * The uid of "root" on a host, which has root's capabilities for files and ports. It is not 0, because sshd
 * would then try to switch users, and an unprivileged user namespace has only one user.
 */
export const ROOT_ID = 1000;

/** The only place below /quorate that a host can write to. A power-off empties it. */
export const RUN_DIRECTORY = '/quorate/run';

const TOP_DIRECTORIES = ['/bin', '/sbin', '/lib', '/lib64'];
const PROGRAMS = ['/usr/bin', '/usr/sbin', '/usr/lib64', '/usr/libexec', '/usr/share'];
/** The entries of /usr/lib that are not mounted, because a host's image has its own files there. */
const FROM_IMAGE = ['/usr/lib/jvm', '/usr/lib/os-release'];
/** The entries of /etc that programs and JDKs need. */
const IN_ETC = /^(alternatives|ld\.so\.cache|crypto-policies|protocols|services|java(-.*)?)$/;
const CERTIFICATES = ['/etc/ssl/certs/java', '/etc/pki/java'];
const DEVICES = ['null', 'zero', 'full', 'random', 'urandom'];
/** These folders are made mount points, so that a scenario cannot replace them with symlinks before a reboot. */
const MOUNT_PARENTS = ['/usr', '/usr/lib', '/etc', '/etc/ssl', '/etc/ssl/certs', '/etc/pki'];

/** Creates the folder that becomes `/` in the sandbox. */
export function makeRoot(root: string): void {
  for (const path of [...MOUNT_PARENTS, '/tmp']) mkdirSync(join(root, path), { recursive: true });
  writeFileSync(join(root, 'etc/passwd'), `root:x:${ROOT_ID}:${ROOT_ID}:root:/root:/bin/bash\n`);
  for (const path of TOP_DIRECTORIES.filter(isLink))
    symlinkSync(readlinkSync(path), join(root, path));
}

/** Whether the path is mounted read-only from this machine, in which case a host image cannot put a file there. */
export function isReadOnly(path: string): boolean {
  return [...TOP_DIRECTORIES, ...PROGRAMS].some((directory) =>
    `${path}/`.startsWith(`${directory}/`),
  );
}

export function sandboxArguments(
  root: string,
  name: string,
  readable: Mounts,
  writable: Mounts = {},
): string[] {
  const pathsIn = (directory: string) =>
    readdirSync(directory).map((entry) => join(directory, entry));
  const exposed = [
    ...TOP_DIRECTORIES.filter((path) => !isLink(path)),
    ...PROGRAMS,
    ...pathsIn('/usr/lib').filter((path) => !FROM_IMAGE.includes(path)),
    ...pathsIn('/etc').filter((path) => IN_ETC.test(path.slice('/etc/'.length))),
    ...CERTIFICATES,
  ].filter((path) => existsSync(path));
  const bindArguments = (option: string, paths: Mounts) =>
    Object.entries(paths).flatMap(([inside, outside]) => [option, outside, inside]);

  return [
    ...['--unshare-user', '--unshare-pid', '--unshare-net', '--unshare-ipc', '--unshare-uts'],
    ...['--unshare-cgroup-try', '--die-with-parent', '--new-session', '--hostname', name],
    ...['--uid', `${ROOT_ID}`, '--gid', `${ROOT_ID}`, '--cap-drop', 'ALL'],
    ...['--cap-add', 'CAP_DAC_OVERRIDE', '--cap-add', 'CAP_NET_BIND_SERVICE'],
    ...['/', ...MOUNT_PARENTS].flatMap((path) => ['--bind', join(root, path), path]),
    ...exposed.flatMap((path) => ['--ro-bind', path, path]),
    ...['--proc', '/proc', '--remount-ro', '/proc', '--tmpfs', '/dev', '--dir', '/dev/shm'],
    ...DEVICES.flatMap((device) => ['--dev-bind', `/dev/${device}`, `/dev/${device}`]),
    ...['--symlink', '/proc/self/fd', '/dev/fd'],
    ...['stdin', 'stdout', 'stderr'].flatMap((entry, fd) => [
      '--symlink',
      `fd/${fd}`,
      `/dev/${entry}`,
    ]),
    ...[
      '--tmpfs',
      '/quorate',
      ...bindArguments('--ro-bind', readable),
      ...bindArguments('--bind', writable),
    ],
    ...['--tmpfs', RUN_DIRECTORY, '--remount-ro', '/quorate', '--chdir', '/'],
  ];
}

function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
}
