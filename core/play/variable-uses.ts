/** Tells from the text of functions how they use a variable. In doubt, a use counts as a read. */

const MEMBERS = String.raw`(?:\??\.[\w$#]+|\[[^\]]*\])*`;
const ASSIGNMENT = String.raw`(?:\+\+|--|(?:[-+*/%|&^]|\?\?|\|\||&&|\*\*|<<|>>>?)?=(?![=>]))`;
/** What follows a variable that is changed without a look at it: `.calls++`, ` += 1`, `.push(`. */
const WRITE = new RegExp(
  String.raw`^${MEMBERS}(?:\s*(?:\+\+|--|[-+]?=(?![=>]))|\.(?:push|add|set)\()`,
);
/** What precedes a statement, whose value nobody gets. A module or `globalThis` may stand before the variable. */
const STATEMENT =
  /(?:[;})]|(?<!\$)\{|\belse|\bvoid\s*\(?)\s*(\+\+|--)?(?:(?:__vi\w+|globalThis)\.)?$/;
/** Longer than the text that {@link STATEMENT} matches, in formatted code. */
const CONTEXT = 200;

function occurrences(name: string): string {
  return String.raw`(?<![\w$#])${name.replace(/[^\w]/g, '\\$&')}(?![\w$])`;
}

/** Whether the code may give the variable another value. */
export function isAssigned(name: string, code: string): boolean {
  const variable = occurrences(name);
  const inPattern = String.raw`${variable}[^;=()]*[\]}]\s*=(?![=>])`;
  return new RegExp(
    String.raw`${variable}\s*${ASSIGNMENT}|(?:\+\+|--)${variable}|${inPattern}`,
  ).test(code);
}

/** Whether the code may depend on the variable's value, or on what is in it. */
export function isRead(name: string, code: string): boolean {
  return [...code.matchAll(new RegExp(occurrences(name), 'g'))].some(({ index }) => {
    const statement = STATEMENT.exec(code.slice(Math.max(0, index - CONTEXT), index));
    const isCounted = statement?.[1] !== undefined;
    return !statement || !(isCounted || WRITE.test(code.slice(index + name.length)));
  });
}
