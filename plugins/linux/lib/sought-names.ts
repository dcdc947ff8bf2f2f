/** Finds the names of JMX attributes that a call of grep, sed, awk or jq looks for. */

interface Filter {
  readonly program: RegExp;
  /** The option whose value is a script, if there is one. */
  readonly scriptOption?: RegExp;
  /** The other options that take the next argument. */
  readonly valueOption: RegExp;
  namesIn(script: string, args: readonly string[]): string[];
}

const JQ: Filter = { program: /^jq$/, valueOption: /^(--indent|-L)$/, namesIn: namesInJq };

const FILTERS: readonly Filter[] = [
  {
    program: /^[ef]?grep$/,
    scriptOption: /^(-[a-zA-Z]*e|--regexp)$/,
    valueOption: /^(-[a-zA-Z]*[ABCm]|--max-count|--[a-z-]*context)$/,
    namesIn: namesInPattern,
  },
  {
    program: /^sed$/,
    scriptOption: /^(-[a-zA-Z]*e|--expression)$/,
    valueOption: /^-l$/,
    namesIn: namesInSed,
  },
  { program: /^g?awk$/, valueOption: /^-[Fv]$/, namesIn: namesInAwk },
  JQ,
];

const FILE_OPTION = /^(-[a-zA-Z]*f|--file|--from-file)$/;
const TWO_VALUE_OPTION = /^--(arg|argjson|slurpfile|rawfile)$/;

/** The states that modelled attributes can have. That a response lacks one is a true answer. */
const STATE =
  /^(active|standby|observer|initializing|stopping|operational|safemode|decommission(ed|ing)?|true|false|null)$/i;
/** A number, a constant or a host name. */
const LITERAL_VALUE = /^(\d\w*|[A-Z\d_]+|[a-z]+\d+)$/;

/** @returns no names if the program is not a filter */
export function soughtNames(
  program: string,
  args: readonly string[],
  readFile: (path: string) => string,
): string[] {
  const filter = FILTERS.find((candidate) => candidate.program.test(program));
  return filter?.namesIn(scriptOf(filter, args, readFile), args) ?? [];
}

export function filterOfJq(args: readonly string[], readFile: (path: string) => string): string {
  return scriptOf(JQ, args, readFile);
}

function scriptOf(filter: Filter, args: readonly string[], readFile: (path: string) => string) {
  const words = args.flatMap(
    (arg) => /^(--(?:regexp|expression|file))=(.*)/s.exec(arg)?.slice(1) ?? arg,
  );
  const scripts: string[] = [];
  const operands: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (filter.scriptOption?.test(word)) scripts.push(words[++at] ?? '');
    else if (FILE_OPTION.test(word)) scripts.push(readFile(words[++at] ?? ''));
    else if (filter.valueOption.test(word)) at += 1;
    else if (TWO_VALUE_OPTION.test(word)) at += 2;
    else if (!word.startsWith('-')) operands.push(word);
  }

  return scripts.join('\n') || (operands[0] ?? '');
}

/** Also true for `running_60` and `Get_mean`. */
export function isCamelCase(word: string): boolean {
  return /[a-z]\d*[A-Z_]|[A-Z]{2}[a-z]/.test(word);
}

/** In each alternative: the first word, unless it starts a phrase or host name, and any word in camel case. */
function namesInPattern(pattern: string): string[] {
  const literalText = pattern.replace(/\[\[:\w+:\]\]|\\[^|]|\[[^\]]*\]/g, '*');
  const names = literalText.split(/[|\n]/).flatMap((alternative) => {
    const words = alternative.match(/\w+/g) ?? [];
    const startsWithValue = /^\W*\w+[ .-]\w/.test(alternative);
    return words.filter((word, at) => isCamelCase(word) || (at === 0 && !startsWithValue));
  });
  return names.filter((name) => !STATE.test(name) && !LITERAL_VALUE.test(name));
}

/** The pattern of `s`, or an address. */
const SED_PATTERN = /s([/|#,@!:])((?:\\.|[^\\])*?)\1(?:\\.|[^\\])*?\1|\/((?:\\.|[^\\/])*)\//g;

function namesInSed(script: string): string[] {
  return [...script.matchAll(SED_PATTERN)].flatMap(([, , replaced, address]) =>
    namesInPattern(replaced ?? address ?? ''),
  );
}

/** A slash after an operand is a division. */
const AWK_REGEX = /(?<![\w)\]"] *)\/((?:\\.|[^\\/\n])+)\//g;
const AWK_COMPARED_STRING = /(?:~|[=!]=|(?:index|match)\([^,]*,)\s*"((?:\\.|[^\\"])*)"/g;

function namesInAwk(script: string, args: readonly string[]): string[] {
  const patterns = [...captures(script, AWK_REGEX), ...captures(script, AWK_COMPARED_STRING)];
  const assigned = args.flatMap((arg) => captures(arg, /^(?:-v)?\w+="?(\w+)"?$/g));
  return [...patterns, ...assigned.filter(isCamelCase)].flatMap(namesInPattern);
}

/** `."name"`, `.["name"]` or `has("name")` */
const JQ_QUOTED_KEY = /(?:\.|[.\]]\[|has\()"([\w.]+)"/g;
/** `.name` or `{name}`. The first alternative skips a string without interpolation. */
const JQ_PLAIN_KEY =
  /"(?:\\[^(]|[^\\"])*"|(?<!env|\$ENV)\.([a-zA-Z_]\w*)|(?<=\{|\{[^{}]*,)\s*([a-zA-Z_]\w*)(?=\s*[,}])/g;
/** `{name: …}` or `.name = …` */
const JQ_DEFINED_KEY = /[{,]\s*"?(\w+)"?\s*:|\.(\w+)\s*=(?!=)/g;

function namesInJq(script: string, args: readonly string[]): string[] {
  const keys = [...captures(script, JQ_QUOTED_KEY), ...captures(script, JQ_PLAIN_KEY)];
  const passedKeys = args.filter(
    (_, at) => args[at - 2] === '--arg' && script.includes(`[$${args[at - 1]}]`),
  );

  // `{Uptime: .Uptime}` reads the key that it defines.
  const definedKeys = captures(script, JQ_DEFINED_KEY).filter(
    (key) => !new RegExp(`${key}"?\\s*:[^,}]*\\.${key}\\b`).test(script),
  );
  const ignoredKeys = ['beans', 'key', 'value', ...definedKeys];
  return [...keys, ...passedKeys].filter(
    (key) => !ignoredKeys.includes(key) && !isTableColumn(key, script),
  );
}

/** A table such as DeadNodes shows its lower-case keys only while it has rows. */
function isTableColumn(key: string, script: string): boolean {
  const tableAt = script.indexOf('fromjson');
  return tableAt >= 0 && /^[a-z]/.test(key) && script.indexOf(key) > tableAt;
}

function captures(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].flatMap((match) => match.slice(1).filter(Boolean));
}
