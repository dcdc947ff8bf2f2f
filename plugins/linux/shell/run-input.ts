/** Runs a script from standard input. A command that reads that input takes away the lines after it, as in bash. */

import { descriptorsOf } from '../../../core/plugin/internal.ts';
import { runText } from './run-text.ts';
import type { Shell } from './shell.ts';

export async function runStandardInput(shell: Shell): Promise<number> {
  const { sys } = shell;
  const source = descriptorsOf(sys).get(0)?.source;
  let unrun: Uint8Array | undefined = await sys.stdin.readAll();

  while (unrun) {
    const text: string = new TextDecoder().decode(unrun);
    let offered = new Uint8Array(0);
    unrun = undefined;
    await runText(shell, text, shell.streams, {
      beforeLine(end) {
        offered = new TextEncoder().encode(text.slice(end));
        sys.stdin.unread?.(offered);
      },
      afterLine() {
        const left = source?.take() ?? new Uint8Array(0);
        if (left.length === offered.length) return true;
        if (left.length > 0) unrun = left;
        return false;
      },
    });
  }
  return shell.status;
}
