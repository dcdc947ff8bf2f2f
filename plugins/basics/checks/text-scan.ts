/** Reads a growing file or log for a check. Each line is read once, and kept only if it can decide the check. */

import {
  type CheckWorld,
  type Matcher,
  type TraceValue,
  textOf,
} from '../../../core/plugin/index.ts';
import {
  type ByteSource,
  matchedLines,
  NearestLine,
  requiredParts,
  type Text,
  testMatcher,
} from '../../../core/plugin/internal.ts';

const NEWLINE = 10;
const LAST_LINES = 3;
const CHUNK_BYTES = 1_048_576;
/** Finds what might match a newline in a regular expression: a negated class, or any but the harmless escapes. */
const MAY_SPAN_LINES = /\[\^|\\[^dwSbB\W]|\\b-|[^ -\uffff]|\(\?[^:=!<]/;

/** A part of a matcher that one line can satisfy, and how many more of such lines matter. */
interface LineTest {
  readonly matcher: Matcher;
  wanted: number;
}

export class TextScan {
  lineCount = 0;
  /** How many lines satisfy the matcher by themselves. */
  matchingLines = 0;
  private readonly counted: Matcher | undefined;
  private readonly tests: readonly LineTest[] | undefined;
  private readonly nearestLines: ReadonlyMap<string, NearestLine>;
  private readBytes = 0;
  private kept = '';
  private recent: string[] = [];
  /** What follows the last newline. */
  private rest = '';

  constructor(matcher: Matcher | undefined) {
    this.tests = matcher ? lineTestsOf(matcher) : [];
    this.counted = matcher && isCountable(matcher) ? matcher : undefined;
    const parts = matcher && this.tests ? requiredParts(matcher) : [];
    this.nearestLines = new Map(parts.map((part) => [part, new NearestLine(part)]));
  }

  /** Reads from `start` on. Both must be as in the last call, but `content` may have grown. */
  read(content: ByteSource, start = 0): void {
    for (let chunkBytes = CHUNK_BYTES; ;) {
      const from = start + this.readBytes;
      const fresh = content.subarray(from, from + chunkBytes);
      const lines = textOf(fresh).split('\n');
      this.rest = lines.pop() ?? '';
      this.readBytes += fresh.lastIndexOf(NEWLINE) + 1;
      for (const line of lines) this.add(line);

      if (fresh.length < chunkBytes) return;
      if (lines.length === 0) chunkBytes *= 2;
    }
  }

  /** A part of the text for which the matcher has the same result as for all of it. */
  get excerpt(): string {
    return this.kept + this.rest;
  }

  /** The lines that satisfy the matcher, or that it forbids. Empty if there are none. */
  matched(matcher: Matcher | undefined, world: CheckWorld): string {
    if (!matcher) return '';
    return matchedLines(matcher, this.excerpt, (part, text) => world.test(part, text)).join('\n');
  }

  get lastLines(): string {
    return [...this.recent, this.rest]
      .filter((line) => line.trim() !== '')
      .slice(-LAST_LINES)
      .join('\n')
      .trimEnd();
  }

  /** Describes the line that is most like the first text that is missing. */
  get nearest(): Text | undefined {
    for (const [part, nearest] of this.nearestLines)
      if (!testMatcher({ kind: 'contains', parts: [part] }, this.excerpt))
        return nearest.description;
    return undefined;
  }

  private add(line: string): void {
    this.lineCount++;
    if (this.counted && testMatcher(this.counted, line)) this.matchingLines++;
    if (line.trim() !== '') this.recent = [...this.recent, line].slice(-LAST_LINES);
    for (const nearest of this.nearestLines.values()) nearest.add(line);
    const hits = this.tests?.filter(
      ({ matcher, wanted }) => wanted > 0 && testMatcher(matcher, line),
    );
    for (const test of hits ?? []) test.wanted--;
    if (!hits || hits.length > 0) this.kept += `${line}\n`;
  }
}

/** A matcher that only forbids a text would count all other lines. A scan does not know the values of placeholders. */
function isCountable(matcher: Matcher): boolean {
  return !JSON.stringify(matcher).includes('${{') && !testMatcher(matcher, '');
}

/** Undefined if the matcher needs the whole text. */
function lineTestsOf(matcher: Matcher): LineTest[] | undefined {
  switch (matcher.kind) {
    case 'contains':
      if (!matcher.parts.every(isOfOneLine)) return undefined;
      return matcher.parts.map((part) => ({ matcher: { ...matcher, parts: [part] }, wanted: 1 }));
    case 'matches':
      return MAY_SPAN_LINES.test(matcher.pattern) ? undefined : [{ matcher, wanted: 1 }];
    case 'lines': {
      const lines = [...matcher.some, ...matcher.none];
      if (matcher.all || !lines.every(isOfOneLine)) return undefined;
      // Each of `some` needs a line of its own.
      return lines.map((line) => ({
        matcher: { ...matcher, some: [line], none: [] },
        wanted: lines.length,
      }));
    }
    case 'not':
      return lineTestsOf(matcher.matcher);
    case 'every': {
      const tests = matcher.matchers.map(lineTestsOf);
      return tests.every((test) => test !== undefined) ? tests.flat() : undefined;
    }
    default:
      return undefined;
  }
}

/** A placeholder may stand for several lines, and an empty line counts only if another follows. */
function isOfOneLine(text: string): boolean {
  if (text.includes('\n') || text.includes('${{')) return false;
  return !testMatcher({ kind: 'contains', parts: [text] }, '\n\0');
}

interface ScannedFile {
  readonly content?: ByteSource | string;
  readonly synced?: ByteSource | string;
  readonly origin?: ByteSource;
  /** How many of the first bytes do not count. */
  readonly start?: number;
}

/** The scans of each check, by the content from which the file has grown. */
const scans = new WeakMap<object, WeakMap<object, TextScan>>();

/** Continues the scan of the check with these `options`. Undefined if the host has answered with no file. */
export function scanAnswer(
  answer: TraceValue | undefined,
  options: object,
  matcher: Matcher | undefined,
  part: 'content' | 'synced' = 'content',
): TextScan | undefined {
  const file = (answer ?? {}) as ScannedFile;
  const given = file[part];
  if (given === undefined) return undefined;

  // A real host answers with text.
  const bytes = typeof given === 'string' ? new TextEncoder().encode(given) : given;
  const own = scans.get(options) ?? new WeakMap();
  scans.set(options, own);

  // A whole answer has a scan of its own, since it may be evaluated again after the file has grown.
  const key = file.origin ?? (answer as object);
  const scan = own.get(key) ?? new TextScan(matcher);
  own.set(key, scan);
  scan.read(bytes, file.start);
  return scan;
}
