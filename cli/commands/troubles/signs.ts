/**
 * Searches the user's logs for lines that show which of an error's possible causes applies.
 *
 * Such a line is a sign: it matches the `logged` pattern of a cause. Pass every line to `read` before calling
 * `addToAll`, which attaches the signs seen so far. `complete` does not depend on `read`.
 */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { Trouble } from '../../../core/scenario/exercise.ts';
import {
  type LogLine,
  MAX_LINE_LENGTH,
} from '../../../features/interactive/troubles/log-entries.ts';
import type { TroubleMatch, TroubleMatcher } from '../../../features/interactive/troubles/match.ts';
import { PatternIndex } from '../../../features/interactive/troubles/pattern-index.ts';
import { causeAsTrouble, nameOfCause } from './log-lines.ts';

export class Signs {
  private readonly patterns: readonly string[];
  /** Each cause as a standalone search result, in the order of `patterns`. */
  private readonly answers: readonly Trouble[];
  private readonly index: PatternIndex;
  /** Pattern -> the first line that has it. */
  private readonly seen = new Map<string, string>();

  constructor(
    troubles: readonly Trouble[],
    private readonly matcher: TroubleMatcher,
  ) {
    const loggedCauses = troubles.flatMap(({ causes = [] }) =>
      causes.filter(({ logged }) => logged),
    );
    const causes = uniqueBy(loggedCauses, ({ id }) => id);
    this.patterns = causes.map(({ logged = '' }) => logged);
    this.answers = causes.map(causeAsTrouble);
    this.index = new PatternIndex(this.patterns.map((pattern) => new RegExp(pattern)));
  }

  read(fullLine: string): void {
    const line = fullLine.slice(0, MAX_LINE_LENGTH);
    for (const pattern of this.index.matching(line).map((at) => this.patterns[at]!))
      if (!this.seen.has(pattern)) this.seen.set(pattern, line.trim());
  }

  /** Adds a match for each line that is evidence of a cause, but matches no known error message. */
  complete(lines: readonly LogLine[], messageMatches: readonly TroubleMatch[]): TroubleMatch[] {
    const signMatches = lines.flatMap((line) => {
      const signIndexes = this.index.matching(line.text);
      if (signIndexes.length === 0 || this.matcher.inText(line.text).length > 0) return [];

      const message = line.text.trim();
      return signIndexes.map((at) => ({
        trouble: { ...this.answers[at]!, message },
        line,
        isCandidate: false,
      }));
    });

    // An inner error that is itself a sign is explained by its cause, so it no longer counts as unknown.
    const updated = messageMatches.map((match) => {
      const { unknownError = '', ...explained } = match;
      return this.index.matching(unknownError).length > 0 ? explained : match;
    });
    return [...updated, ...signMatches];
  }

  /** Attaches the evidence found to each result's causes. Drops a standalone cause that another result lists. */
  addToAll<T extends Trouble>(answers: readonly T[]): T[] {
    const listed = answers.flatMap(({ causes = [] }) => causes.map(nameOfCause));
    return answers.filter(({ name }) => !listed.includes(name)).map((answer) => this.addTo(answer));
  }

  /** Attaches the matching log line to each cause, and sorts the causes that have one first. */
  private addTo<T extends Trouble>(trouble: T): T {
    const causes = trouble.causes?.map((cause) => {
      const seen = this.seen.get(cause.logged ?? '');
      return seen === undefined ? cause : { ...cause, seen };
    });
    if (!causes) return trouble;
    return { ...trouble, causes: causes.sort((a, b) => Number(!a.seen) - Number(!b.seen)) };
  }
}
