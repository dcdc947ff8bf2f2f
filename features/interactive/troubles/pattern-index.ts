/**
 * Finds which of hundreds of regular expressions match a line, in one pass over it. A pattern is tried only if the
 * line has a text that the pattern needs. Joined into one expression, they would be a hundred times slower.
 */

/** The hash of a position depends on the last four characters, since older ones are shifted out. */
const HASHED_LENGTH = 4;
const HASH_SHIFT = 4;
const HASH_COUNT = 1 << (HASHED_LENGTH * HASH_SHIFT);

/** An escape, a class, a count in braces, or any single character. */
const TOKEN = /\\(?:x..|u....|c.|k<\w+>|\d+|.)|\[(?:\\.|[^\]\\])*\]|\{[\d,]+\}|./gs;
const LITERAL = /^(?:\\\W|[^\\^$.*+?()[{|])$/;
const MAY_OMIT = /^[?*{]/;

interface Entry {
  readonly text: string;
  readonly index: number;
}

export class PatternIndex {
  private readonly byHash = new Array<Entry[] | undefined>(HASH_COUNT).fill(undefined);
  /** The patterns whose required literal is too short to index. */
  private readonly alwaysTried: number[] = [];

  /** The patterns must have no flags. */
  constructor(private readonly patterns: readonly RegExp[]) {
    for (const [index, { source }] of patterns.entries()) {
      for (const text of neededTexts(source)) {
        if (text.length < HASHED_LENGTH) this.alwaysTried.push(index);
        else this.add({ text, index });
      }
    }
  }

  /** Returns the indexes of the patterns that match, in ascending order. */
  matching(line: string): number[] {
    const possible = new Set(this.alwaysTried);
    for (let at = 0, hash = 0; at < line.length; at++) {
      hash = nextHash(hash, line.charCodeAt(at));
      const entries = this.byHash[hash];
      if (!entries) continue;
      for (const { text, index } of entries) if (line.endsWith(text, at + 1)) possible.add(index);
    }
    return [...possible].filter((index) => this.patterns[index]?.test(line)).sort((a, b) => a - b);
  }

  private add(entry: Entry): void {
    let hash = 0;
    for (let at = 0; at < entry.text.length; at++) hash = nextHash(hash, entry.text.charCodeAt(at));
    this.byHash[hash] = [...(this.byHash[hash] ?? []), entry];
  }
}

function nextHash(hash: number, code: number): number {
  return ((hash << HASH_SHIFT) ^ code) & (HASH_COUNT - 1);
}

/**
 * For each alternative of a pattern, the longest plain text outside its groups. Every match has one of them. For
 * example, `lost \d+ blocks?|timed out` gives ` block` and `timed out`.
 */
function neededTexts(source: string): string[] {
  // The added `|` ends the last alternative.
  const tokens = [...(source.match(TOKEN) ?? []), '|'];
  const texts: string[] = [];
  let longest = '';
  let current = '';
  let depth = 0;
  for (const [at, token] of tokens.entries()) {
    const isNeeded = depth === 0 && LITERAL.test(token) && !MAY_OMIT.test(tokens[at + 1] ?? '');
    current = isNeeded ? current + token.slice(-1) : '';
    if (current.length > longest.length) longest = current;
    if (token === '(') depth++;
    else if (token === ')') depth--;
    else if (token === '|' && depth === 0) {
      texts.push(longest);
      longest = '';
    }
  }

  return texts;
}
