/**
 * Prepares scripts for a run without their real host. That host may take any branch, so there is a variant for each.
 * What a command prints there, or a variable inherits, is not known, and becomes a placeholder with a `$`.
 */

import { createHash } from 'node:crypto';
import { unique, uniqueBy } from '../../core/base/util/lists.ts';
import { type ShellWordPart, shellParts } from '../../report/redaction/shell-words.ts';
import {
  assignedName,
  type Branch,
  definesFunction,
  type Piece,
  type Statement,
} from './script-outline.ts';

/** The id of the variant in which the simulated shell decides each condition. */
export const AS_WRITTEN = '';
/** The function that is called in place of a sourced file that the user's files lack. */
export const MISSING_SOURCE = 'quorate_missing_source';
/** The variable whose placeholder prefixes the placeholder for a command's output. */
const OUTPUT = 'QUORATE_OUTPUT';
const TESTS = ['[', '[[', 'test'];
/** Commands whose arguments can affect nothing except which branch is taken. */
const READ_ONLY_COMMANDS = [...TESTS, 'echo', ':'];
const NAME = /[A-Za-z_]\w*/g;
const NAME_AFTER_DOLLAR = /(?<=\$\{?)[A-Za-z_]\w*/g;
const NAME_WITH_DEFAULT = /(?<=\$\{)\w+(?=:?[-=])/g;
const NUMBER_ASSIGNMENT = /^\w+="?\d+"?$/;
const ARITHMETIC = /\(\(.*?\)\)/gs;

export class ScriptVariants {
  private readonly pieces: readonly Piece[];
  private readonly assignments: readonly string[];
  /** The variables that commands such as `ulimit` get. */
  private readonly variablesUsedByCommands: readonly string[];

  constructor(private readonly statements: readonly Statement[]) {
    this.pieces = statements.flat();
    this.assignments = this.pieces.flatMap(({ words }) => words.filter(assignedName));
    this.variablesUsedByCommands = this.pieces
      .filter(
        ({ kind, words: [name = ''] }) =>
          kind !== 'assignment' && !READ_ONLY_COMMANDS.includes(name),
      )
      .flatMap(({ words }) => referencesIn(words.join(' ')));
  }

  /**
   * The text of each variant, by an id that stays the same while only assignments change.
   *
   * Apart from `AS_WRITTEN`, each variant forces one branch of one statement: it replaces the statement with the
   * assignments and `source` lines of that branch and the enclosing ones. If `if a; then X=1; else X=2; fi` is the
   * first branching statement, variant `0:2` has `X=1` in its place, `0:3` has `X=2`, and `0:1` has nothing.
   */
  texts(): Map<string, string> {
    const statementTexts = this.statements.map((statement) =>
      statement.map((piece) => this.textOf(piece)).join(''),
    );
    const texts = new Map([[AS_WRITTEN, statementTexts.join('')]]);

    for (const [number, statement] of this.statements.filter(hasBranches).entries()) {
      const effects = statement.filter(({ kind }) => kind === 'assignment' || kind === 'source');
      if (effects.length === 0 || definesFunction(statement)) continue;

      const branches = statement.map((piece) => piece.branch);
      for (const branch of uniqueBy(branches, String)) {
        const branchLines = effects
          .filter((piece) => leadsTo(piece.branch, branch))
          .map((piece) => `${this.textOf(piece)}\n`);
        texts.set(
          `${number}:${branch}`,
          statementTexts.with(this.statements.indexOf(statement), branchLines.join('')).join(''),
        );
      }
    }

    return texts;
  }

  /** Returns the parts of these statements whose effect does not show in the final variables. */
  commandsOf(statements: readonly Statement[]): string {
    const feedsCommand = (word: string) =>
      this.variablesUsedByCommands.includes(assignedName(word) ?? '');
    const pieces = statements.flatMap((statement) =>
      statement.filter(
        ({ kind, words }) =>
          kind !== 'assignment' || definesFunction(statement) || words.some(feedsCommand),
      ),
    );
    return pieces
      .map(({ words }) => words.join(' '))
      .filter((line) => line !== '\n' && line !== ';')
      .join('\n');
  }

  assignedNames(): string[] {
    return unique(this.assignments.flatMap((word) => assignedName(word) ?? []));
  }

  exportedNames(): string[] {
    const exports = this.pieces.filter(({ words }) => words[0] === 'export');
    return exports.flatMap(({ words }) => words.slice(1).map((word) => assignedName(word) ?? word));
  }

  /** The variables that get a placeholder. One that gets a default, by `${HEAP:-1g}` or after a test, stays unset. */
  inheritedNames(): string[] {
    const text = this.pieces.flatMap(({ words }) => words).join(' ');
    const withDefault: readonly string[] = text.match(NAME_WITH_DEFAULT) ?? [];
    const tests = this.pieces.filter(({ words: [name = ''] }) => TESTS.includes(name));
    const tested = tests.flatMap(({ words }) => referencesIn(words.join(' ')));
    // Keep a placeholder for `JAVA_HOME`, since scripts exit if it is unset.
    const setAfterTest = this.assignedNames().filter(
      (name) => tested.includes(name) && name !== 'JAVA_HOME',
    );
    const unset = [...withDefault, ...setAfterTest];
    return unique([OUTPUT, ...referencesIn(text)]).filter((name) => !unset.includes(name));
  }

  /**
   * The intermediate variables: those that are not exported and feed other variables, where their changes show. A
   * variable that occurs in two branching statements is excluded. No variant forces both, so its change might not show.
   */
  helperNames(): string[] {
    const exported = this.exportedNames();
    const branchingStatements = this.statements
      .filter(hasBranches)
      .map((statement) => statement.flatMap(({ words }) => words));
    return this.assignedNames().filter((name) => {
      const uses = (word: string) =>
        assignedName(word) !== name && referencesIn(word).includes(name);
      const mentions = branchingStatements.filter((words) =>
        words.some((word) => uses(word) || assignedName(word) === name),
      );
      return !exported.includes(name) && this.assignments.some(uses) && mentions.length <= 1;
    });
  }

  private textOf({ kind, tokens }: Piece): string {
    if (kind === 'source') return ` ${MISSING_SOURCE}`;
    return tokens
      .map((token) =>
        kind === 'assignment' && token.kind === 'word'
          ? this.withPlaceholders(token.parts)
          : token.raw,
      )
      .join('');
  }

  /**
   * Replaces each part that only the real host can evaluate, such as `$(hostname)`. The placeholder consists of a hash
   * of the part's text and the values of the variables that it uses, so it changes whenever either does.
   */
  private withPlaceholders(parts: readonly ShellWordPart[]): string {
    const texts = parts.map(({ kind, raw }) => {
      if (kind === 'braces') return `\${${this.withPlaceholders(shellParts(raw.slice(2)))}`;
      const inputs = referencesIn(raw);
      const needsHost =
        kind === 'command' ||
        (kind === 'arithmetic' && !inputs.every((name) => this.isNumber(name)));
      if (!needsHost) return raw;
      const id = createHash('sha1').update(raw).digest('hex');
      return `\${${OUTPUT}}${id}${inputs.map((name) => `\${${name}-}`).join('')}`;
    });
    return texts.join('');
  }

  private isNumber(name: string): boolean {
    const assignmentsToName = this.assignments.filter((word) => assignedName(word) === name);
    return (
      assignmentsToName.length > 0 &&
      assignmentsToName.every((word) => NUMBER_ASSIGNMENT.test(word))
    );
  }
}

function hasBranches(statement: Statement): boolean {
  return statement.some(({ branch }) => branch.length > 0);
}

/** Whether `outer` is the same branch as `inner`, or encloses it. */
function leadsTo(outer: Branch, inner: Branch): boolean {
  return outer.every((number, at) => inner[at] === number);
}

/** The variables that the text refers to, also without a `$` in arithmetic. */
function referencesIn(text: string): string[] {
  const arithmetic = text.match(ARITHMETIC)?.join() ?? '';
  return [...(text.match(NAME_AFTER_DOLLAR) ?? []), ...(arithmetic.match(NAME) ?? [])];
}
