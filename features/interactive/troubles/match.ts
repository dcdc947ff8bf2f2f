/**
 * Matches log entries to known troubles. A line must contain the words of a trouble's message in order.
 * If several troubles share a message, the logger, a port or nearby lines decide between them.
 * An entry is explained by its innermost error, if that is known.
 *
 * A trouble is a known error message with its explanation. An entry is a log line with its continuation lines, such as
 * a stack trace. A `general` trouble yields to any specific one. An `onlyInside` trouble counts only when it is nested
 * in another known error.
 */

import type { Trouble } from '../../../core/scenario/exercise.ts';
import { type InnerError, innermostErrors, textOfError } from './inner-errors.ts';
import { type LogEntry, LogEntryReader, type LogLine, startsLogEntry } from './log-entries.ts';
import { PatternIndex } from './pattern-index.ts';

export interface TroubleMatch {
  readonly trouble: Trouble;
  readonly line: LogLine;
  /** True if the match is uncertain. The trouble's `when` field tells the user how to confirm it. */
  readonly isCandidate: boolean;
  /** The innermost error of the entry, if no trouble explains it. */
  readonly unknownError?: string;
}

export type TroubleAnswer = Trouble & Pick<TroubleMatch, 'isCandidate' | 'unknownError'>;

interface Rule {
  readonly trouble: Trouble;
  readonly message: RegExp;
  readonly context: RegExp | undefined;
}

const READ_INNER_ERROR = 'Start from the innermost error.';
const VARYING = /[\d/@]|.=/;
/** Matches `host:port`, but not a time or a line number in a stack trace. */
const PORT = /(?:[a-z][\w-]*|\.\d+)(?<!\.java|\.scala):\d{4,5}\b/i;

export class TroubleMatcher {
  private readonly rules: readonly Rule[];
  private readonly messages: PatternIndex;

  constructor(troubles: readonly Trouble[]) {
    this.rules = troubles.map((trouble) => ({
      trouble,
      message: new RegExp(messagePattern(trouble)),
      context: trouble.context === undefined ? undefined : new RegExp(trouble.context),
    }));
    this.messages = new PatternIndex(this.rules.map(({ message }) => message));
  }

  inText(text: string): TroubleMatch[] {
    const reader = new LogEntryReader();
    const entries = [...text.split('\n').flatMap((line) => reader.add(line) ?? []), reader.end()];
    return entries.flatMap((entry) => this.inEntry(entry));
  }

  /**
   * Returns the troubles that explain an entry. `outer` holds its specific matches, or else its last general one. The
   * innermost error, if there is one, then refines that result:
   * - If no trouble matches it, it is attached to the last outer match as `unknownError`.
   * - If a specific match already covers its line, nothing is added.
   * - Otherwise its best match follows the specific matches, or replaces the general one.
   */
  inEntry(entry: LogEntry): TroubleMatch[] {
    const matches = entry.lines.flatMap((line) => this.inLine(line, entry));
    const telling = matches.filter(({ trouble }) => !trouble.onlyInside);
    // A general message such as "Failed to start namenode" is dropped if a specific one matches.
    const specific = telling.filter(({ trouble }) => !trouble.general);
    const outer = specific.length > 0 ? specific : telling.slice(-1);
    const errors = outer.length > 0 ? innermostErrors(entry.lines) : [];
    if (errors.length === 0) return outer;

    const inner = errors.flatMap((error) => this.inError(error, entry));
    if (inner.length === 0)
      return outer.with(-1, { ...outer.at(-1)!, unknownError: textOfError(errors[0]!) });

    const best = inner.find(({ trouble }) => !trouble.general) ?? inner[0]!;
    if (specific.some(({ line }) => line === best.line)) return specific;

    // An `onlyInside` match, such as an unresponsive peer, adds nothing if the outer match is specific or lists its own
    // causes.
    const saysMore = specific.length > 0 || outer[0]!.trouble.causes !== undefined;
    return best.trouble.onlyInside && saysMore ? outer : [...specific, best];
  }

  /**
   * Returns the innermost error of an unmatched entry. In a WARN entry, recognised errors such as a lost peer are
   * ignored.
   */
  unknownErrorIn(entry: LogEntry): InnerError | undefined {
    const isWarning = /\bWARN\b/.test(entry.lines[0]?.text ?? '');
    const errors = innermostErrors(entry.lines);
    return errors.find((error) => !isWarning || this.inError(error, entry).length === 0);
  }

  private inError({ lines, column }: InnerError, entry: LogEntry): TroubleMatch[] {
    return lines.flatMap((line, at) => this.inLine(line, entry, at === 0 ? column : 0));
  }

  /**
   * Chooses among the troubles whose message matches a line. The first of these applies:
   * 1. The best specific trouble that needs no `context`, unless a confirmed one matches at least as much text.
   * 2. The confirmed troubles: those whose `context` is found nearby. If there are several, all are candidates.
   * 3. The unconfirmed troubles as candidates, if the entry has no logger or port that would have confirmed them.
   * 4. The best general trouble that needs no `context`.
   * @param column matches that end at or before this column are ignored
   */
  private inLine(line: LogLine, { lines, previous }: LogEntry, column = 0): TroubleMatch[] {
    const matching = this.messages
      .matching(line.text)
      .map((index) => this.rules[index]!)
      .filter(({ message }) => column === 0 || endOfLastMatch(message, line.text) > column);
    if (matching.length === 0) return [];
    const lengthOf = ({ message }: Rule) => message.exec(line.text)?.[0].length ?? 0;
    const hasPattern = ({ trouble }: Rule) => Number(trouble.pattern !== undefined);
    // One message can contain another, so prefer the longest match, then a trouble with an explicit `pattern`.
    const isLast = ({ trouble }: Rule) => Number(trouble.onlyInside === true);
    const rules = matching.sort(
      (a, b) => isLast(a) - isLast(b) || lengthOf(b) - lengthOf(a) || hasPattern(b) - hasPattern(a),
    );
    const matchesOf = (chosen: readonly Rule[], isCandidate = chosen.length > 1) =>
      chosen.map(({ trouble }) => ({ trouble, line, isCandidate }));
    const confirmedBy = (around: readonly LogLine[]) =>
      rules.filter(({ context }) => around.some(({ text }) => context?.test(text)));

    // Look for context in this line, then this entry, then the previous entry (only if this entry names no port).
    const hasPort = lines.some(({ text }) => PORT.test(text));
    const confirmed = [[line], lines, hasPort ? [] : previous]
      .map(confirmedBy)
      .find((found) => found.length > 0);
    const unconditional = rules.filter(({ context }) => context === undefined);
    const specific = unconditional.find(({ trouble }) => !trouble.general);
    if (specific && !(confirmed && lengthOf(confirmed[0]!) >= lengthOf(specific)))
      return matchesOf([specific]);
    if (confirmed) return matchesOf(confirmed);

    // No context matched. Keep context-dependent troubles as candidates only if the entry names no logger or port.
    const namesOrigin = hasPort || startsLogEntry(lines[0]!.text);
    const possible = namesOrigin ? [] : rules.filter(({ context }) => context !== undefined);
    return possible.length > 0 ? matchesOf(possible, true) : matchesOf(unconditional.slice(0, 1));
  }
}

function endOfLastMatch(pattern: RegExp, text: string): number {
  const last = [...text.matchAll(new RegExp(pattern, 'g'))].at(-1);
  return last ? last.index + last[0].length : 0;
}

/** Builds the regex of a message. Numbers, paths and values match any word; a leading exception is dropped. */
function messagePattern({ message, pattern }: Trouble): string {
  if (pattern !== undefined) return pattern;
  const sources = message.split('\n').map((line) => {
    const words = line
      .replace(/^[\w.]+Exception: (?=\S+ \S+ \S)/, '')
      .replace(/\.+$/, '')
      .split(/\s+/);
    const parts = words.map((word) =>
      VARYING.test(word) ? '\\S+' : word.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'),
    );
    return parts.join('\\s+').replace(/^(\\S\+\\s\+)+/, '');
  });
  return sources.join('|');
}

/**
 * Converts a match to the answer shown to the user. If a general message wraps an unknown error, its usual causes are
 * only guesses, so the answer advises reading the inner error instead.
 */
export function answerTo({ trouble, isCandidate, unknownError }: TroubleMatch): TroubleAnswer {
  if (unknownError === undefined) return { ...trouble, isCandidate };
  const { causes, ...rest } = trouble;
  const isGuess = trouble.general && causes !== undefined;
  return {
    ...(isGuess ? { ...rest, cure: READ_INNER_ERROR } : trouble),
    isCandidate,
    unknownError,
  };
}
