/** Finds the secrets among the arguments of a command. A program can stand anywhere, as it does after `sudo` or `ssh HOST`. */

import { posix } from 'node:path';
import { asProse, type SecretCandidate, type SecretEvidence } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import {
  asSecret,
  evidenceFromName,
  inAuthValue,
  inPossibleLogin,
  inSetting,
  looksRandom,
} from './settings.ts';

/** A colon within `${USER:-ann}` separates nothing. */
const USER_BEFORE_COLON = /^((?:\$\{[^}]*\}|[^:])*):/;

interface SecretOption {
  /** Any program, if absent. */
  readonly program?: RegExp;
  /** The word at which the program's own arguments end. */
  readonly until?: RegExp;
  /** Matches the option. Its value is the rest of the word, or else the next word. */
  readonly option: RegExp;
  readonly read: (value: MappedText) => SecretCandidate[];
}

const readAsSecret = (evidence: SecretEvidence) => (value: MappedText) => asSecret(value, evidence);

const SECRET_OPTIONS: readonly SecretOption[] = [
  {
    program: /^sshpass$/,
    until: /^(ssh|scp|sftp|rsync)$/,
    option: /^-p/,
    read: readAsSecret('named'),
  },
  { program: /^(fence_\w+|beeline|sqlline)$/, option: /^-p/, read: readAsSecret('named') },
  { program: /^ipmitool$/, option: /^-P/, read: readAsSecret('named') },
  // With a bare `-p`, mysql prompts for the password, so the next word is not one.
  { program: /^mysql\w*$/, option: /^-p(?=.)/, read: readAsSecret('named') },
  { program: /^ldap[a-z]+$/, option: /^-w/, read: readAsSecret('named') },
  { program: /^redis-cli$/, option: /^-a$/, read: readAsSecret('named') },
  { option: /^(--)?(requirepass|masterauth|sentinel-pass)$/, read: readAsSecret('named') },
  { program: /^etcdctl$/, option: /^--user(=|$)/, read: inCurlLogin },
  // These rules apply to any program, since a wrapper script may hide its name. They inspect the value, because
  // `--user USER:GROUP` and `--auth METHOD` hold no secret.
  { option: /^--(user|username|login)(=|$)/, read: inPossibleLogin },
  { option: /^--(?!no-)([\w-]+-)?auth(=|$)/, read: inAuthValue },
  { program: /^login$/, option: /^-p$/, read: readAsSecret('suspect') },
  { program: /^credential$/, option: /^-value$/, read: readAsSecret('typed') },
  {
    program: /^curl$/,
    option: /^(-[fgGiIkLnNsSv#46]*[uU]|--(proxy-)?user(=|$))/,
    read: inCurlLogin,
  },
  { program: /^curl$/, option: /^--oauth2-bearer(=|$)/, read: readAsSecret('named') },
  {
    program: /^curl$/,
    option: /^(-[Hdb]|--header|--data[\w-]*|--cookie)$/,
    read: readAsSecret('opaque'),
  },
  { option: /^--passw(or)?d$/, read: readAsSecret('named') },
  { option: /^-(pw|\w*storepass|\w*keypass)$/, read: readAsSecret('typed') },
  {
    option: /^-pass\w*$/,
    read: (value) => value.matches(/^pass:(.+)/dgs).flatMap(readAsSecret('typed')),
  },
];

/** An option that is named after a secret, such as `--db-password`, and is no switch, such as `--ask-password`. */
const OTHER_OPTION =
  /^--?(?!-|no-|ask-|use-|prompt-)([\w-]*(?:password|passwd|passphrase|secret|key|token|pass))$/i;
export const REDIS_CLIENT = /^(redis|valkey)-cli$/;
const REDIS_OPTION_WITH_VALUE = /^(-[hpsanurit]|--(user|pass|cacert|cert|key|sni))$/;
const COMPARISON = /^(=|==|!=)$/;

export function inArguments(words: readonly MappedText[]): SecretCandidate[] {
  return [
    ...SECRET_OPTIONS.flatMap((rule) => valuesOf(rule, words).flatMap(rule.read)),
    ...words.flatMap((word, at) => afterName(word, words[at - 1]?.text, words[at - 2]?.text)),
    ...inRedisCommand(redisCommandIn(words)),
  ];
}

/** The words after `redis-cli` and its options. */
function redisCommandIn(words: readonly MappedText[]): MappedText[] {
  const client = words.findIndex(({ text }) => REDIS_CLIENT.test(posix.basename(text)));
  const start = words.findIndex(
    ({ text }, at) =>
      at > client &&
      !text.startsWith('-') &&
      !REDIS_OPTION_WITH_VALUE.test(words[at - 1]?.text ?? ''),
  );
  return client < 0 || start < 0 ? [] : words.slice(start);
}

/** Reads `AUTH [USER] PASSWORD` and the `>PASSWORD` of `ACL SETUSER`. */
export function inRedisCommand([command, ...args]: readonly MappedText[]): SecretCandidate[] {
  const name = command?.text.toLowerCase();
  if (name === 'auth') return args.slice(0, 2).slice(-1).flatMap(readAsSecret('typed'));
  if (name !== 'acl') return [];
  return args
    .flatMap((word) => word.matches(/^["']?>(.+?)["']?$/dg))
    .flatMap(readAsSecret('typed'));
}

/** Returns the values of a rule's option, in any of the forms `-p X`, `-pX` and `--user=X`. */
function valuesOf(
  { program, until, option }: SecretOption,
  words: readonly MappedText[],
): MappedText[] {
  const start = program ? words.findIndex(({ text }) => program.test(posix.basename(text))) : 0;
  if (start < 0) return [];

  const end = words.findIndex(({ text }, at) => at > start && until?.test(posix.basename(text)));
  return words.slice(start, end < 0 ? undefined : end).flatMap((word, at, args) => {
    const [flag] = option.exec(word.text) ?? [];
    if (flag === undefined) return [];
    const takesNextWord = flag === word.text && !flag.endsWith('=');
    return takesNextWord ? (args[at + 1] ?? []) : word.slice(flag.length);
  });
}

/**
 * Finds a secret that the preceding words announce: `--api-token X`, `set NAME X`, `$NAME = X`, `NAME: X` and
 * `addauth digest USER:X`.
 */
function afterName(word: MappedText, previous = '', beforePrevious = ''): SecretCandidate[] {
  if (beforePrevious === 'addauth' && previous === 'digest') {
    const { user, password } = splitLogin(word);
    const candidates = password ? asSecret(password, 'typed') : [];
    return candidates.map((candidate) => ({ ...candidate, login: { user, part: 'password' } }));
  }
  // Redis Sentinel's syntax is `auth-pass MASTER PASSWORD`.
  if (beforePrevious === 'auth-pass') return asSecret(word, 'named');
  if (beforePrevious === 'set') return inSetting(previous, word);
  if (COMPARISON.test(previous)) return inSetting(beforePrevious.replace(/^\$\{?|\}$/g, ''), word);
  if (previous.endsWith(':')) return asProse(inSetting(previous.slice(0, -1), word));
  const [, option = ''] = OTHER_OPTION.exec(previous) ?? [];
  return evidenceFromName(option) && !word.text.startsWith('-') ? asSecret(word, 'suspect') : [];
}

/**
 * Reads `USER:PASSWORD`. A login without a password is itself the secret if it looks random, because some services take
 * a token in place of the user. The whole login is always an `opaque` candidate too.
 */
function inCurlLogin(login: MappedText): SecretCandidate[] {
  const credential = secretOfLogin(login);
  return [...asSecret(login, 'opaque'), ...(credential ? asSecret(credential, 'named') : [])];
}

function secretOfLogin(login: MappedText): MappedText | undefined {
  const { password } = splitLogin(login);
  if (password?.text) return password;
  return looksRandom(login.text) ? login : undefined;
}

export function splitLogin(login: MappedText): { user: string; password: MappedText | undefined } {
  const [, user] = USER_BEFORE_COLON.exec(login.text) ?? [];
  return {
    user: user ?? login.text,
    password: user === undefined ? undefined : login.slice(user.length + 1),
  };
}
