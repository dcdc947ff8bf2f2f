/**
 * Detects module-level state in a plugin, which would outlive the simulated processes. It scans the source text, and
 * reports only definite cases: top-level variables, and a `Map`, `Set` or array that a function later modifies.
 */

export interface ModuleState {
  /** Starts at 1. */
  readonly line: number;
  /** Starts at 1. */
  readonly column: number;
  /** Describes the declaration for a message: `let count`. */
  readonly what: string;
}

interface Declaration {
  readonly offset: number;
  readonly what: string;
}

export function findModuleState(source: string): readonly ModuleState[] {
  const code = blankNonCode(source);
  const depths = depthsOf(code);

  const locate = (offset: number, what: string): ModuleState => {
    const before = code.slice(0, offset).split('\n');
    return { line: before.length, column: (before.at(-1) ?? '').length + 1, what };
  };

  return [...topLevelVariables(code, depths), ...mutatedContainers(code, depths)]
    .sort((a, b) => a.offset - b.offset)
    .map(({ offset, what }) => locate(offset, what));
}

function topLevelVariables(code: string, depths: readonly number[]): Declaration[] {
  const declarations: Declaration[] = [];
  for (const match of code.matchAll(/(?<![\w$.])(let|var)\s+([\w$]+)/g)) {
    const isAmbient = /\bdeclare\s+$/.test(code.slice(0, match.index));
    if (depths[match.index] !== 0 || isAmbient) continue;
    declarations.push({ offset: match.index, what: `\`${match[1]} ${match[2]}\`` });
  }
  return declarations;
}

function mutatedContainers(code: string, depths: readonly number[]): Declaration[] {
  const declarations: Declaration[] = [];
  // `const NAME`, an optional type, and a value that starts with `[`, `{`, `new Map` or the like.
  const containers =
    /(?<![\w$.])const\s+([\w$]+)\s*(?::[^=;]*)?=\s*(new\s+(Map|Set|WeakMap|WeakSet|Array)\b|\[|\{)/g;
  for (const match of code.matchAll(containers)) {
    const [, name = '', start = '', className] = match;
    if (depths[match.index] !== 0 || !isMutated(code, depths, name)) continue;
    const kind = { '[': 'list', '{': 'object' }[start] ?? `\`${className}\``;
    declarations.push({ offset: match.index, what: `the ${kind} \`${name}\`` });
  }
  return declarations;
}

const MUTATING_METHODS = 'set|add|delete|clear|push|pop|shift|unshift|splice|fill';

/** Whether any function mutates the named collection. Top-level code may fill it while the module loads. */
function isMutated(code: string, depths: readonly number[], name: string): boolean {
  const escaped = name.replace(/\$/g, '\\$&');
  // Skip a name that is declared more than once: resolving the scopes would need a compiler.
  const declarations = code.match(new RegExp(`\\b(const|let|var)\\s+${escaped}\\b`, 'g')) ?? [];
  const parameter = new RegExp(`[(,]\\s*${escaped}\\s*(:[^,()]*)?[,)][^;{]*(=>|\\{)`);
  if (declarations.length > 1 || parameter.test(code)) return false;
  // A mutating call (`name.push(`), or a write to a direct member (`name.x = 1`, `name[i] += 1`, `name.x++`).
  const mutations = new RegExp(
    `(?<![\\w$.])${escaped}(\\.(${MUTATING_METHODS})\\s*\\(|(\\.[\\w$]+|\\[[^\\]]*\\])\\s*([-+*/|&^]?=(?![=>])|\\+\\+|--))`,
    'g',
  );
  // Any code inside brackets is assumed to be in a function.
  return [...code.matchAll(mutations)].some(({ index }) => (depths[index] ?? 0) > 0);
}

/** Returns the bracket nesting depth at each character. */
function depthsOf(code: string): readonly number[] {
  let depth = 0;
  return Array.from({ length: code.length }, (_, at) => {
    const character = code[at] ?? '';
    if ('([{'.includes(character)) return depth++;
    if (')]}'.includes(character)) depth = Math.max(0, depth - 1);
    return depth;
  });
}

/** Matches the tokens after which `/` starts a regular expression rather than a division. */
const BEFORE_REGEXP = /(^|[=(,[{;:!&|?+\-*%<>~^]|\breturn|\btypeof|\bcase|=>)\s*$/;
const LOOKBEHIND_CHARS = 40;

/** Replaces comments, strings and regular expressions with spaces, preserving all offsets and line numbers. */
function blankNonCode(source: string): string {
  // In order: a line comment, a block comment, '…', "…", a template literal, and a regular expression.
  const tokens =
    /\/\/[^\n]*|\/\*[\s\S]*?\*\/|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|\$\{(?:[^{}]|\{[^{}]*\})*\}|[^`\\])*`|\/(?![*/])(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\[\n])+\/[a-z]*/g;

  let code = '';
  let copiedUpTo = 0;
  for (let match = tokens.exec(source); match; match = tokens.exec(source)) {
    const [token] = match;
    const before = code + source.slice(copiedUpTo, match.index);
    const looksLikeRegExp = /^\/(?![/*])/.test(token);
    if (looksLikeRegExp && !BEFORE_REGEXP.test(before.slice(-LOOKBEHIND_CHARS))) {
      // The slash was a division, so scan again from the character after it.
      tokens.lastIndex = match.index + 1;
      continue;
    }
    code = before + token.replace(/[^\n]/g, ' ');
    copiedUpTo = match.index + token.length;
  }

  return code + source.slice(copiedUpTo);
}
