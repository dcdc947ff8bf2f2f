/** Finds the intended name for a misspelt word, and builds "did you mean" hints. */

import { distance } from 'fastest-levenshtein';
import { msg, type Text } from '../../base/errors/message.ts';
import { formatList, type ProblemSink, report } from './problem.ts';
import type { ScalarNode } from './source.ts';

const MIN_TYPO_WORD_LENGTH = 6;

/** Finds a host by its full name, or by an unambiguous short name: `m1` for `m1.example.com`. */
export function findHostByName(text: string, hosts: readonly string[]): string | undefined {
  if (hosts.includes(text)) return text;
  const [match, secondMatch] = hosts.filter(
    (host) => host.startsWith(`${text}.`) && !text.includes('.'),
  );
  return secondMatch === undefined ? match : undefined;
}

/** Returns the candidate nearest to `word`, ignoring case, if at most half of the letters differ. */
export function nearest(word: string, candidates: Iterable<string>): string | undefined {
  const wanted = word.toLowerCase();
  let best: string | undefined;
  let bestDistance = Math.floor(Math.max(word.length, 2) / 2) + 1;
  for (const candidate of candidates) {
    const edits = spellingDistance(wanted, candidate.toLowerCase());
    if (edits < bestDistance) {
      best = candidate;
      bestDistance = edits;
    }
  }
  return best;
}

/** A stricter {@link nearest}: at most a third of the letters may differ. */
export function nearestStrictly(word: string, candidates: Iterable<string>): string | undefined {
  const nearestName = nearest(word, candidates);
  const edits = nearestName === undefined ? word.length : spellingDistance(word, nearestName);
  return edits * 3 <= word.length ? nearestName : undefined;
}

/**
 * Whether a dotted name is almost certainly a typo of `meant`: it differs only in case and punctuation, or in one letter
 * of a long word. Real names often differ in a short word or a digit, as `pmem` and `vmem`, or `http` and `https` do.
 */
export function isTypoOf(name: string, meant: string): boolean {
  const wordsOf = (text: string) => text.toLowerCase().split(/[^a-z\d]+/);
  const [written, intended] = [wordsOf(name), wordsOf(meant)];
  const edits = spellingDistance(written.join(''), intended.join(''));
  const changedWord = intended.find((word) => !written.includes(word)) ?? '';
  const hasSameDigits = name.replace(/\D/g, '') === meant.replace(/\D/g, '');
  return (
    edits === 0 || (edits === 1 && changedWord.length >= MIN_TYPO_WORD_LENGTH && hasSameDigits)
  );
}

/** Edit distance in which swapped letters count as one edit, as in `rnu` for `run`. */
export function spellingDistance(a: string, b: string): number {
  const sortedLetters = (word: string) => [...word].sort().join('');
  const edits = distance(a, b);
  return edits === 2 && sortedLetters(a) === sortedLetters(b) ? 1 : edits;
}

/** Returns ``did you mean `run`?``, or undefined if no candidate is near. */
export function didYouMean(word: string, candidates: Iterable<string>): Text | undefined {
  return formatSuggestion(nearest(word, candidates));
}

/** Returns ``did you mean `run`?``, or undefined if `name` is undefined. */
export function formatSuggestion(name: string | undefined): Text | undefined {
  return name === undefined ? undefined : msg`[did-you-mean] did you mean \`${name}\`?`;
}

/** Reports a word that is not among `choices`. `listed`: the choices as formatted for the message. */
export function reportInvalidChoice(
  reporter: ProblemSink,
  { text, at }: Pick<ScalarNode, 'text' | 'at'>,
  choices: readonly string[],
  listed = formatList(choices, 'or'),
): undefined {
  const hint = didYouMean(text, choices);
  return report(reporter, 'language/bad-choice', { text, choices: listed }, at, hint);
}

/** Suggests a similar name, with or without its plugin prefix. If there is no similar name, lists all names. */
export function unknownNameHint(name: string, names: readonly string[], things: string): Text {
  const qualified = names.find((candidate) => candidate.endsWith(`/${name}`));
  if (qualified !== undefined) return msg`[write] write \`${qualified}\``;
  return (
    didYouMean(name, names) ??
    msg`[known-names] available ${things}: ${formatList(names, 'and', 20)}`
  );
}
