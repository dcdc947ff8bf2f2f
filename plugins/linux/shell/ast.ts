/**
 * The syntax tree of the shell, as plain data, so that it can be passed to another process (see
 * fork.ts). It follows the grammar of the POSIX standard, "Shell Command Language".
 */

/** Parsed shell source, with one entry per line, because bash reads and runs line by line. */
export interface Script {
  readonly lines: readonly List[];
}

/** `a; b & c`: commands separated by `;` or `&`. */
export interface List {
  readonly items: readonly ListItem[];
}

export interface ListItem {
  readonly chain: Chain;
  readonly background: boolean;
}

/** `a && b || c`, from left to right. `text` is the source, for `jobs` and job notices. */
export interface Chain {
  readonly first: Pipeline;
  readonly rest: readonly { readonly when: '&&' | '||'; readonly pipeline: Pipeline }[];
  readonly text: string;
}

export interface Pipeline {
  readonly negated: boolean;
  /** Set by `time`; `posix` for `time -p`. */
  readonly timed?: 'usual' | 'posix';
  readonly commands: readonly Command[];
}

export type Command =
  | SimpleCommand
  | Group
  | If
  | For
  | While
  | Case
  | Conditional
  | Arithmetic
  | CountingFor
  | FunctionDefinition;

interface CommandBase {
  readonly redirects: readonly Redirect[];
  /** Line number in the text, from 1, for error messages. */
  readonly line: number;
  readonly text: string;
}

export interface SimpleCommand extends CommandBase {
  readonly kind: 'simple';
  readonly assignments: readonly Assignment[];
  readonly words: readonly Word[];
  /** The arrays of `local NAME=(…)`, assigned after the command. */
  readonly arrays?: readonly Assignment[];
  /** Set by `command`, so that a function can wrap the program of its own name. */
  readonly skipsFunctions?: true;
}

/** `{ … }` or `( … )` */
export interface Group extends CommandBase {
  readonly kind: 'group' | 'subshell';
  readonly body: Script;
}

export interface If extends CommandBase {
  readonly kind: 'if';
  readonly branches: readonly { readonly condition: Script; readonly body: Script }[];
  readonly otherwise: Script | undefined;
}

export interface For extends CommandBase {
  readonly kind: 'for';
  readonly variable: string;
  /** Undefined without `in`: the loop uses the positional parameters. */
  readonly words: readonly Word[] | undefined;
  readonly body: Script;
}

export interface While extends CommandBase {
  readonly kind: 'while';
  /** True for `until`, false for `while`. */
  readonly until: boolean;
  readonly condition: Script;
  readonly body: Script;
}

/** `case word in a|b) …;; esac` */
export interface Case extends CommandBase {
  readonly kind: 'case';
  readonly word: Word;
  readonly branches: readonly CaseBranch[];
}

export interface CaseBranch {
  readonly patterns: readonly Word[];
  readonly body: Script;
  /** `;&` runs the next body, `;;&` tries the next patterns. */
  readonly end: ';;' | ';&' | ';;&';
}

/** `[[ … ]]` */
export interface Conditional extends CommandBase {
  readonly kind: 'conditional';
  readonly condition: Condition;
}

export type Condition =
  | { readonly kind: 'and' | 'or'; readonly left: Condition; readonly right: Condition }
  /** `resemblesPattern` is for `!(…)` without a blank, which `extglob` turns into a word. */
  | { readonly kind: 'not'; readonly operand: Condition; readonly resemblesPattern: boolean }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Word }
  | {
      readonly kind: 'binary';
      readonly operator: string;
      readonly left: Word;
      readonly right: Word;
    };

/** `((…))` */
export interface Arithmetic extends CommandBase {
  readonly kind: 'arithmetic';
  readonly expression: Word;
}

/** `for ((first; condition; next))` */
export interface CountingFor extends CommandBase {
  readonly kind: 'counting for';
  readonly first: Word;
  readonly condition: Word;
  readonly next: Word;
  readonly body: Script;
}

export interface FunctionDefinition extends CommandBase {
  readonly kind: 'function';
  readonly name: string;
  readonly body: Command;
}

export interface Assignment {
  readonly name: string;
  /** `NAME+=value` */
  readonly appends?: true;
  /** `NAME[index]=value` */
  readonly index?: Word;
  /** `NAME=(…)` */
  readonly elements?: readonly Word[];
  readonly value: Word;
}

/** A redirection. A command has them in source order. */
export type Redirect = RedirectOperation & {
  /** `{name}> file`: the shell chooses the descriptor, and stores its number in this variable. */
  readonly variable?: string;
  /** Set if this `2>&1` was written in a way that only bash knows. */
  readonly bashSpelling?: '|&';
};

type RedirectOperation =
  | { readonly kind: 'write' | 'clobber' | 'append'; readonly fd: number; readonly target: Word }
  | { readonly kind: 'read' | 'update'; readonly fd: number; readonly target: Word }
  /** `from` expands to a number, or to `-`, which closes `fd`. */
  | { readonly kind: 'duplicate'; readonly fd: number; readonly from: Word }
  | { readonly kind: 'both'; readonly append: boolean; readonly target: Word }
  /** A here-document or here-string. `body` is already parsed for expansion. */
  | { readonly kind: 'text'; readonly fd: number; readonly body: Word; readonly newline: boolean };

export interface Word {
  readonly parts: readonly WordPart[];
}

export type WordPart = WordPartContent & {
  /** Set if the part was written in a way that only bash knows. */
  readonly bashSpelling?: "$'…'" | '$"…"' | '$[…]';
};

type WordPartContent =
  /** Unquoted: subject to tilde, brace and pathname expansion. */
  | { readonly kind: 'text'; readonly text: string }
  /** Quoted in any way: taken literally. */
  | { readonly kind: 'quoted'; readonly text: string }
  | { readonly kind: 'double'; readonly parts: readonly WordPart[] }
  | Parameter
  | { readonly kind: 'command'; readonly body: Script }
  /** `<(…)`, or `>(…)` with `readsOutput` */
  | { readonly kind: 'process'; readonly body: Script; readonly readsOutput?: true }
  /** `$((…))`, already parsed for expansion. */
  | { readonly kind: 'arithmetic'; readonly expression: Word };

/** `$name`, `${name}`, `${name:-word}`, `${#name}`. */
export interface Parameter {
  readonly kind: 'parameter';
  readonly name: string;
  /** `${name[@]}`, `${name[1]}`. */
  readonly index?: '@' | '*' | Word;
  /** `${!name}` */
  readonly isIndirect?: true;
  /** `$name` directly before a part of a brace expansion, which can make the name longer. */
  readonly isOpenEnded?: true;
  readonly operator?: ParameterOperator;
  readonly operand?: Word;
  /** The text after the second `/` or `:`. */
  readonly second?: Word;
}

/** The operators of `${name…}`, longest first. `:` starts `${name:offset:length}`. */
export const PARAMETER_OPERATORS = [
  ...([':-', ':=', ':+', ':?', '##', '%%', '//', '/#', '/%', '^^', ',,'] as const),
  ...(['-', '=', '+', '?', '#', '%', '/', '^', ',', ':'] as const),
] as const;

/** `length` is `${#name}`, `keys` is `${!name[@]}`, `names` is `${!prefix@}`, and `@` is a transformation such as `${name@Q}`. */
export type ParameterOperator =
  (typeof PARAMETER_OPERATORS)[number] | 'length' | 'keys' | 'names' | '@';

/** Returns a word's text if it has no quotes or expansions, and so could be a keyword; otherwise undefined. */
export function plainText(word: Word): string | undefined {
  if (word.parts.length === 0) return '';
  const [part] = word.parts;
  return word.parts.length === 1 && part?.kind === 'text' ? part.text : undefined;
}

/** The text of a word without expansions, with quotes removed; otherwise undefined. */
export function literalText(word: Word): string | undefined {
  let text = '';
  for (const part of word.parts) {
    if (part.kind === 'text' || part.kind === 'quoted') text += part.text;
    else if (part.kind === 'double') {
      const inner = literalText(part);
      if (inner === undefined) return undefined;
      text += inner;
    } else return undefined;
  }
  return text;
}

export function quotedWord(text: string): Word {
  return { parts: [{ kind: 'quoted', text }] };
}

/** A simple command whose words need no further expansion. */
export function literalCommand(
  words: readonly string[],
  line: number,
  text: string,
): SimpleCommand {
  return {
    kind: 'simple',
    assignments: [],
    words: words.map(quotedWord),
    redirects: [],
    line,
    text,
  };
}
