/** Searches with a translated POSIX expression. POSIX wants the longest alternative, where JavaScript takes the first. */

export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface Match extends Span {
  /** The whole match, and then its groups. */
  readonly groups: readonly (string | undefined)[];
}

export const SPLIT_CHARACTER = 'an empty match inside a multi-byte character';

export class Matcher {
  private readonly regex: RegExp;
  private readonly hasAlternatives: boolean;
  /** Variants of the expression that must end after a given number of characters. */
  private readonly endingAfter = new Map<number, RegExp>();

  constructor(
    private readonly source: string,
    private readonly flags = 's',
  ) {
    this.regex = new RegExp(source, `${flags}gu`);
    this.hasAlternatives = /\||\)\?/.test(source.replace(/\\./g, '_'));
  }

  get groupCount(): number {
    return new RegExp(`${this.source}|`, 'u').exec('')!.length - 1;
  }

  test(text: string): boolean {
    this.regex.lastIndex = 0;
    return this.regex.test(text);
  }

  find(text: string, from = 0): Match | undefined {
    this.regex.lastIndex = from;
    const first = this.regex.exec(text);
    if (!first) return undefined;

    const match = toMatch(first);
    return this.hasAlternatives ? this.longest(text, match) : match;
  }

  /** The matches that a global substitution replaces. An empty match directly after another does not count. */
  *findAll(text: string): Generator<Match> {
    let previousEnd = -1;
    for (let match = this.find(text); match;) {
      const { start, end } = match;
      if (end > previousEnd) yield match;
      previousEnd = end;

      const charLength = (text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1;
      match = this.find(text, end > start ? end : end + charLength);
    }
  }

  /** After an empty match, GNU's tools advance by one byte, and so can match again inside a character. */
  maySplitCharacter(text: string, matches: readonly Span[]): boolean {
    const isBeforeMultiByte = ({ start, end }: Span) =>
      start === end && text.charCodeAt(end) > 0x7f;
    return matches.some(isBeforeMultiByte) && this.find('éé', 1)?.end === 1;
  }

  private longest(text: string, match: Match): Match {
    if (match.end === text.length) return match;

    const count = [...text.slice(0, match.end)].length;
    const regex =
      this.endingAfter.get(count) ??
      new RegExp(`(?:${this.source})(?<=[^]{${count + 1}})`, `${this.flags}uy`);
    this.endingAfter.set(count, regex);

    regex.lastIndex = match.start;
    const longer = regex.exec(text);
    return longer ? this.longest(text, toMatch(longer)) : match;
  }
}

function toMatch(found: RegExpExecArray): Match {
  return { start: found.index, end: found.index + found[0].length, groups: found };
}

/** @param matches in ascending order */
export function replaceMatches<Part extends Span>(
  text: string,
  matches: readonly Part[],
  replacement: (match: Part) => string,
): string {
  let result = '';
  let copied = 0;
  for (const match of matches) {
    result += text.slice(copied, match.start) + replacement(match);
    copied = match.end;
  }
  return result + text.slice(copied);
}
