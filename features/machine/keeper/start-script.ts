/** The script that prepares the files of a container's process, changes its root and its user, and becomes that process. */

import { dirname } from 'node:path';
import { singleQuoted as quote } from '../../../core/plugin/values/shell-words.ts';
import type { Container, Identity, Launch, Mount, Seed, Store } from './protocol.ts';

/** The status with which a shell says that it cannot run a command. */
const CANNOT_RUN = 126;
/** The last tool needs these. A user other than root loses them at once. */
const NEEDED_CAPABILITIES = ['sys_chroot', 'setuid'];

/**
 * `attach SOURCE TARGET` creates the mount point if it is missing. `direct PATH` fails if the path leads through a
 * symbolic link. The image's links have been resolved, but a volume may have one, which would lead to the user's files.
 */
export const ATTACH = `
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
 * `create STORE COMMAND…` runs the command to make `$draft`, so that the store appears only when it is complete.
 * `persist` makes it durable, since an engine would have done so long before a power cut.
 */
const CREATE = `
persist() { find "$1" \\( -type f -o -type d \\) -exec sync {} +; }
create() (
  draft=$1.seeding
  direct "\${1%/*}"
  rm -rf "$draft"
  mkdir -p "\${1%/*}"
  eval "$2"
  persist "$draft"
  rm -rf "$1"
  mv "$draft" "$1"
)`;

/** Runs the commands in a child, and exits with its status. The shell's own message about a killed child is dropped. */
export function inChildProcess(commands: string): string {
  return `exec 8>&2 2>/dev/null\n(exec 2>&8 8>&-; ${commands})\nexit`;
}

export function startScript(launch: Launch, container: Container): string {
  const { layer, procPath, mounts, workdir, isRootReadOnly, umask, hasInit, isMain } = container;
  const [proc, directory] = [quote(`root${procPath}`), quote(`root${workdir}`)];
  const start = `exec ${startCommand(launch, container).map(quote).join(' ')}`;

  return [
    `trap 'exit ${CANNOT_RUN}' EXIT`,
    `cd -P ${quote(layer)}`,
    'umask 022',
    ATTACH,
    ...storeLines(container),
    `[ -d ${proc} ] || mkdir -p ${proc}`,
    `mount -t proc proc ${proc}`,
    ...lendingLines(container),
    ...mounts.flatMap(mountLines),
    ...onFirstStart('written', inlineFileLines(container)),
    `[ -d ${directory} ] || mkdir -p ${directory}`,
    ...(isRootReadOnly ? ['mount -o remount,bind,ro root'] : []),
    `umask ${umask.toString(8)}`,
    'trap - EXIT',
    // The shell then stays as PID 1, and reaps orphans.
    hasInit && isMain ? inChildProcess(start) : start,
  ].join('\n');
}

/** The variables are arguments, since a shell would drop a name such as `discovery.type`. */
function startCommand({ args, env }: Launch, container: Container): string[] {
  const { layer, workdir, identity, limits, unshare } = container;
  const { uid, gid, amongOthers } = identity;
  const user = amongOthers ? [`--setuid=${uid}`] : [`--map-user=${uid}`, `--map-group=${gid}`];

  return [
    ...(limits.length > 0 ? ['prlimit', ...limits.map(limitOption)] : []),
    ...restrictingCommand(identity),
    ...['env', '-i', '--', ...Object.entries(env).map((pair) => pair.join('='))],
    ...[unshare, ...user, `--root=${layer}/root`, `--wd=${workdir}`, '--', ...args],
  ];
}

/** An argument of `prlimit`. */
export function limitOption({ name, soft, hard }: Container['limits'][number]): string {
  return `--${name}=${soft}:${hard}`;
}

/** Sets all but the user, since only root can change the root directory. */
function restrictingCommand({ gid, amongOthers }: Identity): string[] {
  if (!amongOthers) return [];

  const { groups, capabilities, forbidsNewPrivileges } = amongOthers;
  const kept = [...capabilities, ...NEEDED_CAPABILITIES].map((name) => `+${name}`);
  return [
    ...['setpriv', `--regid=${gid}`, `--groups=${groups.join(',')}`],
    `--bounding-set=-all,${kept.join(',')}`,
    ...(forbidsNewPrivileges ? ['--no-new-privs'] : []),
  ];
}

/** It first notes which stores are missing, since seeding one may create another inside it. */
function storeLines({ stores, lockFile, identity }: Container): string[] {
  if (stores.length === 0) return [];

  const createLine = (store: Store, at: number) => {
    const { path, base, seed } = store;
    const make =
      seed && !isFilledInPlace(store) ? copyCommand(seed, '"$draft"', identity) : 'mkdir "$draft"';
    const parents = directoriesAbove(path, base).map(quote).join(' ');
    return `if [ -n "$missing${at}" ]; then create ${quote(path)} ${quote(make)}; sync ${parents}; fi`;
  };
  const fillLine = ({ path, seed }: Store) => {
    const store = quote(path);
    const mode = `chmod --reference=${quote(`root${seed!.path}`)} ${store}`;
    return `if [ -z "$(ls -A ${store})" ]; then (${copyCommand(seed!, store, identity)}); ${mode}; persist ${store}; fi`;
  };

  return [
    CREATE,
    `exec 9>${quote(lockFile)}`,
    'flock 9',
    ...stores.map(({ path }, at) => `[ -e ${quote(path)} ] || missing${at}=yes`),
    ...stores.map(createLine),
    ...stores.map(({ path }) => `direct ${quote(path)}`),
    ...onFirstStart('filled', stores.filter(isFilledInPlace).map(fillLine)),
    'exec 9>&-',
  ];
}

function isFilledInPlace({ seed, hasOtherMounts }: Store): boolean {
  return hasOtherMounts && seed?.kind === 'image';
}

/** `--preserve=mode` would set an extended attribute, which an isolated disk does not have. @param target a shell word */
function copyCommand(seed: Seed, target: string, { amongOthers }: Identity): string {
  const source = quote(seed.kind === 'image' ? `root${seed.path}` : seed.path);
  const ownership = seed.kind === 'image' && amongOthers ? ',ownership' : '';
  const copy = `umask 0; cp -RHT --preserve=timestamps,links${ownership} ${source} ${target}`;
  return seed.kind === 'machine' && seed.owner
    ? `${copy}; chown -hR ${seed.owner} ${target}`
    : copy;
}

function directoriesAbove(path: string, top: string): string[] {
  return path === top ? [] : [dirname(path), ...directoriesAbove(dirname(path), top)];
}

/** An entrypoint may turn to any user, so all may use these directories. Only Quorate's user can reach them from outside. */
function lendingLines({ mounts, identity }: Container): string[] {
  const lent = identity.amongOthers ? mounts.filter(({ isLent }) => isLent) : [];
  return lent.map(({ source }) => `chmod a+rwx ${quote(source)}`);
}

function inlineFileLines({ inlineFiles, identity }: Container): string[] {
  return inlineFiles.flatMap(({ target, content, uid, gid, mode }) => {
    const file = quote(`root${target}`);
    return [
      `direct "$PWD"/${file}`,
      `mkdir -p ${quote(dirname(`root${target}`))}`,
      `printf %s ${quote(content)} >${file}`,
      ...(identity.amongOthers ? [`chown ${uid}:${gid} ${file}`] : []),
      `chmod ${mode.toString(8)} ${file}`,
    ];
  });
}

/** For what Docker does when it creates a container. @param mark the file in the layer that says that it is done */
function onFirstStart(mark: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`if [ ! -e ${mark} ]; then`, ...lines, `: >${mark}`, 'fi'];
}

export function mountLines({ source, target, isReadOnly, isPartOfStore }: Mount): string[] {
  const [from, mountPoint] = [quote(source), quote(`root${target}`)];
  return [
    ...(isPartOfStore ? [`direct ${from}`, `[ -e ${from} ] || mkdir -p ${from}`] : []),
    `attach ${from} ${mountPoint}`,
    // Unlike `--bind -o ro`, a remount keeps flags such as `nosuid`, which a namespace may not drop.
    ...(isReadOnly ? [`mount -o remount,bind,ro ${mountPoint}`] : []),
  ];
}
