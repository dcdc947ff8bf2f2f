/**
 * Starts processes inside an image, with the tools of util-linux and without privileges.
 *
 * The processes of a host that use one image share an overlay: the image, with a writable layer on top. It is mounted
 * once for each boot, in namespaces that the keeper holds open. Each process enters them, mounts its volumes in a
 * private copy, and changes its root and its user. Every step is an `exec`, so signals reach the service itself.
 *
 * Volumes are mounted for each process, since a scenario may remove one between two starts of a member.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { singleQuoted as quote } from '../../../core/plugin/values/shell-words.ts';
import { waitForExitError } from '../tools/exit-error.ts';
import { MARKER } from './marker.ts';
import type { Container, Launch, Mount } from './protocol.ts';

export const NEW_NAMESPACES = ['--user', '--map-root-user', '--mount'];
/** Where a layer's directory has the files that its processes have written. */
export const WRITTEN_FILES = 'upper';

/**
 * Mounts `lower` at `root` in the working directory. Relative paths keep commas and colons out of the options. Without
 * `volatile`, unmounting would sync the machine's whole file system. That option leaves a mark in `work`.
 */
export const MOUNT_OVERLAY = `
rm -rf work
mkdir -p ${WRITTEN_FILES} work root
mount -t overlay -o userxattr,volatile,lowerdir=lower,upperdir=${WRITTEN_FILES},workdir=work overlay root`;

/**
 * `attach SOURCE TARGET` creates the mount point if it is missing. `direct PATH` fails if the path leads through a
 * symbolic link. The image's links have been resolved, but a volume may have one, which would lead to the user's files.
 */
const ATTACH = `
direct() {
  [ "$(realpath -m "$1")" = "$1" ] && return
  echo "cannot mount a volume behind a symbolic link: $1" >&2
  return 1
}
attach() {
  direct "$PWD/$2"
  if [ -e "$2" ]; then :
  elif [ -d "$1" ]; then mkdir -p "$2"
  else mkdir -p "\${2%/*}"; : >"$2"
  fi
  mount --rbind "$1" "$2"
}`;

/**
 * `seed SEED VOLUME` fills a volume, and makes it durable, since an engine would have done so long before a power cut.
 * The volume appears only when it is complete.
 */
const SEED = `
seed() (
  draft=$2.seeding
  direct "\${2%/*}"
  rm -rf "$draft"
  mkdir -p "\${2%/*}"
  if [ -n "$1" ]; then umask 0; cp -RH --preserve=timestamps,links "$1" "$draft"; else mkdir "$draft"; fi
  find "$draft" \\( -type f -o -type d \\) -exec sync {} +
  rm -rf "$2"
  mv "$draft" "$2"
)`;

/** The status with which a shell says that it cannot run a command. */
const CANNOT_RUN = 126;

export class Containers {
  /** By the directory of the layer: the options with which `nsenter` enters its namespaces. */
  private readonly overlays = new Map<string, Promise<string[]>>();

  /** Returns a launch for this machine. Rejects if the overlay cannot be mounted. */
  async wrap(launch: Launch): Promise<Launch> {
    const { container, args, env } = launch;
    if (!container) return launch;

    const { layer, toolPath, unshare, uid, gid, workdir } = container;
    const namespaces = await this.overlays.getOrInsertComputed(layer, () =>
      mountOverlay(container),
    );
    prepareMemory(container);
    const enter = ['nsenter', ...namespaces, '--preserve-credentials', 'unshare', '--mount'];

    // The variables are arguments, since a shell would drop a name such as `discovery.type`.
    const variables = Object.entries(env).map((pair) => pair.join('='));
    const identity = [`--map-user=${uid}`, `--map-group=${gid}`];
    const changeRoot = [unshare, ...identity, `--root=${layer}/root`, `--wd=${workdir}`, '--'];

    return {
      ...launch,
      command: 'exec',
      args: [
        ...enter,
        'sh',
        '-ec',
        startScript(launch, container),
        'container',
        ...variables,
        ...changeRoot,
        ...args,
      ],
      env: { PATH: toolPath },
    };
  }
}

async function mountOverlay(container: Container): Promise<string[]> {
  const { layer, imageRoot, systemMounts, hostnameFile, toolPath } = container;
  mkdirSync(layer, { recursive: true, mode: 0o700 });
  rmSync(join(layer, 'lower'), { force: true });
  symlinkSync(imageRoot, join(layer, 'lower'));
  writeFileSync(join(layer, 'hostname'), `${hostname()}\n`);

  const mounts = [...systemMounts, { source: 'hostname', target: hostnameFile }];
  const script = [MOUNT_OVERLAY, ATTACH, ...mounts.flatMap(mountLines), 'echo ready', 'cat'];
  const holder = spawn('unshare', [...NEW_NAMESPACES, 'sh', '-ec', script.join('\n')], {
    cwd: layer,
    env: { PATH: toolPath },
  });
  const ready = once(holder.stdout, 'data').then(() => undefined);
  const why = await Promise.race([ready, waitForExitError(holder)]);
  if (why !== undefined) throw new Error(why);

  // The descriptors keep the namespaces until the keeper ends.
  const hold = (name: string) =>
    `/proc/${process.pid}/fd/${openSync(`/proc/${holder.pid}/ns/${name}`, 'r')}`;
  const options = [`--user=${hold('user')}`, `--mount=${hold('mnt')}`];
  holder.stdin.end();
  return options;
}

/** A member is wrapped together with its poll, before either starts. */
function prepareMemory({ mounts, isMember }: Container): void {
  for (const { source } of mounts.filter(({ isInMemory }) => isInMemory)) {
    if (isMember) rmSync(source, { recursive: true, force: true });
    mkdirSync(source, { recursive: true });
  }
}

/** The script's arguments are the variables, and then the command. */
function startScript({ dataDirectory }: Launch, { layer, mounts, workdir }: Container): string {
  return [
    `trap 'exit ${CANNOT_RUN}' EXIT`,
    `cd ${quote(layer)}`,
    ATTACH,
    ...seedLines(mounts, dataDirectory),
    ...mounts.flatMap(mountLines),
    `[ -d ${quote(`root${workdir}`)} ] || mkdir -p ${quote(`root${workdir}`)}`,
    `exec env -i "${MARKER}=$${MARKER}" "$@"`,
  ].join('\n');
}

/**
 * Seeds the missing volumes. It first notes which are missing, since seeding a volume may create one inside it. A member
 * and its first poll start together, so the processes of a host take turns.
 */
function seedLines(mounts: readonly Mount[], dataDirectory: string): string[] {
  const volumes = mounts.filter(({ seed }) => seed !== undefined);
  if (volumes.length === 0) return [];

  const seedLine = ({ seed, source }: Mount, at: number) => {
    const parents = directoriesAbove(source, dataDirectory).map(quote).join(' ');
    return `if [ -n "$missing${at}" ]; then seed ${quote(seed!)} ${quote(source)}; sync ${parents}; fi`;
  };
  return [
    SEED,
    `exec 9>${quote(`../${hostname()}.seeding`)}`,
    'flock 9',
    ...volumes.map(({ source }, at) => `[ -e ${quote(source)} ] || missing${at}=yes`),
    ...volumes.map(seedLine),
    ...volumes.map(({ source }) => `direct ${quote(source)}`),
    'exec 9>&-',
  ];
}

function directoriesAbove(path: string, top: string): string[] {
  return path === top ? [] : [dirname(path), ...directoriesAbove(dirname(path), top)];
}

function mountLines({ source, target, isReadOnly }: Mount): string[] {
  const mountPoint = quote(`root${target}`);
  const attach = `attach ${quote(source)} ${mountPoint}`;
  // Unlike `--bind -o ro`, a remount keeps flags such as `nosuid`, which a namespace may not drop.
  return isReadOnly ? [attach, `mount -o remount,bind,ro ${mountPoint}`] : [attach];
}
