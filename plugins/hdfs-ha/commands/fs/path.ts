/** `org.apache.hadoop.fs.Path`: parses a path into scheme, authority and normalized path. */

import { illegalArgument } from '../../../../core/stdlib/java/index.ts';
import type { JavaException } from '../../../hadoop-common/api.ts';

export interface Path {
  readonly scheme: string | undefined;
  readonly authority: string | undefined;
  /** Without a trailing slash; relative if it has no leading slash. */
  readonly path: string;
}

/** @throws IllegalArgumentException */
export function parsePath(text: string): Path {
  if (text === '') throw illegalArgument('Can not create a Path from an empty string');
  const [, scheme, authority, rest = ''] = /^(?:([^:/]*):)?(?:\/\/(?=.)([^/]*))?(.*)$/s.exec(text)!;
  const hasScheme = scheme !== undefined;
  if (hasScheme && !rest.startsWith('/') && !(rest === '' && authority)) {
    throw relativeInAbsolute(text);
  }
  for (const part of rest.split('/')) if (part.includes(':')) throw relativeInAbsolute(part);
  const path = normalise(hasScheme && rest === '' ? '/' : rest);
  return { scheme, authority: authority || undefined, path };
}

export function isAbsolute({ path }: Path): boolean {
  return path.startsWith('/');
}

export function parentOf(path: string): string | undefined {
  if (path === '/') return undefined;
  const at = path.lastIndexOf('/');
  return at === 0 ? '/' : path.slice(0, at);
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function childOf(path: string, name: string): string {
  return path.endsWith('/') ? `${path}${name}` : `${path}/${name}`;
}

function relativeInAbsolute(text: string): JavaException {
  return illegalArgument(`java.net.URISyntaxException: Relative path in absolute URI: ${text}`);
}

/** `URI.normalize`: resolves `.`, `..` and `//`. */
export function normalise(path: string): string {
  const absolute = path.startsWith('/');
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    const last = parts.at(-1);
    if (part === '..' && last !== undefined && last !== '..') parts.pop();
    else parts.push(part);
  }
  return absolute ? `/${parts.join('/')}` : parts.join('/');
}
