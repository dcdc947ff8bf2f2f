/** Searches the known troubles for an error message, whether pasted from a log or paraphrased. */

import { unique } from '../../../core/base/util/lists.ts';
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

type Words = ReadonlySet<string>;

/** One line of a trouble's `message`. */
interface IndexedMessage {
  readonly trouble: Trouble;
  readonly text: string;
  readonly words: Words;
}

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
  const messages = troubles.flatMap(indexMessages);
  const query = new Query(text, messages);

  const matches: { trouble: Trouble; score: number }[] = [];
  for (const message of messages) {
    const score = query.score(message);
    if (score !== undefined) matches.push({ trouble: message.trouble, score });
  }

  matches.sort((a, b) => b.score - a.score);
  const best = matches.filter(({ score }) => score >= MIN_RELATIVE_SCORE * matches[0]!.score);
  const ranked = unique(best.map(({ trouble }) => trouble));

  // Keep every trouble that shares an ambiguous message, even beyond MAX_FOUND.
  return ranked.filter(({ context }, rank) => rank < MAX_FOUND || context !== undefined);
}

function indexMessages(trouble: Trouble): IndexedMessage[] {
  return trouble.message.split('\n').map((text) => ({ trouble, text, words: wordsOf(text) }));
}

class Query {
  private readonly phrase: string;
  private readonly words: Words;

  constructor(
    text: string,
    private readonly corpus: readonly IndexedMessage[],
  ) {
    this.phrase = text.trim().toLowerCase();
    this.words = wordsOf(text);
  }

  /** Returns undefined if the message is not similar. */
  score(message: IndexedMessage): number | undefined {
    // An infinite score drops all inexact results.
    const isVerbatim = this.phrase !== '' && message.text.toLowerCase().includes(this.phrase);
    if (isVerbatim) return Infinity;
    if (!this.isPartOf(message) && !this.quotes(message)) return undefined;

    // Ties go to the shorter message.
    const tieBreak = this.share(message.words, this.words) / 100;
    return this.totalWeight(intersection(this.words, message.words)) + tieBreak;
  }

  private isPartOf({ words, trouble }: IndexedMessage): boolean {
    const inMessage = this.share(this.words, words);
    const inTitle = this.share(this.words, wordsOf(trouble.title));
    return Math.max(inMessage, inTitle) >= MIN_SHARED;
  }

  private quotes({ text }: IndexedMessage): boolean {
    const fixed = fixedWords(text);
    return fixed.size >= MIN_WORDS && this.share(fixed, this.words) >= MIN_QUOTED;
  }

  /** The weighted share of `words` that `container` has. */
  private share(words: Words, container: Words): number {
    const common = intersection(words, container);
    return common.length === 0 ? 0 : this.totalWeight(common) / this.totalWeight(words);
  }

  private totalWeight(words: Iterable<string>): number {
    return [...words].reduce((total, word) => total + this.weight(word), 0);
  }

  /** Rare words weigh more than common ones, and ports weigh little. */
  private weight(word: string): number {
    const isPort = /\d/.test(word);
    if (isPort) return PORT_WEIGHT;
    return 1 / (1 + this.corpus.filter(({ words }) => words.has(word)).length);
  }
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
