/** Searches the known troubles for an error message, whether pasted from a log or paraphrased. */

import type { Trouble } from '../../../core/scenario/exercise.ts';
import { startsLogEntry } from '../../../features/interactive/troubles/log-entries.ts';
import {
  answerTo,
  type TroubleAnswer,
  TroubleMatcher,
} from '../../../features/interactive/troubles/match.ts';
import { allTroubles } from './log-lines.ts';
import { Signs } from './signs.ts';

/** The minimum share of the query's words that a message must contain. */
const MIN_SHARED = 0.7;
/** A query that is longer than a message must contain this share of the message's words. */
const MIN_QUOTED = 0.9;
/** Results that score below this fraction of the best one are dropped. */
const MIN_RELATIVE_SCORE = 0.7;
const MAX_FOUND = 5;
const PORT_WEIGHT = 0.1;
/** Messages with fewer words are too unspecific to match inside a longer text. */
const MIN_WORDS = 3;
/** Stop words that occur in all kinds of messages. */
const STOP_WORDS =
  /\b(?:java|javax|org|apache|hadoop|zookeeper|io|ipc|ioexception|remoteexception|exception|error|warn|info|fatal)\b/g;

/** Tries an exact match first, and falls back to a search by similar words. */
export function searchTroubles(text: string, troubles = allTroubles()): readonly TroubleAnswer[] {
  const lines = text.split('\n');
  const matcher = new TroubleMatcher(troubles);
  const signs = new Signs(troubles, matcher);
  const numbered = lines.map((line, at) => ({ number: at + 1, text: line, time: undefined }));
  const matches = signs.complete(numbered, matcher.inText(text));

  const answers = new Map(matches.map((match) => [match.trouble.name, answerTo(match)]));
  // Text with the start of a log entry was pasted, not paraphrased, so it never falls back to similar words.
  if (answers.size > 0 || lines.some(startsLogEntry)) {
    for (const line of lines) signs.read(line);
    return signs.addToAll([...answers.values()]);
  }

  // Exclude troubles whose message matches but whose context (port or logger) does not.
  const isRuledOut = ({ context, ...trouble }: Trouble) =>
    context !== undefined && new TroubleMatcher([trouble]).inText(text).length > 0;
  const possible = troubles.filter((trouble) => !trouble.onlyInside && !isRuledOut(trouble));
  const similar = similarTo(text, possible);

  return similar.map((trouble) => ({
    ...trouble,
    isCandidate: similar.length > 1 || trouble.context !== undefined,
  }));
}

/** Ranks troubles by weighted word overlap, best first. */
function similarTo(text: string, troubles: readonly Trouble[]): readonly Trouble[] {
  const query = wordsOf(text);
  const entries = troubles.flatMap((trouble) =>
    trouble.message.split('\n').map((message) => ({
      trouble,
      message,
      words: wordsOf(message),
      fixed: fixedWords(message),
      title: wordsOf(trouble.title),
    })),
  );

  // Rare words weigh more than common ones, and ports weigh little.
  const weight = (word: string) =>
    /\d/.test(word) ? PORT_WEIGHT : 1 / (1 + entries.filter(({ words }) => words.has(word)).length);
  const sum = (words: Iterable<string>) => [...words].reduce((all, word) => all + weight(word), 0);

  /** The weighted share of the first set's words that the second set contains. */
  const share = (words: ReadonlySet<string>, other: ReadonlySet<string>): number => {
    const common = intersection(words, other);
    return common.length === 0 ? 0 : sum(common) / sum(words);
  };

  const part = text.trim().toLowerCase();
  const found = entries.flatMap(({ trouble, message, words, fixed, title }) => {
    // A message that contains the query verbatim scores infinity, which drops all inexact results from `best`.
    if (part !== '' && message.toLowerCase().includes(part)) return [{ trouble, score: Infinity }];

    // The query may be a part of the message, or a longer text that quotes it.
    const isPart = Math.max(share(query, words), share(query, title)) >= MIN_SHARED;
    const isQuoted = fixed.size >= MIN_WORDS && share(fixed, query) >= MIN_QUOTED;
    // Ties go to the shorter message.
    const score = sum(intersection(query, words)) + share(words, query) / 100;
    return isPart || isQuoted ? [{ trouble, score }] : [];
  });
  found.sort((a, b) => b.score - a.score);
  const best = found.filter(({ score }) => score >= MIN_RELATIVE_SCORE * found[0]!.score);

  // Keep every trouble that shares an ambiguous message, even beyond MAX_FOUND.
  return [...new Set(best.map(({ trouble }) => trouble))].filter(
    ({ context }, at) => at < MAX_FOUND || context !== undefined,
  );
}

/** Returns a message's words without the parts that vary: paths, `name=value` and the exception. */
function fixedWords(message: string): ReadonlySet<string> {
  const text = message.replace(/=\S+|\/\S+/g, ' ');
  const short = wordsOf(text.replace(/\S*exception\b/gi, ' '));
  return short.size >= MIN_WORDS ? short : wordsOf(text);
}

/** Returns the words of two or more letters, except stop words, and the ports: four or five digits after a colon. */
function wordsOf(text: string): ReadonlySet<string> {
  const words = text.toLowerCase().replace(STOP_WORDS, ' ');
  return new Set(words.match(/[a-z_][a-z_]+|(?<=:)\d{4,5}\b/g) ?? []);
}

function intersection(a: ReadonlySet<string>, b: ReadonlySet<string>): readonly string[] {
  return [...a].filter((word) => b.has(word));
}
