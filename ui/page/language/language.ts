/** The language of the page, and its texts in that language. English texts are the keys. */

import type { Language } from '../../engine/protocol.ts';
import { Store } from '../store.ts';
import { CHINESE } from './chinese.ts';
import { SENTENCES } from './chinese-sentences.ts';

export const language = new Store<Language>('en');

export type Text = keyof typeof CHINESE;

/** A text of the page itself, with values for its `{names}`. */
export function t(text: Text, values: Readonly<Record<string, string | number>> = {}): string {
  const chosen = language.value === 'zh' ? CHINESE[text] : text;
  return chosen.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
}

/** The longest first, since it is the most specific. */
const PATTERNS = Object.entries(SENTENCES)
  .toSorted(([one], [other]) => other.length - one.length)
  .map(([english, chinese]) => {
    const source = english
      .replace(/[.*+?^$()|[\]\\]/g, '\\$&')
      .replaceAll('{}', '(\\S+)')
      .replaceAll('{…}', '(.+)');
    return { pattern: new RegExp(`^${source}$`, 's'), chinese };
  });

/** Longer texts are output of programs. */
const LONGEST_SENTENCE = 400;

/** A sentence or a word of the simulator. One that is not known, as from a user's plugin, stays. */
export function told(sentence: string): string {
  if (language.value === 'en' || sentence.length > LONGEST_SENTENCE) return sentence;
  for (const { pattern, chinese } of PATTERNS) {
    const found = pattern.exec(sentence);
    if (!found) continue;
    return chinese.replace(/([$%])(\d)/g, (_, sign: string, at: string) =>
      sign === '%' ? told(found[Number(at)]!) : found[Number(at)]!,
    );
  }
  return sentence;
}
