/** Finds the command that a word names, as bash does before it starts anything. */

import type { System } from '../../../core/plugin/index.ts';
import { resolvePath } from '../lib/paths.ts';
import { isForged } from './examiner.ts';

export type Lookup =
  | { readonly found: 'file'; readonly path: string }
  | { readonly found: 'nothing' | 'directory' | 'not executable' };

/** @param search the value of `PATH` */
export function lookUpCommand(sys: System, word: string, search: string | undefined): Lookup {
  if (word.includes('/')) return inspect(sys, word);
  let denied = false;
  for (const directory of word === '' ? [] : (search ?? '').split(':')) {
    const path = `${directory || '.'}/${word}`;
    const result = inspect(sys, path);
    if (result.found === 'file' && !isForged(sys, word, resolvePath(sys.cwd, path))) return result;
    denied ||= result.found === 'not executable';
  }
  return { found: denied ? 'not executable' : 'nothing' };
}

function inspect({ disk, cwd }: System, path: string): Lookup {
  const absolute = resolvePath(cwd, path);
  if (!disk.exists(absolute)) return { found: 'nothing' };
  const stat = disk.stat(absolute);
  if (stat.kind === 'directory') return { found: 'directory' };
  return stat.executable ? { found: 'file', path } : { found: 'not executable' };
}
