/**
 * Finds secrets in text that has no parser: logs, output, comments, fragments, and files with syntax errors.
 * It knows only the forms that many formats share, such as `name=value`, and those that identify themselves.
 */

import { asProse, type SecretCandidate } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import { asSecret, evidenceFromName, inSetting } from './settings.ts';
import { inUrls } from './urls.ts';

const AFTER_QUOTE_OR_INDICATOR = /^["'*&!|>@%#](.+)/dg;
const SHELL_EXPANSION = /^\$[({]/;

interface TextKind {
  /** True for a decoded word or setting, which no syntax surrounds. */
  readonly isOneValue: boolean;
}

/** A name and its separator. Only the name is consumed, since its value may contain another. */
const NAME = /(?<![\w.-])([\w.-]+)(\\?["']?[ \t]*(?:==?|:(?![:/]))[ \t]*)/g;
/** Without a blank after the colon, `secret1:2181` is more likely a host than a key. */
const UNSPACED_KEY = /pass(word|wd|phrase)$|[._](secret|key)$/i;
const QUOTED = /^("(?:[^"\\]|\\.)*"|'(?:[^']|'')*')(?!\w)/;
/** What precedes a key of YAML or JSON, as opposed to a word in a sentence. */
const BEFORE_KEY = /(^[\s-]*|[{,]\s*)["']?$/;
/** The start of a YAML list, map or block, which is no value itself. */
const COLLECTION = /^([|>][+\d-]*\s*(#|$)|[[{](\s|$|.*: )|\[[^\]]*\]\s*($|[,}#]))/;
/** In a property, punctuation belongs to the value, except at its end. */
const PROPERTY_VALUE = /^(?:(?!\\+n)[^\s"'<`])*[^\s"'<`\]},;\\]/;
const OTHER_VALUE = /^["']?[^\s"'&;,<)\]}`\\]+/;
const DOTTED_NAME = /^\w[\w-]*\./;
const END_AFTER_QUOTED_VALUE = /^\s*($|[,}\]#;])/;
const END_OF_FLOW_VALUE = /,\s|\s*\}+(\s|,|$)|\s#/;
const COMMENT_START = /\s#/;
const WORD_IN_SENTENCE = /^\S*[^\s.,;)}\]`"']/;
/**
 * Signs that a line goes on after its first setting. A dotted property's value may contain spaces; any other value
 * (`MORE_THAN_WORD`) may not.
 */
const MORE_THAN_PROPERTY = /\s.*=|\\n|;\s/;
const MORE_THAN_WORD = /\s|&\w+=|\\n/;
/** How many characters before a match are inspected. The line start is no limit, as a whole file may be one line. */
const MAX_CONTEXT = 200;
/**
 * Captures a `<name>` and the `<value>` of the same property. The value's alternatives, in order: one line up to
 * `</value>`, which may contain `<` if the file is invalid; several lines without `<`; or the rest of the line, if the
 * closing tag is missing.
 */
const XML_PROPERTY =
  /<name>\s*([\w.-]+)\s*<\/name>(?:(?!<\/?property|<name>)[\s\S])*?<value>(\s*(?:(?!<\/value>).)+(?=\s*<\/value>)|[^<]+(?=<\/value>)|\s*.*)/dg;
/** Captures the body of a PEM key: up to `-----END` or, if that is missing, as long as Base64 words follow. */
const PRIVATE_KEY =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----((?:(?!-----)[\s\S])+(?=-----END)|(?:\s+[\w+/=]+(?!\S))+)/dg;
/** ZooKeeper's `digest:user:password`. A comma separates logins. */
const DIGEST_LOGIN = /(?<=digest:)([^\s:,]+):(?![\w+/]{27}=)([^\s,]+)/dg;
/**
 * ZooKeeper's `user:hash`, where the hash is SHA-1 in Base64: 27 characters and `=`. Excludes `-XX:Name=`, since the
 * name of a Java option can have 27 characters too.
 */
const DIGEST_HASH = /(?<![\w.-])([\w.-]+)(?<!-XX):([\w+/]{27}=)(?![\w+/$])/dg;
/** In SQL: `PASSWORD `, `PASSWORD(`, `PASSWORD FOR user = ` and `IDENTIFIED [WITH plugin] BY `. */
const BEFORE_SQL_PASSWORD =
  /password(?:\s+E?|\s*\(\s*|\s+for\s+\S+\s*=\s*)|identified\s+(?:with\s+\S+\s+)?by\s+/.source;
const SQL_PASSWORD = new RegExp(
  `\\b(?:${BEFORE_SQL_PASSWORD})('(?:[^'\\n]|'')+'|"[^"\\s]+")`,
  'dgi',
);
const SQL_STATEMENT = /\b(create|alter|set|grant)\s/i;
/** Redis's `AUTH [USER] PASSWORD`, alone on a line. `shell.ts` also knows it in lower case, as the input of `redis-cli`. */
const AUTH_COMMAND = /^[ \t]*AUTH[ \t]+(?:\S+[ \t]+)?(\S+)[ \t\r]*$/dgm;
const HTTP_CREDENTIALS = /\b(?:Bearer|Basic)[ \t]+([^\s"'&;,<)]+)/dg;

export function inPlainText(text: MappedText, { isOneValue }: TextKind): SecretCandidate[] {
  return [
    ...text.lines().flatMap((line) => [...inPairs(line), ...inAuthorization(line)]),
    ...inUrls(text, isOneValue),
    ...inDigests(text, isOneValue),
    ...inXmlFragments(text),
    ...text.matches(PRIVATE_KEY).flatMap((key) => asSecret(key, 'named')),
    ...inSql(text),
    ...text.matches(AUTH_COMMAND).flatMap((password) => asSecret(password, 'suspect')),
  ];
}

/** Without a statement that sets one, `password 'x'` may be prose, such as an error about a column. */
function inSql(text: MappedText): SecretCandidate[] {
  const literals = SQL_STATEMENT.test(text.text) ? text.matches(SQL_PASSWORD) : [];
  return literals.flatMap((literal) => asSecret(quotedValue(literal) ?? literal, 'typed'));
}

function inPairs(line: MappedText): SecretCandidate[] {
  return [...line.text.matchAll(NAME)].flatMap((match) => {
    const { 0: head, 1: name = '', 2: separator = '', index } = match;
    if (evidenceFromName(name) === undefined || (separator === ':' && !UNSPACED_KEY.test(name)))
      return [];
    const before = line.text.slice(Math.max(0, index - MAX_CONTEXT), index);
    const rest = line.slice(index + head.length);
    if (separator.includes('=')) return inAssignment(name, before, rest);
    if (!BEFORE_KEY.test(before)) return inProse(name, rest);
    return keyedValues(before, rest).flatMap((value) => inSetting(name, value));
  });
}

/**
 * Finds the value after `name=`. `before` and `rest` are the line's text on either side. A quoted value ends at its
 * closing quote. A setting that is alone on its line takes the rest of the line, so `password=a;b` yields `a;b`.
 * Otherwise the value ends at a delimiter, so `x password=a;b` yields `a`. A value such as `$abc` may be a variable or
 * a password, and is only `opaque` unless the name is a dotted property.
 */
function inAssignment(name: string, before: string, rest: MappedText): SecretCandidate[] {
  const quoted = quotedValue(rest);
  if (quoted) return inSetting(name, quoted);
  // Leave `$(…)` and `${…}` to the shell reader.
  if (SHELL_EXPANSION.test(rest.text)) return [];
  const isProperty = DOTTED_NAME.test(name);
  const continuation = isProperty ? MORE_THAN_PROPERTY : MORE_THAN_WORD;
  const isAlone = before === '' && !continuation.test(rest.text);
  const value = isAlone ? rest : leadingMatch(rest, isProperty ? PROPERTY_VALUE : OTHER_VALUE);
  const isVariable = !isProperty && /^\$\w+$/.test(value.text);
  return isVariable && evidenceFromName(name) === 'named'
    ? asSecret(value, 'opaque')
    : inSetting(name, value);
}

function inProse(name: string, rest: MappedText): SecretCandidate[] {
  return asProse(inSetting(name, quotedValue(rest) ?? leadingMatch(rest, WORD_IN_SENTENCE)));
}

/** The value after `key:`. If it is not valid YAML, the rest of the line may belong to it. */
function keyedValues(before: string, rest: MappedText): MappedText[] {
  const quoted = quotedValue(rest);
  if (quoted && END_AFTER_QUOTED_VALUE.test(rest.text.replace(QUOTED, ''))) return [quoted];
  if (COLLECTION.test(rest.text) || rest.text.startsWith('# ')) return [];
  const isInFlowMap = /[{,]/.test(before);
  const end = isInFlowMap ? END_OF_FLOW_VALUE : COMMENT_START;
  const value = rest.slice(0, end.exec(rest.text)?.index);
  // Also report the value without a leading quote or YAML indicator, since an error message may quote it that way.
  return [value, ...value.matches(AFTER_QUOTE_OR_INDICATOR)];
}

function quotedValue(rest: MappedText): MappedText | undefined {
  const [quoted] = QUOTED.exec(rest.text) ?? [];
  if (quoted === undefined) return undefined;
  const inside = rest.slice(1, quoted.length - 1);
  if (quoted.startsWith('"'))
    return inside.decodedAs(inside.text.replace(/\\(["\\/])/g, '$1'), /\\["\\/]/y);
  return inside.decodedAs(inside.text.replaceAll("''", "'"), /''/y);
}

function leadingMatch(text: MappedText, pattern: RegExp): MappedText {
  return text.slice(0, pattern.exec(text.text)?.[0].length ?? 0);
}

/**
 * Finds the word after `Bearer` or `Basic`. Unless the line names the Authorization header, the word is only `opaque`,
 * since it may be prose, as in `Basic fail-over`.
 */
function inAuthorization(line: MappedText): SecretCandidate[] {
  const evidence = /authorization/i.test(line.text) ? 'named' : 'opaque';
  return line.matches(HTTP_CREDENTIALS).flatMap((value) => asSecret(value, evidence));
}

function inDigests(text: MappedText, isOneValue: boolean): SecretCandidate[] {
  const passwords = [...text.text.matchAll(DIGEST_LOGIN)].flatMap(({ 1: user = '', indices }) => {
    const password = text.slice(...indices![2]!);
    const candidates = asSecret(
      isOneValue ? password : leadingMatch(password, PROPERTY_VALUE),
      'named',
    );
    return candidates.map(
      (candidate): SecretCandidate => ({ ...candidate, login: { user, part: 'password' } }),
    );
  });

  const hashes = [...text.text.matchAll(DIGEST_HASH)].map(
    ({ 1: user = '', index, indices }): SecretCandidate => {
      const isNamed = /digest\W+$/i.test(text.text.slice(Math.max(0, index - MAX_CONTEXT), index));
      const value = text.slice(...indices![2]!);
      return { value, evidence: isNamed ? 'named' : 'opaque', login: { user, part: 'hash' } };
    },
  );
  return [...passwords, ...hashes];
}

function inXmlFragments(text: MappedText): SecretCandidate[] {
  return [...text.text.matchAll(XML_PROPERTY)].flatMap(({ 1: name = '', indices }) =>
    inSetting(name, text.slice(...indices![2]!)),
  );
}
