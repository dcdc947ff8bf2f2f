/** `GlobPattern`: wildcards of the HDFS shell, for one path component, and of the patterns of principals. */

import { illegalArgument } from '../../core/stdlib/java/index.ts';

const WILDCARD = /[*?[{]/;
const ESCAPED = /\\(.)/g;
/** Matches an escaped character, a character class (possibly unclosed), or any other character. */
const TOKEN = /\\.?|\[(?:\\.|[^\]\\])*\]?|./gs;
const WILDCARDS: Readonly<Record<string, string>> = { '*': '.*', '?': '.', '{': '(?:' };
const IN_BRACES: Readonly<Record<string, string>> = { ',': '|', '}': ')' };

export function hasWildcard(component: string): boolean {
  return WILDCARD.test(component.replace(ESCAPED, ''));
}

/** Removes backslash escapes from a component without wildcards. */
export function unquoted(component: string): string {
  return component.replace(ESCAPED, '$1');
}

/** @throws IllegalArgumentException */
export function globPattern(glob: string): RegExp {
  const unclosed = (what: string) =>
    illegalArgument(`Unclosed ${what} near index ${glob.length - 1}\n${glob}`);
  let depth = 0;
  const source = glob.replace(TOKEN, (token) => {
    if (token.startsWith('[') && !token.endsWith(']')) throw unclosed('character class');
    if (token.length > 1) return token.replace(/^\[!/, '[^');
    const meaning = WILDCARDS[token] ?? (depth > 0 ? IN_BRACES[token] : undefined);
    depth += Number(meaning === '(?:') - Number(meaning === ')');
    return meaning ?? token.replace(/\W/, '\\$&');
  });
  if (depth > 0) throw unclosed('group');
  return new RegExp(`^${source}$`, 's');
}

/** Expands alternatives that contain a slash into separate patterns. */
export function expandBraces(glob: string): string[] {
  const match = /\{([^{}]*\/[^{}]*)\}/.exec(glob);
  if (!match) return [glob];
  const [whole, inside] = match as unknown as [string, string];
  const before = glob.slice(0, match.index);
  const after = glob.slice(match.index + whole.length);
  return inside.split(',').flatMap((part) => expandBraces(`${before}${part}${after}`));
}
