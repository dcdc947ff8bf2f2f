/** Runs a script of sed over lines. */

import { CommandError, NotModelled } from '../lib/errors.ts';
import { type Matcher, replaceMatches, SPLIT_CHARACTER } from '../lib/matcher.ts';
import { fillReplacement } from './escapes.ts';
import type { InputLine, LineEnd, Output, Space } from './lines.ts';
import { formatListing } from './listing.ts';
import { type Cursor, Selection } from './selection.ts';
import type { Action, SedCommand, Substitution } from './tree.ts';

/** A loop that never ends would take no simulated time, so nothing else could stop it. */
const MAX_JUMPS_PER_LINE = 100_000;
const MAX_SPACE_LENGTH = 2 ** 26;
const EMPTY: Space = { text: '', hasNewline: true };

/** How a cycle ends. `restart` runs the script again without reading a line. */
type Ending = 'print' | 'delete' | 'restart';

export interface EditorOptions {
  readonly isQuiet: boolean;
  readonly lineEnd: LineEnd;
  /** The content of a file for `r`. */
  read(path: string): string;
  /** The destination of `w`. */
  outputTo(path: string): Output;
  reportSimplification(name: string): void;
}

function spaceOf(text: string, hasNewline: boolean): Space {
  if (text.length > MAX_SPACE_LENGTH) throw new NotModelled('a pattern space of this size');
  return { text, hasNewline };
}

/** Edits one stream: all files together, or one file with `-i` or `-s`. */
export class Editor implements Cursor {
  lineNumber = 0;
  /** Set by `q` and `Q`. */
  exitCode: number | undefined;
  private pattern = EMPTY;
  private hold = EMPTY;
  private appended: string[] = [];
  private hasSubstituted = false;
  private lastMatcher: Matcher | undefined;
  private jumps = 0;
  /** To test `$`, sed opens the next file, whose name `F` then prints. */
  private hasLookedAhead = false;
  private readonly selection = new Selection(this);

  constructor(
    private readonly commands: readonly SedCommand[],
    private readonly lines: readonly InputLine[],
    private readonly output: Output,
    private readonly options: EditorOptions,
  ) {}

  get isLastLine(): boolean {
    this.hasLookedAhead = true;
    return this.lineNumber === this.lines.length;
  }

  matches(matcher: Matcher | undefined): boolean {
    return this.resolve(matcher).test(this.pattern.text);
  }

  run(): void {
    while (!this.isLastLine && this.exitCode === undefined) {
      this.pattern = this.readLine();

      let ending = this.runScript();
      while (ending === 'restart') {
        this.countJump();
        ending = this.runScript();
      }

      if (ending === 'print') this.autoprint();
      if (ending === 'print' && this.exitCode !== undefined) this.output.write('');
      this.flushAppended();
    }
  }

  private runScript(): Ending {
    for (let at = 0; at < this.commands.length; at += 1) {
      const command = this.commands[at]!;
      const { action, isNegated, target = at } = command;

      if (this.selection.selects(command) === isNegated) {
        if (action.name === '{') at = target;
      } else if (this.branches(action)) {
        this.countJump();
        at = target;
      } else {
        const ending = this.execute(command);
        if (ending) return ending;
      }
    }

    return 'print';
  }

  private branches({ name }: Action): boolean {
    if (name !== 't' && name !== 'T') return name === 'b';

    const { hasSubstituted } = this;
    this.hasSubstituted = false;
    return hasSubstituted === (name === 't');
  }

  private execute(command: SedCommand): Ending | undefined {
    const { action } = command;
    switch (action.name) {
      case 'c':
        if (!this.selection.isOpen(command)) this.insert(action.text);
        return 'delete';
      case 'd':
        return 'delete';
      case 'D':
        return this.deleteFirstLine();
      case 'n':
      case 'N':
        if (this.isLastLine) return 'print';
        this.advance(action.name);
        return undefined;
      case 'q':
        this.exitCode = action.code;
        return 'print';
      case 'Q':
        this.exitCode = action.code;
        this.appended = [];
        return 'delete';
      default:
        this.edit(action);
        this.print(action);
        return undefined;
    }
  }

  /** The commands that change the pattern space or the hold space. */
  private edit(action: Action): void {
    const { pattern, hold } = this;
    switch (action.name) {
      case 's':
        this.substitute(action);
        break;
      case 'y':
        this.setText([...pattern.text].map((char) => action.mapping.get(char) ?? char).join(''));
        break;
      case 'z':
        this.setText('');
        break;
      case 'g':
        this.pattern = hold;
        break;
      case 'G':
        this.pattern = this.join(pattern, hold);
        break;
      case 'h':
        this.hold = pattern;
        break;
      case 'H':
        this.hold = this.join(hold, pattern);
        break;
      case 'x':
        [this.pattern, this.hold] = [hold, pattern];
        break;
    }
  }

  /** The commands that only produce output. */
  private print(action: Action): void {
    const { pattern, output } = this;
    const { lineEnd } = this.options;

    switch (action.name) {
      case 'p':
        output.writeLine(pattern);
        break;
      case 'P': {
        const end = pattern.text.indexOf(lineEnd);
        output.writeLine(
          end < 0 ? pattern : { text: pattern.text.slice(0, end), hasNewline: true },
        );
        break;
      }
      case 'l':
        output.write(formatListing(pattern.text, action.width, lineEnd));
        break;
      case '=':
        output.write(`${this.lineNumber}${lineEnd}`);
        break;
      case 'F':
        output.write(`${this.currentPath()}${lineEnd}`);
        break;
      case 'i':
        this.insert(action.text);
        break;
      case 'a':
        this.appended.push(action.text);
        break;
      case 'r':
        this.appended.push(this.options.read(action.path));
        break;
      case 'w':
        this.options.outputTo(action.path).writeLine(pattern);
        break;
    }
  }

  private currentPath(): string {
    const next = this.hasLookedAhead ? this.lines[this.lineNumber] : undefined;
    return (next ?? this.lines[this.lineNumber - 1]!).path;
  }

  private substitute(substitution: Substitution): void {
    const { matcher, replacement, occurrence, isGlobal, prints, path } = substitution;
    const { text } = this.pattern;
    const all = [...this.resolve(matcher).findAll(text)];
    const chosen = all.slice(occurrence - 1, isGlobal ? undefined : occurrence);
    if (chosen.length === 0) return;

    const insertsLater = (isGlobal || occurrence > 1) && replacement !== '';
    if (insertsLater && this.resolve(matcher).maySplitCharacter(text, all))
      this.options.reportSimplification(SPLIT_CHARACTER);

    this.setText(replaceMatches(text, chosen, (match) => fillReplacement(replacement, match)));
    this.hasSubstituted = true;

    if (prints) this.output.writeLine(this.pattern);
    if (path) this.options.outputTo(path).writeLine(this.pattern);
  }

  private deleteFirstLine(): Ending {
    const end = this.pattern.text.indexOf(this.options.lineEnd);
    if (end < 0) return 'delete';

    this.setText(this.pattern.text.slice(end + 1));
    return 'restart';
  }

  private advance(name: 'n' | 'N'): void {
    if (name === 'n') this.autoprint();
    this.flushAppended();

    const line = this.readLine();
    this.pattern = name === 'N' ? this.join(this.pattern, line) : line;
  }

  private readLine(): Space {
    this.hasSubstituted = false;
    this.jumps = 0;
    this.hasLookedAhead = false;
    this.lineNumber += 1;
    return this.lines[this.lineNumber - 1]!;
  }

  private join(first: Space, second: Space): Space {
    return spaceOf(first.text + this.options.lineEnd + second.text, second.hasNewline);
  }

  /** Unlike the text of `a`, that of `i` and `c` ends as a line of the input does. */
  private insert(text: string): void {
    this.output.write(text.replace(/\n$/, this.options.lineEnd));
  }

  private setText(text: string): void {
    this.pattern = spaceOf(text, this.pattern.hasNewline);
  }

  private autoprint(): void {
    if (!this.options.isQuiet) this.output.writeLine(this.pattern);
  }

  private flushAppended(): void {
    for (const text of this.appended.splice(0)) this.output.write(text);
  }

  private resolve(matcher: Matcher | undefined): Matcher {
    this.lastMatcher = matcher ?? this.lastMatcher;
    if (this.lastMatcher) return this.lastMatcher;
    throw new CommandError('-e expression #1, char 0: no previous regular expression');
  }

  private countJump(): void {
    this.jumps += 1;
    if (this.jumps > MAX_JUMPS_PER_LINE) throw new NotModelled('a loop that reads no input');
  }
}
