/** Rewrites a command line without changing what bash makes of it: folds it, or puts a variable in place of a name. */

/** `fixed` is where nothing may be inserted: an escape, `$'…'`, `${…}`, `$((…))`, a comment or backticks. */
type Context = 'plain' | 'single' | 'double' | 'fixed';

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
  // The stack of open quotes and parentheses. `$(` starts unquoted text again, even inside double quotes.
  const stack: Context[] = ['plain'];
  while (contexts.length < line.length) {
    const [at, context] = [contexts.length, stack.at(-1)!];
    const patterns =
      context === 'single' ? [] : context === 'plain' ? [FIXED, FIXED_IF_PLAIN] : [FIXED];
    const [fixedText = ''] = patterns.flatMap((pattern) => {
      pattern.lastIndex = at;
      return pattern.exec(line)?.[0] ?? [];
    });
    const char = line[at];

    // Nothing may be inserted directly after a `$`, as in `$(`, except inside single quotes.
    contexts.push(line[at - 1] === '$' && context !== 'single' ? 'fixed' : context);
    if (fixedText) contexts.push(...Array<Context>(fixedText.length - 1).fill('fixed'));
    else if (char === CLOSING_CHAR[context]) {
      if (stack.length > 1) stack.pop();
    } else if (context === 'plain' && /['"]/.test(char!))
      stack.push(char === "'" ? 'single' : 'double');
    else if (
      char === '(' &&
      (context === 'plain' || (context === 'double' && line[at - 1] === '$'))
    )
      stack.push('plain');
  }

  return contexts;
}

/** Returns the offsets at which `name` stands on its own, and not as a part of a longer name. */
function placesOf(name: string, text: string): number[] {
  const pattern = `(?<![\\w.])${name.replace(/\W/g, '\\$&')}(?![\\w-]|\\.\\w)`;
  return [...text.matchAll(new RegExp(pattern, 'g'))].map(({ index }) => index);
}

/** Replaces a host's name in a sentence. */
export function withName(text: string, name: string, other: string): string {
  return replaced(text, name, () => other);
}

/** Replaces a host's name in a command line by the variable `host`. */
export function withHostVariable(line: string, name: string): string {
  const contexts = contextsOf(line);
  const words = { plain: '"$host"', double: '${host}', single: `'"$host"'`, fixed: name };
  return replaced(line, name, (at) => words[contexts[at]!]);
}

function replaced(text: string, name: string, wordAt: (at: number) => string): string {
  return placesOf(name, text).reduceRight(
    (rest, at) => rest.slice(0, at) + wordAt(at) + rest.slice(at + name.length),
    text,
  );
}

/**
 * Breaks a line into lines of at most `columns`, at a blank if there is one. Later lines begin with `indent`. A text of
 * several lines is left alone, since it may have a here-document.
 *
 * It takes the last place that fits, of the first kind that exists:
 * 1. An unquoted blank after `|`, `&&` or `||`, beyond a third of the width. This needs no backslash.
 * 2. Any unquoted blank.
 * 3. Any place that is not `fixed`. The next line is not indented, since that would split or change the word.
 *
 * Single quotes are closed before a break and reopened after it, since a backslash is literal inside them. If there is
 * no place to break, the rest stays too long.
 */
export function folded(line: string, columns: number, indent: string): string {
  if (line.length <= columns || line.includes('\n')) return line;

  const contexts = contextsOf(line);
  const lines: string[] = [];
  let [from, lead] = [0, ''];

  while (lead.length + line.length - from > columns) {
    const fittingOffsets = Array.from(
      { length: columns - lead.length - COLUMNS_RESERVED_FOR_CONTINUATION },
      (_, at) => from + at + 1,
    );

    const blanks = fittingOffsets.filter((at) => line[at] === ' ' && contexts[at] === 'plain');
    const afterOperator = blanks.findLast((at) => /( \||&&|\|\|)$/.test(line.slice(from, at)));
    const preferredBlank = [afterOperator, blanks.at(-1)].find(
      (at) => at && at - from > columns / 3,
    );
    const at =
      preferredBlank ?? blanks.at(-1) ?? fittingOffsets.findLast((at) => contexts[at] !== 'fixed');
    if (at === undefined) break;

    const isBlank = blanks.includes(at);
    const quote = contexts[at] === 'single' ? "'" : '';
    const continuation = at === afterOperator ? '' : isBlank ? ' \\' : `${quote}\\`;
    lines.push(lead + line.slice(from, at) + continuation);
    [from, lead] = isBlank ? [at + 1, indent] : [at, quote];
  }

  return [...lines, lead + line.slice(from)].join('\n');
}

/** Breaks a text at blanks into lines of at most `columns`. */
export function wrapped(text: string, columns: number): string[] {
  return text.match(new RegExp(`\\S.{0,${columns - 1}}(?= |$)|\\S+`, 'g')) ?? [];
}
