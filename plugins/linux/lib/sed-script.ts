/** The scripts of sed: addresses, and the commands s, d, p, q, =, a, i and c. */

import { CommandError, NotModelled } from './errors.ts';
import { PatternError, translateRegex } from './posix-regex.ts';

type Address = number | '$' | RegExp;

export interface SedCommand {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly negated: boolean;
  readonly name: string;
  /** The text of `a`, `i` and `c`. */
  readonly text: string;
  readonly replace?: (line: string) => string | undefined;
  readonly prints?: boolean;
}

/** @throws UsageError, NotModelled */
export function parseSedScript(script: string, extended: boolean): SedCommand[] {
  const reader = new Reader(script, extended);
  const commands: SedCommand[] = [];
  while (reader.skip()) commands.push(reader.command());
  return commands;
}

/** Applies the commands to all lines. */
export function editLines(
  lines: readonly string[],
  commands: readonly SedCommand[],
  quiet: boolean,
): string {
  const output: string[] = [];
  const open = new Set<SedCommand>();
  for (const [index, original] of lines.entries()) {
    let line: string | undefined = original;
    const after: string[] = [];
    let ends = false;
    for (const command of commands) {
      if (line === undefined || ends) break;
      const place = { line, number: index + 1, isLast: index === lines.length - 1 };
      if (matchesAddress(command, place, open) === command.negated) continue;
      if (command.replace) {
        const replaced = command.replace(line);
        if (replaced === undefined) continue;
        line = replaced;
        if (command.prints) output.push(line);
      } else if (command.name === 'p') output.push(line);
      else if (command.name === '=') output.push(String(index + 1));
      else if (command.name === 'a') after.push(command.text);
      else if (command.name === 'i') output.push(command.text);
      else if (command.name === 'q') ends = true;
      else {
        if (command.name === 'c' && !open.has(command)) output.push(command.text);
        line = undefined;
      }
    }
    if (line !== undefined && !quiet) output.push(line);
    output.push(...after);
    if (ends) break;
  }
  return output.map((line) => `${line}\n`).join('');
}

interface Place {
  readonly line: string;
  readonly number: number;
  readonly isLast: boolean;
}

function matchesAddress(command: SedCommand, place: Place, open: Set<SedCommand>): boolean {
  const { from, to } = command;
  if (from === undefined) return true;
  const meets = (address: Address): boolean => {
    if (address === '$') return place.isLast;
    return typeof address === 'number' ? address === place.number : address.test(place.line);
  };
  if (to === undefined) return meets(from);
  if (open.has(command)) {
    if (typeof to === 'number' ? place.number >= to : meets(to)) open.delete(command);
    return true;
  }
  if (!meets(from)) return false;
  if (typeof to !== 'number' || to > place.number) open.add(command);
  return true;
}

class Reader {
  private at = 0;

  constructor(
    private readonly script: string,
    private readonly extended: boolean,
  ) {}

  /** Skips blanks and separators. @returns whether a command follows */
  skip(): boolean {
    this.match(/^[\s;]*/);
    return this.at < this.script.length;
  }

  command(): SedCommand {
    const from = this.address();
    let to: Address | undefined;
    if (this.take(',')) to = this.address() ?? this.fail("unexpected `,'");
    const negated = this.take('!');
    const name = this.script[this.at++] ?? this.fail('missing command');
    const base = { from, to, negated, name, text: '' };
    if (name === 's') return { ...base, ...this.substitution() };
    if (/[aic]/.test(name))
      return { ...base, text: this.match(/^[^\n]*/).replace(/^\s*\\?\s*/, '') };
    if (!/[dpq=]/.test(name)) throw new NotModelled(`command ${name}`);
    this.expectEnd();
    return base;
  }

  private address(): Address | undefined {
    const digits = this.match(/^\d*/);
    if (digits !== '') return Number(digits);
    if (this.take('$')) return '$';
    return this.take('/') ? this.regex(this.until('/'), '') : undefined;
  }

  private substitution(): Pick<SedCommand, 'replace' | 'prints'> {
    const delimiter = this.script[this.at++] ?? this.fail("unterminated `s' command");
    const pattern = this.until(delimiter);
    const replacement = this.until(delimiter);
    const given = this.match(/^[gIip\d]*/);
    this.expectEnd();
    const regex = this.regex(pattern, /i/i.test(given) ? 'gi' : 'g');
    const first = Number(/\d+/.exec(given)?.[0] ?? 1);
    const all = given.includes('g');
    const replace = (line: string): string | undefined => {
      let count = 0;
      let isChanged = false;
      const changed = line.replace(regex, (whole: string, ...groups: unknown[]) => {
        count += 1;
        if (count < first || (count > first && !all)) return whole;
        isChanged = true;
        return fill(replacement, [whole, ...groups]);
      });
      return isChanged ? changed : undefined;
    };
    return { replace, prints: given.includes('p') };
  }

  private regex(pattern: string, flags: string): RegExp {
    try {
      return new RegExp(translateRegex(pattern, this.extended ? 'extended' : 'basic'), `${flags}u`);
    } catch (error) {
      if (error instanceof PatternError) this.fail(error.message);
      throw error;
    }
  }

  /** Reads up to the delimiter. A backslash escapes it. */
  private until(delimiter: string): string {
    let text = '';
    for (;;) {
      const char = this.script[this.at++] ?? this.fail("unterminated `s' command");
      if (char === delimiter) return text;
      if (char !== '\\') text += char;
      else {
        const next = this.script[this.at++] ?? '';
        text += next === delimiter ? next : `\\${next}`;
      }
    }
  }

  /** Consumes the text that `pattern` matches at the position. */
  private match(pattern: RegExp): string {
    const text = pattern.exec(this.script.slice(this.at))?.[0] ?? '';
    this.at += text.length;
    return text;
  }

  private expectEnd(): void {
    if (/^[ \t]*[^\s;}]/.test(this.script.slice(this.at)))
      this.fail('extra characters after command');
  }

  private take(char: string): boolean {
    if (this.script[this.at] !== char) return false;
    this.at += 1;
    return true;
  }

  private fail(reason: string): never {
    throw new CommandError(`-e expression #1, char ${this.at}: ${reason}`);
  }
}

/** Expands `&`, `\1` and escapes in the replacement string of an `s` command. */
function fill(replacement: string, groups: readonly unknown[]): string {
  return replacement.replace(/\\([\s\S])|&/g, (whole, escaped?: string) => {
    if (whole === '&') return String(groups[0]);
    if (/\d/.test(escaped ?? '')) {
      const group = groups[Number(escaped)];
      return typeof group === 'string' ? group : '';
    }
    return { n: '\n', t: '\t' }[escaped ?? ''] ?? escaped ?? '';
  });
}
