/** Rewrites a command line without changing what bash makes of it: folds it, or puts a variable in place of a name. */

/** `fixed` is where nothing may be inserted: an escape, `$'…'`, `${…}`, `$((…))`, a comment or backticks. */
type Context = 'plain' | 'single' | 'double' | 'fixed';

interface LineBreak {
  readonly at: number;
  /** What ends the line, so that bash continues on the next. */
  readonly continuation: string;
  /** Set for a break inside a word: the quote that the next line must reopen, or ''. */
  readonly quote?: string;
}

const ENDS_WITH_OPERATOR = /( \||&&|\|\|)$/;
const FIXED = /\\.|\$\{[^}]*\}|\$\(\(.*?\)\)+|`[^`]*`|\$\w+/sy;
const FIXED_IF_PLAIN = /\$'(\\.|[^'\\])*'|(?<!\S)#.*/sy;
const CLOSING_CHAR = { single: "'", double: '"', plain: ')', fixed: '' };
const COLUMNS_RESERVED_FOR_CONTINUATION = 3;

/**
 * Returns the quoting in force before each character. So an opening quote has the outer context, and a closing quote
 * the inner one. Likewise, the first character of `${x}` is not `fixed`, since text may be inserted before it.
 */
function contextsOf(line: string): Context[] {
  const contexts: Context[] = [];
  // The open quotes and parentheses, innermost last.
  const stack: Context[] = [];

  while (contexts.length < line.length) {
    const at = contexts.length;
    const context = stack.at(-1) ?? 'plain';

    // Nothing may be inserted directly after a `$`, as in `$(`, except inside single quotes.
    const followsDollar = line[at - 1] === '$' && context !== 'single';
    contexts.push(followsDollar ? 'fixed' : context);

    const fixedText = fixedTextAt(line, at, context);
    const opened = contextOpenedAt(line, at, context);
    if (fixedText) contexts.push(...Array<Context>(fixedText.length - 1).fill('fixed'));
    else if (line[at] === CLOSING_CHAR[context]) stack.pop();
    else if (opened) stack.push(opened);
  }

  return contexts;
}

function fixedTextAt(line: string, at: number, context: Context): string | undefined {
  if (context === 'single') return undefined;
  if (context === 'double') return matchAt(FIXED, line, at);
  return matchAt(FIXED, line, at) ?? matchAt(FIXED_IF_PLAIN, line, at);
}

function matchAt(stickyPattern: RegExp, text: string, at: number): string | undefined {
  stickyPattern.lastIndex = at;
  return stickyPattern.exec(text)?.[0];
}

function contextOpenedAt(line: string, at: number, context: Context): Context | undefined {
  const char = line[at];
  // `$(` starts unquoted text again, even inside double quotes.
  if (context === 'double' && char === '(' && line[at - 1] === '$') return 'plain';
  if (context !== 'plain') return undefined;

  if (char === "'") return 'single';
  if (char === '"') return 'double';
  return char === '(' ? 'plain' : undefined;
}

/** Returns the offsets at which `name` stands on its own, and not as a part of a longer name. */
function placesOf(name: string, text: string): number[] {
  const pattern = `(?<![\\w.])${name.replace(/\W/g, '\\$&')}(?![\\w-]|\\.\\w)`;
  return [...text.matchAll(new RegExp(pattern, 'g'))].map(({ index }) => index);
}

/** Replaces a host's name in a sentence. */
export function withName(text: string, name: string, replacement: string): string {
  return replaceName(text, name, () => replacement);
}

/** Replaces a host's name in a command line by the variable `host`. */
export function withHostVariable(line: string, name: string): string {
  const contexts = contextsOf(line);
  const words = { plain: '"$host"', double: '${host}', single: `'"$host"'`, fixed: name };
  return replaceName(line, name, (at) => words[contexts[at]!]);
}

function replaceName(text: string, name: string, wordAt: (at: number) => string): string {
  return placesOf(name, text).reduceRight(
    (rest, at) => rest.slice(0, at) + wordAt(at) + rest.slice(at + name.length),
    text,
  );
}

/**
 * Breaks a line into lines of at most `columns`, at a blank if there is one. Later lines begin with `indent`. A text of
 * several lines is left alone, since it may have a here-document. If there is no place to break, the rest stays too
 * long.
 */
export function folded(line: string, columns: number, indent: string): string {
  if (line.length <= columns || line.includes('\n')) return line;

  const contexts = contextsOf(line);
  const lines: string[] = [];
  let from = 0;
  let lead = '';

  while (lead.length + line.length - from > columns) {
    const remainder = line.slice(from);
    const maxLength = columns - lead.length - COLUMNS_RESERVED_FOR_CONTINUATION;
    const lineBreak = findBreak(remainder, contexts.slice(from), maxLength, columns);
    if (!lineBreak) break;

    const { at, continuation, quote } = lineBreak;
    lines.push(lead + remainder.slice(0, at) + continuation);

    // A word continues without an indent, since that would split or change it.
    const isAtBlank = quote === undefined;
    from += isAtBlank ? at + 1 : at;
    lead = isAtBlank ? indent : quote;
  }

  return [...lines, lead + line.slice(from)].join('\n');
}

/**
 * Returns the last place within `maxLength`, of the first kind that exists:
 * 1. An unquoted blank after `|`, `&&` or `||`, beyond a third of `columns`. This needs no backslash.
 * 2. Any unquoted blank.
 * 3. Any place that is not `fixed`.
 */
function findBreak(
  text: string,
  contexts: readonly Context[],
  maxLength: number,
  columns: number,
): LineBreak | undefined {
  const offsets = Array.from({ length: maxLength }, (_, index) => index + 1);
  const blanks = offsets.filter((at) => text[at] === ' ' && contexts[at] === 'plain');
  const followsOperator = (at: number) => ENDS_WITH_OPERATOR.test(text.slice(0, at));

  const blank = blanks.findLast((at) => at > columns / 3 && followsOperator(at)) ?? blanks.at(-1);
  if (blank !== undefined) return { at: blank, continuation: followsOperator(blank) ? '' : ' \\' };

  const inWord = offsets.findLast((at) => contexts[at] !== 'fixed');
  if (inWord === undefined) return undefined;

  // A backslash is literal inside single quotes, so close them before the break.
  const quote = contexts[inWord] === 'single' ? "'" : '';
  return { at: inWord, continuation: `${quote}\\`, quote };
}

/** Breaks a text at blanks into lines of at most `columns`. */
export function wrapped(text: string, columns: number): string[] {
  return text.match(new RegExp(`\\S.{0,${columns - 1}}(?= |$)|\\S+`, 'g')) ?? [];
}
