/** `PathData`: a path as typed, with its file status. Child paths extend the typed text. */

import type { System } from '../../../../core/plugin/index.ts';
import { expandBraces, globPattern, hasWildcard, unquoted } from '../../../hadoop-common/api.ts';
import type { FileStatus } from '../../protocols/client-protocol.ts';
import type { FileSystem } from './file-system.ts';
import type { FileSystems } from './file-systems.ts';
import { childOf, isAbsolute, nameOf, type Path, parentOf, parsePath } from './path.ts';
import { isNotDirectory, notFound } from './path-exception.ts';

/** `representsDirectory`: matches `x/`, `.` and `x/..`. */
const LIKE_A_DIRECTORY = /(^|\/)\.{0,2}$/;

export class PathData {
  constructor(
    readonly fs: FileSystem,
    /** Absolute, without scheme and authority. */
    readonly path: string,
    /** The path as messages and listings show it. */
    readonly text: string,
    public status: FileStatus | undefined,
  ) {}

  static async of(systems: Pick<FileSystems, 'of'>, text: string): Promise<PathData> {
    const parsed = parseOperand(text);
    const fs = systems.of(parsed);
    const path = absolute(fs, parsed);
    return new PathData(fs, path, text, await fs.status(path));
  }

  static local({ local }: FileSystems, text: string): Promise<PathData> {
    return PathData.of({ of: () => local }, text);
  }

  /** Expands a pattern. A path without wildcards is returned even if it does not exist. */
  static async glob(systems: Pick<FileSystems, 'of'>, pattern: string): Promise<PathData[]> {
    const parsed = parseOperand(pattern);
    const fs = systems.of(parsed);

    const items: PathData[] = [];
    let isPattern = false;
    for (const brace of expandBraces(parsed.path)) {
      const components = absolute(fs, { ...parsed, path: brace })
        .split('/')
        .filter(Boolean);
      isPattern ||= components.some(hasWildcard);
      for (const [path, status] of await matches(fs, components)) {
        items.push(new PathData(fs, path, shown(fs, parsed, path), status));
      }
    }

    if (items.length === 0 && !isPattern) {
      const path = absolutePath(fs, unquoted(pattern));
      return [new PathData(fs, path, unquoted(pattern), undefined)];
    }
    return items.sort((a, b) => (a.path < b.path ? -1 : a.path > b.path ? 1 : 0));
  }

  get exists(): boolean {
    return this.status !== undefined;
  }

  reportDeletion(sys: System): void {
    if (this.fs.namenode) sys.reportDeletion('hdfs', this.path);
  }

  get isDirectory(): boolean {
    return this.status?.isDirectory === true;
  }

  get qualified(): string {
    return this.fs.qualify(this.path);
  }

  /** Whether the parent directory exists. For a path such as `x/` or `.`, checks the path itself. */
  async parentExists(): Promise<boolean> {
    if (LIKE_A_DIRECTORY.test(this.text)) return this.exists;
    const parent = parentOf(this.path);
    return parent === undefined || (await this.fs.status(parent)) !== undefined;
  }

  async refresh(): Promise<void> {
    this.status = await this.fs.status(this.path);
  }

  /** @throws PathIsNotDirectoryException, PathNotFoundException */
  async children(): Promise<PathData[]> {
    if (!this.status) throw notFound(this.text);
    if (!this.isDirectory) throw isNotDirectory(this.text);
    const entries = await this.fs.list(this.path);
    return entries.map((status) => this.childOf(status.name, status));
  }

  async child(name: string): Promise<PathData> {
    return this.childOf(name, await this.fs.status(childOf(this.path, name)));
  }

  async suffixed(suffix: string): Promise<PathData> {
    const path = this.path + suffix;
    return new PathData(this.fs, path, this.text + suffix, await this.fs.status(path));
  }

  get name(): string {
    return nameOf(this.path);
  }

  private childOf(name: string, status: FileStatus | undefined): PathData {
    const text = this.text === '.' ? name : childOf(this.text, name);
    return new PathData(this.fs, childOf(this.path, name), text, status);
  }
}

/** Resolves a path without asking the file system for its status. */
export function absolutePath(fs: FileSystem, text: string): string {
  return absolute(fs, parseOperand(text));
}

/** A URI without a path, such as `hdfs://ns`, names the working directory and not the root. */
function parseOperand(text: string): Path {
  const parsed = parsePath(text);
  return text === `${parsed.scheme}://${parsed.authority}` ? { ...parsed, path: '' } : parsed;
}

function absolute(fs: FileSystem, path: Path): string {
  if (isAbsolute(path)) return path.path;
  return path.path === '' ? fs.workingDirectory : childOf(fs.workingDirectory, path.path);
}

/** `Globber`: matches one component after another. */
async function matches(
  fs: FileSystem,
  components: readonly string[],
): Promise<[string, FileStatus][]> {
  let found = ['/'];
  for (const component of components) {
    const next: string[] = [];
    for (const path of found) {
      if (!hasWildcard(component)) {
        next.push(childOf(path, unquoted(component)));
        continue;
      }
      const pattern = globPattern(component);
      const directory = await fs.status(path);
      if (!directory?.isDirectory) continue;
      for (const { name } of await fs.list(path)) {
        if (pattern.test(name)) next.push(childOf(path, name));
      }
    }
    found = next;
  }

  const existing: [string, FileStatus][] = [];
  for (const path of found) {
    const status = await fs.status(path);
    if (status) existing.push([path, status]);
  }
  return existing;
}

/** Formats a match like the typed pattern: with scheme, absolute or relative. */
function shown(fs: FileSystem, pattern: Path, path: string): string {
  if (pattern.scheme !== undefined) return `${pattern.scheme}://${pattern.authority ?? ''}${path}`;
  return isAbsolute(pattern) ? path : relativize(fs.workingDirectory, path);
}

function relativize(from: string, path: string): string {
  if (path === from) return '.';
  if (path.startsWith(childOf(from, ''))) return path.slice(childOf(from, '').length);
  const here = from.split('/').filter(Boolean);
  const there = path.split('/').filter(Boolean);
  let same = 0;
  while (same < here.length && here[same] === there[same]) same++;
  return [...here.slice(same).map(() => '..'), ...there.slice(same)].join('/');
}
