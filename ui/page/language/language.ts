/** The language of the page, and its texts in that language. English texts are the keys. */

import type { Language } from '../../engine/protocol.ts';
import { Store } from '../store.ts';
import { CHINESE } from './chinese.ts';
import { Phrasebook } from './phrasebook.ts';
import { ERRORS } from './sentences/errors.ts';
import { EVENTS } from './sentences/events.ts';
import { FACTS } from './sentences/facts.ts';
import { FAILURES } from './sentences/failures.ts';
import { SHELL } from './sentences/shell.ts';

export const language = new Store<Language>('en');

export type Text = keyof typeof CHINESE;

/** A text of the page itself, with values for its `{names}`. */
export function t(text: Text, values: Readonly<Record<string, string | number>> = {}): string {
  const chosen = language.value === 'zh' ? CHINESE[text] : text;
  return chosen.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
}

const SENTENCES = { ...EVENTS, ...FAILURES, ...ERRORS, ...SHELL };
export const SENTENCES_AND_FACTS = { ...SENTENCES, ...FACTS };
const sentences = new Phrasebook(SENTENCES);
const facts = new Phrasebook(SENTENCES_AND_FACTS);

/** A sentence or a word of the simulator. One that is not known, as from a user's plugin, stays. */
export function told(sentence: string): string {
  return language.value === 'zh' ? sentences.translate(sentence) : sentence;
}

/** The same for lines that describe the cluster, such as `NameNode on m2 standby`. */
export function toldFacts(lines: string): string {
  return language.value === 'zh' ? lines.replace(/.+/g, (line) => facts.translate(line)) : lines;
}

/** Colours, or the blanks between two columns. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
const BETWEEN_TEXTS = /((?: *\x1b\[\d+m *| {2,}|\n)+)/;

/** What a failed check has seen, or a line of `:roles`. */
const HAS_FACTS = /^ {2}seen |pid \d/;

/** A line that the shell of a lab has drawn for a terminal. */
export function toldInTerminal(line: string): string {
  const tell = HAS_FACTS.test(line) ? toldFacts : told;
  return line
    .split(BETWEEN_TEXTS)
    .map((part, at) => (at % 2 === 0 ? tell(part) : part))
    .join('');
}
