/** Finds what a filter uses that jq 1.6 rejects. The filter is valid in jq 1.8. */

/** The functions that `builtins` lists only in jq 1.8, with their arities. */
const NEWER_FUNCTIONS = new Map(
  Object.entries({
    abs: 0,
    add: 1,
    debug: 1,
    have_decnum: 0,
    have_literal_numbers: 0,
    ltrim: 0,
    pick: 1,
    rtrim: 0,
    scan: 2,
    skip: 2,
    toboolean: 0,
    trim: 0,
    trimstr: 1,
  }),
);

const CODE_TOKEN = /#.*|\.\.|[.$@]?[a-zA-Z_][\w:]*(?<!:)|\d[\d.]*(e[-+]?\d+)?|\S/y;
/** The text of a string, up to its end or an interpolation. */
const STRING_PART = /(?:[^"\\]|\\[^(])*("|\\\()/y;
const STRING = '""';
const OPENING = ['(', '[', '{'];
const CLOSING = [')', ']', '}'];
/** In jq 1.6, a value of an object needs parentheses if it has one of these. */
const OPERATOR = /^([+*/%<>=]|and|or|if|try|reduce|foreach|as)$/;
/** The end of a term, after which `.[` is new, and `-` is an operator. */
const TERM_END = /^([.$]\w+|\d.*|""|[\])}?])$/;

export function findNewerFeature(filter: string): string | undefined {
  const tokens = tokenize(filter);
  const enclosing = enclosingBrackets(tokens);
  // As in `{trim: 1}` and `{trim}`.
  const isKey = (at: number) => enclosing[at] === '{' && ['{', ','].includes(tokens[at - 1]!);
  const isOwn = (name: string) =>
    tokens.some((token, at) => token === 'def' && definitionAt(tokens, at).includes(name));

  for (const [at, token] of tokens.entries()) {
    const [previous = '', next] = [tokens[at - 1], tokens[at + 1]];
    if (token === '@urid') return token;
    if (token === '.' && next === '[' && TERM_END.test(previous)) return '.name.[…]';
    if (isKey(at)) continue;

    const isOperator = OPERATOR.test(token) || (token === '-' && TERM_END.test(previous));
    if (isOperator && enclosing[at] === '{')
      return `{key: … ${token === next ? token + next : token} …}`;

    const arity = NEWER_FUNCTIONS.get(token);
    if (arity !== undefined && arity === arityAt(tokens, at) && !isOwn(token))
      return arity === 0 ? token : `${token}(${Array(arity).fill('…').join('; ')})`;
  }

  const count = (keyword: string) =>
    tokens.filter((token, at) => token === keyword && !isKey(at)).length;
  return count('if') > count('else') ? 'if … then … end' : undefined;
}

/** A string becomes one token, but the code of its interpolations stays, in parentheses. */
function tokenize(filter: string): string[] {
  const tokens: string[] = [];
  // For each open parenthesis, whether it began an interpolation.
  const isInterpolation: boolean[] = [];

  for (let at = 0; at < filter.length;) {
    CODE_TOKEN.lastIndex = at;
    const token = CODE_TOKEN.exec(filter)?.[0];
    at += token?.length ?? 1;
    if (token === undefined || token.startsWith('#')) continue;

    if (token !== '"') tokens.push(token);
    if (token === '(') isInterpolation.push(false);
    const isStringNext = token === '"' || (token === ')' && isInterpolation.pop());
    if (!isStringNext) continue;

    STRING_PART.lastIndex = at;
    const [part, end] = STRING_PART.exec(filter) ?? [filter.slice(at)];
    at += part.length;
    tokens.push(STRING);
    if (end !== '\\(') continue;
    tokens.push('(');
    isInterpolation.push(true);
  }
  return tokens;
}

/** The innermost open bracket after each token. */
function enclosingBrackets(tokens: readonly string[]): (string | undefined)[] {
  const open: string[] = [];
  return tokens.map((token) => {
    if (OPENING.includes(token)) open.push(token);
    if (CLOSING.includes(token)) open.pop();
    return open.at(-1);
  });
}

function arityAt(tokens: readonly string[], at: number): number {
  if (tokens[at + 1] !== '(') return 0;

  let [arity, depth] = [1, 0];
  for (const token of tokens.slice(at + 1)) {
    depth += Number(OPENING.includes(token)) - Number(CLOSING.includes(token));
    if (depth === 0) break;
    if (depth === 1 && token === ';') arity++;
  }
  return arity;
}

/** The name and the parameters after `def`. */
function definitionAt(tokens: readonly string[], at: number): readonly string[] {
  return tokens.slice(at + 1, tokens.indexOf(':', at));
}
