/**
 * Finds the files that real processes have written outside the isolated disk, where a power failure loses nothing.
 *
 * A file is the host's own if it is in a scratch directory, or if a process had it open for writing. In a working
 * directory, or at a path that the program names, anybody may have written it. There it counts only if it is read back.
 */

import {
  existsSync,
  fstatSync,
  readFileSync,
  realpathSync,
  rmSync,
  type Stats,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { threadId } from 'node:worker_threads';
import { unique } from '../../../core/base/util/lists.ts';
import { KEPT_RUN_MARKER } from '../../../core/scenario/kept-run-marker.ts';
import { entriesOf, statusOf } from '../../machine/images/root-paths.ts';
import type { Launch, UsedPaths } from '../../machine/keeper/protocol.ts';
import type { MemberLaunch } from '../members/started-commands.ts';
import { isHarmlessFile } from './layer-files.ts';

const LOG_NAME = /\.(log|out|err)$/;
const ABSOLUTE_PATH = /(?<=^|[\s=:,'"<>])(?:\/[\w.@+-]+)+/g;
/** These are large, and no service keeps its data there. */
const UNSEARCHED = ['.git', 'node_modules'];
/** Editors and build tools keep writing and reading these while a test runs. */
const TOOL_DIRECTORY = /^\.(.*cache|gradle|idea|next|quorate.*|venv|vscode)$/;
const KERNEL_PATH = /^\/(proc|sys|dev(?!\/shm))(\/|$)/;

export interface OutsideFile {
  readonly path: string;
  /** When it was found. */
  readonly status: Stats;
  /** Whether it may be a diagnostic log, or the file of a program that is not part of the run. */
  readonly isHarmlessIfUnread: boolean;
}

/**
 * @param launches those of one host
 * @param maxFiles roughly how many files to look at in each kind of place
 */
export function findOutsideFiles(
  launches: readonly Launch[],
  used: readonly UsedPaths[],
  sinceEpochMs: number,
  maxFiles: number,
): OutsideFile[] {
  const onMachine = launches.filter(({ container }) => !container);
  const openFiles = used.flatMap(({ files }) => files);
  const sharedPlaces = unique([
    ...onMachine.flatMap((launch) => [launch.cwd, ...pathsNamedBy(launch)]),
    ...used.flatMap(({ workingDirectories }) => workingDirectories),
  ]);

  const own = new Set([
    ...search(
      launches.map(({ directory }) => directory),
      maxFiles,
    ).files,
    ...openFiles.map(({ path }) => path),
  ]);
  const isLikeLog = (path: string) =>
    hasLogName(path) || openFiles.some((file) => file.path === path && file.isWriteOnly);

  return unique([...own, ...search(sharedPlaces, maxFiles).files]).flatMap((path) => {
    const status = statusOf(path);
    // Unlike the time of modification, `ctime` also shows a rename.
    if (!status?.isFile() || status.ctimeMs < sinceEpochMs) return [];
    if (isHarmlessFile(path) || launches.some((launch) => isWrittenAtStart(path, launch)))
      return [];

    return { path, status, isHarmlessIfUnread: !own.has(path) || isLikeLog(path) };
  });
}

/**
 * The files that have changed in the members' working directories. All hosts share these directories, and they outlive
 * the run.
 */
export function findSharedFiles(
  launches: readonly Launch[],
  sinceEpochMs: number,
  maxFiles: number,
): OutsideFile[] {
  const directories = unique(launches.flatMap(({ container, cwd }) => (container ? [] : cwd)));

  return search(directories, maxFiles, isToolEntry).files.flatMap((path) => {
    const status = statusOf(path);
    if (!status?.isFile() || status.ctimeMs < sinceEpochMs) return [];
    if (isHarmlessFile(path) || isOwnOutput(status)) return [];
    return { path, status, isHarmlessIfUnread: true };
  });
}

/** A working directory, and those below it in which a service may keep files. */
export function projectDirectories(root: string, maxFiles: number): ReadonlySet<string> {
  const directories = new Set(search([root], maxFiles, isUnwatched).directories);
  // Iterating a Set also visits what is added meanwhile.
  for (const directory of directories) {
    const room = maxFiles - directories.size;
    if (room <= 0) break;

    for (const linked of search(linkTargetsIn(directory), room, isUnwatched).directories)
      directories.add(linked);
  }
  return directories;
}

/** The directory of a linked file stands for that file. */
function linkTargetsIn(directory: string): string[] {
  return entriesOf(directory)
    .filter((entry) => entry.isSymbolicLink() && !isUnwatched(entry.name))
    .map(({ name }) => join(directory, name))
    .filter((link) => existsSync(link))
    .map((link) => realpathSync(link))
    .map((target) => (statusOf(target)?.isDirectory() ? target : dirname(target)));
}

export function hasLogName(path: string): boolean {
  return LOG_NAME.test(path);
}

/** A service may use `.cache` too. A tool's write there only repeats a run, but would make a restart UNKNOWN. */
export function isUnwatched(name: string): boolean {
  return name !== '.cache' && isToolEntry(name);
}

function isToolEntry(name: string): boolean {
  return TOOL_DIRECTORY.test(name) || UNSEARCHED.includes(name);
}

/** Quorate's own output may be redirected to a file, and somebody may follow it. */
export function isOwnOutput({ dev, ino }: Stats): boolean {
  const outputs = [1, 2].map((descriptor) => fstatSync(descriptor));
  return outputs.some((output) => output.dev === dev && output.ino === ino);
}

/**
 * A name does not tell a write-ahead log from a diagnostic one. But a file that nobody has read has changed no check.
 * Call at the end of the run. A file that is gone by then may have been read, and an empty one that is no log may be a
 * marker.
 */
export function mayHoldData(file: OutsideFile, sinceEpochMs: number): boolean {
  const { path, status, isHarmlessIfUnread } = file;
  const current = statusOf(path);
  const isSameFile = current?.ino === status.ino && current.birthtimeMs === status.birthtimeMs;
  if (!isHarmlessIfUnread || !isSameFile) return true;
  if (current.size === 0 && !hasLogName(path)) return true;

  const wasRead = current.atimeMs > Math.max(current.birthtimeMs, sinceEpochMs);
  return wasRead || !recordsReads(dirname(path));
}

/**
 * All hosts share the working directory. An empty file there is not this host's data if only the commands of other hosts
 * name it, as in `touch begun`.
 */
export function isMarkerOfOtherHost(
  { path, status, isHarmlessIfUnread }: OutsideFile,
  host: string,
  launches: readonly MemberLaunch[],
): boolean {
  if (status.size > 0 || !isHarmlessIfUnread) return false;

  const naming = launches.filter(({ launch: { command, args, cwd } }) =>
    [...command.split(/[\s<>;'"]+/), ...args].some((word) => resolve(cwd, word) === path),
  );
  return naming.length > 0 && naming.every((launch) => launch.host !== host);
}

/** Leaves out inherited variables such as HOME, which say nothing about the program. */
function pathsNamedBy({ command, args, env, files }: Launch): string[] {
  const variables = Object.entries(env).flatMap(([name, value = '']) =>
    value === process.env[name] ? [] : value,
  );
  const texts = [command, ...args, ...variables, ...Object.values(files)];
  return texts.flatMap((text) => text.match(ABSOLUTE_PATH) ?? []);
}

/** Searches breadth first, so that a limit cuts off the depths of a large tree, and not a small one beside it. */
function search(
  places: readonly string[],
  maxFiles: number,
  isSkipped: (directoryName: string) => boolean = () => false,
): { files: string[]; directories: ReadonlySet<string> } {
  const paths = places.map((place) => resolve(place)).filter((path) => !KERNEL_PATH.test(path));
  const directories = new Set(paths.filter((path) => statusOf(`${path}/`)?.isDirectory()));
  const files = paths.filter((path) => !directories.has(path));

  // Iterating a Set also visits what is added meanwhile.
  for (const directory of directories) {
    if (files.length + directories.size > maxFiles) break;

    const entries = entriesOf(directory);
    // Quorate writes the logs of this very run there.
    if (entries.some(({ name }) => name === KEPT_RUN_MARKER)) continue;

    for (const entry of entries) {
      const path = join(directory, entry.name);
      const isSearched = !UNSEARCHED.includes(entry.name) && !isSkipped(entry.name);
      if (entry.isFile()) files.push(path);
      else if (entry.isDirectory() && isSearched && !isCommon(directory)) directories.add(path);
    }
  }
  return { files, directories };
}

/** Whether the whole machine uses the directory, so that its subdirectories belong to other programs. */
function isCommon(directory: string): boolean {
  return ['/', tmpdir(), homedir()].includes(directory);
}

/** Whether the file is one of the program's `files`, and the next start finds it as Quorate writes it. */
function isWrittenAtStart(path: string, { directory, files, keepsExistingFiles }: Launch): boolean {
  return Object.entries(files).some(
    ([name, content]) =>
      join(directory, name) === path &&
      (!keepsExistingFiles || readFileSync(path, 'utf8') === content),
  );
}

/** False on a file system that is mounted with `noatime`. */
function recordsReads(directory: string): boolean {
  const path = join(directory, `.quorate-read-test-${process.pid}-${threadId}.lock`);
  try {
    writeFileSync(path, 'test');
    utimesSync(path, 0, 0);
    readFileSync(path);
    return statusOf(path)!.atimeMs > 0;
  } catch {
    return false;
  } finally {
    rmSync(path, { force: true });
  }
}
