/** Handles the end of a failed interactive run, whose last step can still be undone. */

import type { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { nearest } from '../../../core/plugin/values/names.ts';
import type { Style } from '../../../report/text/style.ts';
import { commandUnavailableError } from './colon-command.ts';
import { parseColonCommand } from './colon-commands.ts';
import type { LiveSession } from './live-session.ts';

const COMMANDS = [':undo', ':save', ':quit'];

export async function promptAfterFailure(
  live: LiveSession,
  style: Style,
): Promise<'undo' | 'leave'> {
  const help =
    'The run has ended. :undo reverts the last step, :save saves all steps, :quit exits.';
  live.io.print(style.dim(help));

  for (;;) {
    const typed = await live.readLine('(ended) ');
    if ('key' in typed) {
      if (typed.key === '^D') return 'leave';
      continue;
    }

    const line = typed.line.trim();
    if (line === ':undo') {
      live.undoLastStep();
      return 'undo';
    }
    if (line === ':quit' || line === 'exit') return 'leave';
    if (line === '') continue;

    try {
      const action = parseColonCommand(line, live.context());
      if (action.kind !== 'save') throw unavailableError(line);
      live.answer(action);
    } catch (error) {
      live.reportError(error);
    }
  }
}

function unavailableError(line: string): QuorateError {
  const suggestion = nearest(line, COMMANDS);
  const why = `the run has ended${suggestion === undefined ? '' : `; did you mean \`${suggestion}\`?`}`;
  return commandUnavailableError(line.replace(/^:/, '').split(' ')[0]!, why);
}
