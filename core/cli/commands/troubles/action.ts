/** Implements `quorate troubles`: known error messages, with their reason and cure. */

import { Page } from '../../output/page.ts';
import type { SharedFlags } from '../command.ts';
import { type Trouble, troubles } from '../practise/find-exercises.ts';
import { searchTroubles } from './search.ts';

export interface TroublesFlags extends SharedFlags {
  readonly json?: boolean;
}

const NOTHING_FOUND = 1;

/** Returns 1 if no message is like the text. */
export function troublesCommand(words: readonly string[], flags: TroublesFlags): number {
  const page = new Page(flags.color);
  const text = words.join(' ').trim();
  const found = text === '' ? troubles() : searchTroubles(text);
  if (flags.json) page.json(found);
  else if (text === '')
    page.print(found.map(({ name, message }) => `${name}\n  ${first(message)}`));
  else if (found.length > 0) page.print(found.flatMap((one) => draw(one, page)));
  else page.print([`No known message is like this one. \`quorate troubles\` lists all.`]);
  return found.length > 0 ? 0 : NOTHING_FOUND;
}

function first(message: string): string {
  return message.split('\n')[0]!;
}

function draw({ message, reason, cure, file, name }: Trouble, { style }: Page): readonly string[] {
  return [
    ...message.split('\n').map((line) => style.bold(line)),
    `  why   ${reason}`,
    `  cure  ${cure}`,
    style.dim(`  see it    quorate run ${file}`),
    style.dim(`  practise  quorate practise ${name}`),
    '',
  ];
}
