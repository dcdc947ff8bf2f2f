/** The symbolic links that a source's scripts and Dockerfiles may create. */

import { posix } from 'node:path';
import { isWithin } from './near-volume.ts';

export interface SymbolicLink {
  readonly path: string;
  /** Undefined if it depends on a variable or a directory that the command does not show. */
  readonly target: string | undefined;
}

const LINK_COMMAND = /\bln((?: +-\S+)+) +(\S+) +(\/[^\s;&|]+)/g;
const SYMBOLIC = / -\w*s| --symbolic/;
const RELATIVE = / -\w*r| --relative/;

/** `ln -s /a/b /c` creates `/c/b` if `/c` is a directory, and otherwise `/c`. Both are listed. */
export function findLinks(script: string): SymbolicLink[] {
  const commands = [...script.replace(/["']/g, '').matchAll(LINK_COMMAND)];
  return commands.flatMap(([, options = '', written = '', destination = '']) => {
    if (!SYMBOLIC.test(options)) return [];

    const isRelativeToCwd = RELATIVE.test(options) && !written.startsWith('/');
    const isKnown = !/[$~`*]/.test(written) && !isRelativeToCwd;
    return [destination, posix.join(destination, posix.basename(written))].map((path) => ({
      path,
      target: isKnown ? posix.resolve(posix.dirname(path), written) : undefined,
    }));
  });
}

/** Leaves a path that is outside the link as it is. */
export function followLink(path: string, link: SymbolicLink): string | undefined {
  if (!isWithin(path, link.path)) return path;
  return link.target && posix.join(link.target, posix.relative(link.path, path));
}
