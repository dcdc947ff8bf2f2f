/**
 * Decides whether a name marks its value as a secret. All formats share these rules.
 *
 * Here and in the other readers, a function `inX` returns the candidates (possible secrets) found in X. `candidate.ts`
 * defines their kinds of evidence, such as `named` and `suspect`. A rule for a new form of secret also needs a match in
 * `KEYWORDS`, or the text is skipped before the rule sees it.
 */

import { isSecretName, mayBeSecret } from '../../../core/base/util/secret-names.ts';
import { shellParts } from '../shell-words.ts';
import type { SecretCandidate, SecretEvidence } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import { decodeWord, locateParts } from './shell-commands.ts';

/**
 * A keyword prefilter: every recognised form of secret contains one of these. Most text has none, and is not parsed.
 */
const KEYWORDS = [
  /passw|passphrase|pwd|secret|(access|api|account|private)[._-]?key|digest|user_|user \S+ on /,
  /(pass|pw|key|token|pin|salt|auth|credentials?)\b|key[._-]?file|identified\s/,
  /:\/\/\S*[@=]|jdbc:|bearer|basic |:[\w+/]{27}=/,
  /--(user|login)|_user\b|(sig|signature|delegation)=/,
  /curl|ipmitool|fence_|kinit|mysql|beeline|sqlline|ldap|redis-cli|etcdctl|login .*-p|sudo\s+-S/,
];
const KEYWORD = new RegExp(KEYWORDS.map(({ source }) => source).join('|'), 'i');
/** Quotes, backslashes and continued lines can interrupt a word anywhere. */
const QUOTING = /\\\r?\n\s*|["'\\]/g;
/** Settings about a secret, such as `password_min_length` and `secretName`. */
const ABOUT_SECRET =
  /(count|length|size|timeout|ttl|interval|lifetime|retries|attempts|policy|algorithm|type|name|[._-](ms|secs?|seconds|days))$/i;
const OTHER_SECRET_NAME =
  /^(PASS|TOKEN|REDISCLI_AUTH)$|([aA]pi|[aA]uth|[aA]ccess|[bB]earer|[rR]efresh)Token$/;
const ABBREVIATION = /^pass$|(^|[._-])(pw|PW)$|[a-z](Pass|Pw)$/;
/** Locks have tokens too (`fencingToken: more than 3`), so `inSetting` also requires a value that looks random. */
const ANY_TOKEN = /^token$|[a-z]Token$/;
/**
 * Matches `token` in the middle of a property, which can end in an account or a host, as in
 * `fs.azure.sas.fixed.token.ACCOUNT`. Most such properties hold no token, so the value must look like one too.
 */
const INNER_TOKEN = /\.token\./;
const MIN_TOKEN_LENGTH = 16;
/** In `--user NAME:WORD`, these words are groups. */
const USUAL_GROUPS = 'daemon docker hadoop nobody nogroup root staff supergroup users wheel'.split(
  ' ',
);
/** A letter next to a digit, or a symbol, which words rarely have. */
const RANDOM = /^(?=\S{6,}$)(?=.*[a-z]).*([a-z]\d|\d[a-z]|[!#%*+^~])/i;
/** Words, quantities and short labels, as in `OrdersService`, `customer42`, `60000000ms` and `k8s`. */
const ORDINARY_PART =
  /^(.{0,4}|[A-Z]?[a-z]+\d*|[A-Z]+\d*|[a-z]*([A-Z][a-z]{2,})*([A-Z][a-z])?|\d+[a-z]*)$/;
const MAX_WORD_LENGTH = 20;
const AUTH_VARIABLE = /^[A-Z\d_]+_AUTH$/;
const USER_VARIABLE = /^[A-Z\d_]+_USER$/;
const AFTER_USER = /^[\w.@-]+:(.+)/dg;
const HTTP_SCHEME = /^(?:Bearer|Basic) +(.+)/dg;
/** The start of `${NAME:-default}`, in the shell, in Compose and in Hadoop's files. */
const WITH_DEFAULT = /^\$\{([\w.]+):?[-=]/;
const DIGEST_HASH = /^[\w.-]+:[\w+/]{27}=$/;

export function mayContainSecret(text: string): boolean {
  if (KEYWORD.test(text)) return true;
  const joined = text.replace(QUOTING, '');
  return joined !== text && KEYWORD.test(joined);
}

export function looksRandom(value: string): boolean {
  return RANDOM.test(value);
}

/** Whether a value reads like a name that somebody chose, such as `orders.v2`, rather than a generated key. */
export function isMadeOfWords(value: string): boolean {
  const isOrdinary = (part: string) => part.length <= MAX_WORD_LENGTH && ORDINARY_PART.test(part);
  return /^[\w .:/@*#-]+$/.test(value) && value.split(/[\W_]/).every(isOrdinary);
}

/**
 * Classifies a setting's name. The loose `mayBeSecret` rule applies only to dotted property names, since a bare `key`
 * or `auth` is a common step option.
 */
export function evidenceFromName(name: string): SecretEvidence | undefined {
  if (ABOUT_SECRET.test(name)) return undefined;
  if (isSecretName(name) || OTHER_SECRET_NAME.test(name)) return 'named';
  const isSuspect =
    ABBREVIATION.test(name) ||
    ANY_TOKEN.test(name) ||
    (name.includes('.') && mayBeSecret(name, ''));
  return isSuspect ? 'suspect' : undefined;
}

/** ZooKeeper's `superDigest` in another form than `user:hash` may be a password, or a hash of another algorithm. */
export function isSecretValue(name: string, value: string): boolean {
  return isSecretName(name) || isUnusualSuperDigest(name, value);
}

function isUnusualSuperDigest(name: string, value: string): boolean {
  return name.endsWith('superDigest') && !DIGEST_HASH.test(value) && !value.includes('$');
}

/**
 * Returns the candidates in the value of a setting. Usually the name decides (`evidenceFromName`). Three weaker kinds
 * of name count only if the value has the right form as well: `….token.…`, `X_USER` and `X_AUTH`.
 */
export function inSetting(name: string, value: MappedText): SecretCandidate[] {
  const text = value.text.trim();
  // Only the password of a ZooKeeper login is secret, and it is found by its form.
  if (text.startsWith('digest:')) return [];
  if (/authorization$/i.test(name))
    return value.matches(HTTP_SCHEME).flatMap((credential) => asSecret(credential, 'named'));

  const evidence = isUnusualSuperDigest(name, text) ? 'named' : evidenceFromName(name);
  const needsRandomValue = evidence === 'suspect' && !name.includes('.') && ANY_TOKEN.test(name);
  if (needsRandomValue && !looksRandom(text)) return [];
  if (evidence !== undefined) return asSecret(value, evidence);

  if (INNER_TOKEN.test(name) && mayBeToken(name, text)) return ifRandom(value);
  if (USER_VARIABLE.test(name)) return inPossibleLogin(value);
  return AUTH_VARIABLE.test(name) ? inAuthValue(value) : [];
}

function mayBeToken(name: string, value: string): boolean {
  return value.length >= MIN_TOKEN_LENGTH || !(ABOUT_SECRET.test(name) || isMadeOfWords(value));
}

/** The password of `USER:PASSWORD`, unless it looks like the group of `USER:GROUP`. */
export function inPossibleLogin(value: MappedText): SecretCandidate[] {
  const [user] = value.text.split(':');
  return value.matches(AFTER_USER).flatMap((word) => {
    if (!/^[a-z]+$/i.test(word.text)) return ifRandom(word);
    const isGroup = word.text === user || USUAL_GROUPS.includes(word.text);
    return isGroup ? [] : asSecret(word, 'typed');
  });
}

/** `auth` can be followed by a login, a token, the name of a method or the next option. */
export function inAuthValue(value: MappedText): SecretCandidate[] {
  return value.text.startsWith('-') ? [] : [...value.matches(AFTER_USER), value].flatMap(ifRandom);
}

function ifRandom(value: MappedText): SecretCandidate[] {
  return looksRandom(value.text) ? asSecret(value, 'suspect') : [];
}

/**
 * Turns a value into candidates. A reference such as `${NAME:-default}` is not itself a secret, but its default is, and
 * the literal text around it may be.
 *
 * For example, `${PW:-abc}` yields only `abc`. `abc${N}` yields the whole value, and `abc` as `suspect`. So does
 * `${N}abc`, but a value that starts with a reference is only `opaque`.
 */
export function asSecret(written: MappedText, evidence: SecretEvidence): SecretCandidate[] {
  const value = withoutQuotes(written.trim());
  if (value.text === '') return [];
  if (!value.text.includes('$')) return [{ value, evidence }];

  const parts = locateParts(value, shellParts(value.text));
  const isReference = ({ kind, written: { text } }: (typeof parts)[number]) =>
    (kind === 'braces' && text.endsWith('}')) || (kind === 'command' && /^\$.*\)$/s.test(text));
  const defaults = parts.flatMap((part) => {
    const fallback = part.kind === 'braces' && defaultOf(part.written);
    return fallback ? asSecret(fallback.value, evidence) : [];
  });

  const literals = parts
    .filter(({ kind }) => kind === 'text' && parts.length > 1)
    // The scanner leaves the second brace of `${{ name }}` to the text that follows.
    .flatMap((part) => part.written.matches(/[^}].*/dgs))
    .map((literal): SecretCandidate => ({ value: literal, evidence: 'suspect' }));
  if (value.text.includes('${{') || parts.every(isReference)) return [...defaults, ...literals];

  return [
    { value, evidence: isReference(parts[0]!) ? 'opaque' : evidence },
    ...defaults,
    ...literals,
  ];
}

/** Splits `${NAME:-default}`. */
export function defaultOf(braces: MappedText): { name: string; value: MappedText } | undefined {
  const [head, name] = WITH_DEFAULT.exec(braces.text) ?? [];
  if (head === undefined || name === undefined || !braces.text.endsWith('}')) return undefined;
  return { name, value: decodeWord(braces.slice(head.length, braces.text.length - 1)) };
}

function withoutQuotes(value: MappedText): MappedText {
  return /^(["']).*\1$/s.test(value.text) ? value.slice(1, value.text.length - 1).trim() : value;
}
