/** `--pause`: shows each step and waits for Enter, for classroom demonstrations. */

import type { ShellIO } from './shell-io.ts';

const ANSWERS: Readonly<Record<string, 'next' | 'continue' | 'open' | 'quit'>> = {
  '': 'next',
  c: 'continue',
  b: 'open',
  q: 'quit',
};

export async function promptAtPause(io: ShellIO): Promise<'next' | 'continue' | 'open' | 'quit'> {
  for (;;) {
    const typed = await io.read('Enter runs the step, c continues, b opens a shell, q quits: ');
    const answer = 'line' in typed ? ANSWERS[typed.line.trim()] : 'quit';
    if (answer) return answer;
  }
}
