/** File access for commands: relative paths, `-` for standard input, `/dev/null`. */

import {
  type FileStat,
  type InputStream,
  type System,
  SystemError,
} from '../../../core/plugin/index.ts';
import { joinBytes, OutputError, substitutionInput } from '../../../core/plugin/internal.ts';
import { NotModelled, strerror } from './errors.ts';
import { noteFilteredAttributes } from './jmx-readers.ts';
import { resolvePath } from './paths.ts';

/** @returns undefined if the path cannot be reached */
export function statOf(sys: System, path: string): FileStat | undefined {
  if (path === '') return undefined;

  const absolute = resolvePath(sys.cwd, path);
  if (absolute === '/dev/null') {
    const access = { owner: 'root', group: 'root', mode: 0o666 };
    return { kind: 'file', size: 0, modifiedMs: 0, executable: false, ...access };
  }
  try {
    const stat = sys.disk.stat(absolute);
    return path.endsWith('/') && stat.kind === 'file' ? undefined : stat;
  } catch (error) {
    if (error instanceof SystemError) return undefined;
    throw error;
  }
}

/** The result of `lstat`: like `FileStat`, but a symbolic link is not followed. */
export interface LinkStat extends Omit<FileStat, 'kind'> {
  readonly kind: FileStat['kind'] | 'link';
  /** The target of a symbolic link. */
  readonly target?: string;
}

/** @param path absolute. @throws SystemError */
export function entryAt({ disk }: System, path: string): LinkStat {
  const link = disk.readLink(path);
  if (!link) return disk.stat(path);
  const access = { executable: true, owner: 'root', group: 'root', mode: 0o777 };
  return { kind: 'link', size: link.target.length, ...link, ...access };
}

const MAX_LINKS = 40;

/** The path without symbolic links. @param path absolute. @returns undefined for a loop */
export function realPath({ disk }: System, path: string): string | undefined {
  let real = '';
  let remaining = path.split('/').filter(Boolean);
  for (let links = 0; remaining.length > 0;) {
    const name = remaining.shift();
    const link = disk.readLink(`${real}/${name}`);
    if (!link) real += `/${name}`;
    else {
      if (++links > MAX_LINKS) return undefined;
      const target = resolvePath(real || '/', link.target);
      remaining = [...target.split('/').filter(Boolean), ...remaining];
      real = '';
    }
  }

  return real || '/';
}

export function isDirectory(sys: System, path: string): boolean {
  return statOf(sys, path)?.kind === 'directory';
}

/** Reads a path, or standard input for `-`. @throws SystemError */
export async function readBytes(sys: System, path: string): Promise<Uint8Array> {
  const isInput = path === '-' || path === '/dev/stdin';
  const input = substitutionInput(sys, isInput ? '-' : path) ?? (isInput && sys.stdin);
  const bytes = input ? await input.readAll() : readFile(sys, resolvePath(sys.cwd, path));
  noteFilteredAttributes(sys, bytes);
  return bytes;
}

function readFile(sys: System, absolute: string): Uint8Array {
  if (absolute === '/dev/null') return new Uint8Array(0);
  return sys.disk.read(absolute);
}

/** Reads until `count` whole lines are wanted, or the input ends. The result may have more. */
export async function readUntilLines(
  input: InputStream,
  count: number,
  isWanted: (line: string) => boolean = () => true,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  const decoder = new TextDecoder();
  let unfinished = '';
  for (let missing = count; missing > 0;) {
    const part = await input.readSome();
    if (part.length === 0) break;

    parts.push(part);
    const lines = (unfinished + decoder.decode(part, { stream: true })).split('\n');
    unfinished = lines.pop()!;
    missing -= lines.filter(isWanted).length;
  }
  return joinBytes(parts);
}

/** {@link readBytes}, for a command that prints nothing before the end of its input. @throws NotModelled after `tail -f` */
export async function readToEnd(sys: System, path: string): Promise<Uint8Array> {
  if (path !== '-') return readBytes(sys, path);

  const bytes = await sys.stdin.readReady();
  if (sys.stdin.endless) throw new NotModelled('input that never ends');
  return bytes;
}

/** {@link readBytes} as text. @throws SystemError */
export async function readText(sys: System, path: string): Promise<string> {
  return new TextDecoder().decode(await readBytes(sys, path));
}

/** @param path absolute. @returns an empty text if the file is missing */
export function readTextIfExists({ disk }: System, path: string): string {
  return disk.exists(path) ? disk.readText(path) : '';
}

/** The file operands of a filter, which reads standard input if there are none. */
export function orStdin(paths: readonly string[]): readonly string[] {
  return paths.length > 0 ? paths : ['-'];
}

/**
 * Runs `action` on each path. After a system error, it prints `FAILURE: REASON` and continues.
 * @returns the exit code: 1 if any path failed
 */
export async function forEachPath(
  sys: System,
  paths: readonly string[],
  failure: (path: string) => string,
  action: (path: string) => void | Promise<void>,
): Promise<number> {
  let code = 0;
  for (const path of paths) {
    try {
      if (path === '') throw new SystemError('ENOENT', path);
      await action(path);
    } catch (error) {
      if (error instanceof OutputError) throw error;
      code = sys.fail(1, `${failure(path)}: ${strerror(error)}`);
    }
  }

  return code;
}

/** Splits a text into lines without their newlines. The last line need not have one. */
export function linesOf(text: string): string[] {
  if (text === '') return [];
  return (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
}
