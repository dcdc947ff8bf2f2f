/**
 * The user's files as a process sees them: the folder with the script's package.json is at
 * /opt/NAME. Real paths stay hidden, so that a run does not depend on where the project is.
 */

import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { withoutTraps } from '../../../core/plugin/guest.ts';

export class Project {
  /** The project's directory on the simulated host. */
  readonly home: string;
  /** The script's path on the real machine, with symlinks resolved. */
  readonly script: string;
  private readonly root: string;
  /** Directory on the simulated host -> real directory. Packages outside the project are added when loaded. */
  private readonly mounts = new Map<string, string>();
  /** Real file -> path on the host. */
  private readonly paths = new Map<string, string>();
  private readonly shown = new Set<string>();

  constructor(name: string, script: string) {
    this.home = `/opt/${name}`;
    this.script = withoutTraps(() => (existsSync(script) ? realpathSync(script) : script));
    this.root = packageOf(this.script) ?? dirname(this.script);
    this.mounts.set(this.home, this.root);
  }

  /** Maps the path of a real file to its path on the simulated host. */
  show(file: string): string {
    const known = this.paths.get(file);
    if (known !== undefined) return known;
    const [folder, real] =
      [...this.mounts].find(([, realPath]) => isIn(file, realPath)) ?? this.mount(file);
    const path = folder + file.slice(real.length).replaceAll(sep, '/');
    this.paths.set(file, path);
    this.shown.add(path);
    return path;
  }

  /** Returns a placeholder for the real path of a file that exists only on the simulated host. */
  standIn(path: string): string {
    this.paths.set(`host:${path}`, path);
    return `host:${path}`;
  }

  hasShown(path: string): boolean {
    return this.shown.has(path);
  }

  /** Maps a path on the simulated host to the real path. Undefined outside the project and its packages. */
  realOf(path: string): string | undefined {
    const mount = [...this.mounts].find(
      ([mountPoint]) => path === mountPoint || path.startsWith(`${mountPoint}/`),
    );
    return mount && join(mount[1], path.slice(mount[0].length));
  }

  private mount(file: string): [string, string] {
    const found = packageOf(file);
    // Mounting a folder above the project would expose other files, so only this file is mounted.
    const real = found === undefined || isIn(this.root, found) ? file : found;
    const way = withoutTraps(() => relative(this.root, real)).replaceAll(sep, '/');
    // Gives a package the same simulated path wherever it is installed.
    let folder = posix.resolve(this.home, way.replace(/^.*?\/(?=node_modules\/)/, '/'));
    while (this.mounts.has(folder)) folder += '~';
    this.mounts.set(folder, real);
    return [folder, real];
  }
}

function isIn(path: string, folder: string): boolean {
  return path.startsWith(folder) && (path.length === folder.length || path[folder.length] === sep);
}

/** The nearest folder with a package.json. */
export function packageOf(path: string): string | undefined {
  const folder = dirname(path);
  if (folder === path) return undefined;
  return withoutTraps(() => existsSync(join(folder, 'package.json'))) ? folder : packageOf(folder);
}
