/** The symbolic links that a source's scripts and Dockerfiles create. */

import { posix } from 'node:path';
import { isWithin } from './near-volume.ts';

export interface SymbolicLink {
  readonly path: string;
  /** Absolute, unless it begins with a variable. */
  readonly target: string;
}

const LINK_COMMAND = /\bln +-\w*s\w* +["']?([^\s"']+)["']? +(\/[^\s;&|]+)/g;

export function findLinks(script: string): SymbolicLink[] {
  return Array.from(script.matchAll(LINK_COMMAND), ([, target = '', path = '']) => ({
    path,
    target: target.startsWith('$') ? target : posix.resolve(posix.dirname(path), target),
  }));
}

/** Follows each link at most once, so a cycle ends. */
export function followLinks(path: string, links: readonly SymbolicLink[]): string {
  const link = links.find((candidate) => isWithin(path, candidate.path));
  if (!link) return path;

  const others = links.filter((other) => other !== link);
  return followLinks(posix.join(link.target, posix.relative(link.path, path)), others);
}
