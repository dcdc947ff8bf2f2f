/**
 * Tells from the text of a function whether it may change anything but its own variables. This is no parser: whatever
 * it does not recognise as harmless, such as a call of a helper, may.
 */

const CHANGING_METHODS =
  'push pop shift unshift splice sort reverse fill copyWithin add set delete clear assign defineProperty defineProperties setPrototypeOf exec'.split(
    ' ',
  );
const BUILT_IN_OBJECTS = [
  ...[Math, JSON, Object, Array, Number],
  ...[Array, String, Number, Map, Set].map(({ prototype }) => prototype),
];
/** `test` is that of matchers. */
const HARMLESS_METHODS: ReadonlySet<string> = new Set(
  [...BUILT_IN_OBJECTS.flatMap(Object.getOwnPropertyNames), 'test'].filter(
    (name) => !CHANGING_METHODS.includes(name),
  ),
);
const HARMLESS_CALLS =
  'if for while switch catch return function String Number Boolean BigInt Map Set Error'.split(' ');

const DECLARATION = /\b(?:const|let|var)\s*([\w$]+|\{[^}=]*\}|\[[^\]=]*\])\s*=/g;
const VARIABLE = /\b(?:let|var)\s+([\w$]+)/g;
const OWN_COLLECTION = /\bconst\s+([\w$]+)\s*=\s*(?:\[\]|new (?:Map|Set)\([^()]*\))\s*;/g;
const OWN_FUNCTION = /\bconst\s+([\w$]+)\s*=\s*(?:\([^()]*\)|[\w$]+)\s*=>/g;
const OPERATOR = String.raw`(?:\+\+|--|(?:[-+*/%&|^]|&&|\|\||\?\?)?=(?![=>]))`;
const ASSIGNMENT = /\+\+|--|(?<![=!<>])=(?![=>])|<<=|>>=|\bdelete\b|\[native code\]/;
/** A call of a computed value, which is also how an imported function is called. */
const INDIRECT_CALL = /[)\].]\(/;
const CALL = /((?<!\.)\.)?([\w$]+)\(/g;
const CALLBACK =
  /\.(?:filter|map|flatMap|some|every|find\w*|forEach|reduce|toSorted)\(([\w$.]+)[,)]/g;

/** `methods`: the names of further methods that change nothing. */
export function mayHaveSideEffects(source: string, methods: readonly string[]): boolean {
  // The name of a method, as in `check(options)`, is no call.
  const text = source.slice(source.search(/\(|=>/));
  const namesIn = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name!);
  const rest = withoutOwnChanges(text, namesIn(VARIABLE), namesIn(OWN_COLLECTION));
  if (ASSIGNMENT.test(rest) || INDIRECT_CALL.test(rest)) return true;
  const functions = [...HARMLESS_CALLS, ...namesIn(OWN_FUNCTION)];
  const isHarmless = ([, dot, name = '']: readonly string[]) =>
    dot ? HARMLESS_METHODS.has(name) || methods.includes(name) : functions.includes(name);
  return (
    ![...rest.matchAll(CALL)].every(isHarmless) ||
    !namesIn(CALLBACK).every((name) => functions.includes(name))
  );
}

function withoutOwnChanges(
  text: string,
  variables: readonly string[],
  collections: readonly string[],
): string {
  const own = (name: string) => String.raw`(?<![\w$.])${name.replaceAll('$', '\\$')}(?![\w$])`;
  const changes = [
    ...variables.map(
      (name) => String.raw`${own(name)}\s*${OPERATOR}|(?:\+\+|--)${own(name)}(?![.[])`,
    ),
    ...collections.map((name) => String.raw`${own(name)}\.(?:${CHANGING_METHODS.join('|')})\b`),
  ];
  return changes.reduce(
    (rest, change) => rest.replace(new RegExp(change, 'g'), ' '),
    text.replace(DECLARATION, ' '),
  );
}
