/** Offers to save unsaved steps before the shell exits. */

import { pluralize } from '../../report/units.ts';
import type { ColonContext, ShellAction } from './colon-command.ts';
import { parseColonCommand } from './colon-commands.ts';
import type { ShellInput } from './shell-io.ts';

interface Session {
  readLine(prompt: string): Promise<ShellInput>;
  context(): ColonContext;
  answer(action: ShellAction): void;
  reportError(error: unknown): void;
}

/** Returns whether to exit. Ctrl-C cancels; Ctrl-D or an empty line exits without saving. */
export async function confirmExit(steps: number, session: Session): Promise<boolean> {
  if (steps <= 0) return true;
  const are = steps === 1 ? 'is' : 'are';
  const question = `${pluralize(steps, 'step')} ${are} not saved. File to save to, or Enter to leave: `;
  for (;;) {
    const typed = await session.readLine(question);
    if ('key' in typed) return typed.key === '^D';
    const path = typed.line.trim();
    if (path === '') return true;
    try {
      session.answer(parseColonCommand(`:save ${path}`, session.context()));
      return true;
    } catch (error) {
      session.reportError(error);
    }
  }
}
