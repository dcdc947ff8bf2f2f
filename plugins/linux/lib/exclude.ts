/** `--exclude PATTERN` of rsync and tar. */

import { compilePattern, patternChars } from './glob.ts';
import type { Options } from './options.ts';

/**
 * Returns a test for excluded paths. A pattern matches the last components of a path, or with a
 * leading `/` the whole path. With a trailing `/`, it matches only a path that ends with `/`.
 */
export function createExcludeFilter(options: Options, letter: string): (path: string) => boolean {
  const tests = options.all(letter).map((text) => {
    const regex = compilePattern(patternChars(text.replace(/^\/|\/$/g, ''), false));
    return (path: string) => {
      if (text.endsWith('/') && !path.endsWith('/')) return false;
      const parts = path.split('/').filter(Boolean);
      const ends = parts.map((_, at) => parts.slice(at).join('/'));
      return ends.slice(0, text.startsWith('/') ? 1 : undefined).some((end) => regex.test(end));
    };
  });
  return (path) => tests.some((test) => test(path));
}
