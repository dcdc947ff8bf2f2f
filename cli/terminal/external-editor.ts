/** Opens a text in the editor that the user has chosen in `$VISUAL` or `$EDITOR`. */

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { createTempDirectory } from '../../core/workers/temp-directory.ts';

const IS_WINDOWS = process.platform === 'win32';

/** Returns the new text, or undefined if it is unchanged or the editor fails. @throws QuorateError shell/no-editor */
export function editText(name: string, text: string, fallbackEditor: string): string | undefined {
  using directory = createTempDirectory('edit');
  const file = join(directory.path, name.replace(/[^\p{L}\p{N}._-]/gu, '_'));
  writeFileSync(file, text);

  const editor =
    process.env.VISUAL || process.env.EDITOR || (IS_WINDOWS ? 'notepad' : fallbackEditor);
  const [program = fallbackEditor, ...args] = editor.split(/\s+/);
  // On Windows, editors such as `code` are batch files, which only a shell can start.
  const { error, status } = IS_WINDOWS
    ? spawnSync(`${editor} "${file}"`, { stdio: 'inherit', shell: true })
    : spawnSync(program, [...args, file], { stdio: 'inherit' });
  if (error) throw new QuorateError('shell/no-editor', { editor, why: error.message });

  const changed = readFileSync(file, 'utf8');
  return status !== 0 || changed === text ? undefined : changed;
}
