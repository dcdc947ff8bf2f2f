/** Completes files and folders. Hidden ones are listed only if the word starts with a dot. */

import { statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { listDirectory } from '../../../features/config/find.ts';
import type { CompletionCandidate } from './names.ts';

/** `pattern` filters file names. Folders are always included. */
export function completeFiles(word: string, pattern: RegExp): CompletionCandidate[] {
  const cut = word.lastIndexOf('/') + 1;
  const [directory, prefix] = [word.slice(0, cut), word.slice(cut)];
  const candidates: CompletionCandidate[] = [];
  for (const name of listDirectory(directory.replace(/^~(?=\/)/, homedir()) || '.').sort()) {
    if (!name.startsWith(prefix) || name === 'node_modules') continue;
    if (name.startsWith('.') && !prefix.startsWith('.')) continue;
    if (isDirectory(join(directory || '.', name)))
      candidates.push({ value: `${directory}${name}/`, about: '' });
    else if (pattern.test(name)) candidates.push({ value: directory + name, about: '' });
  }
  return candidates;
}

function isDirectory(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}
