/** Decides whether the text of an error names a changed key, its value, or a changed path. */

import { HOSTS_FILE } from '../simulator/host/network/address-change.ts';
import { baseName, type RecordedChange } from './changes.ts';
import { normalized } from './usage.ts';

/** How surely a text means a change. */
export const MENTION = { none: 0, fileName: 1, value: 2, key: 3, path: 4 } as const;

const REFUSAL =
  /not ?found|not find|no ?such|not exist|missing|denied|invalid|illegal|NumberFormat|unknown|unresolved|unsupported|no enum/i;
/** Words that too many keys, commands and errors have. */
const COMMON_WORD =
  /^(apache|java|root|server|client|class|file|name|node|host|data|path|enable|error|exception|address|service|start|stop|create|echo|shell|daemon|with|from|exit|null|true|false)/;
const MIN_WORD_LENGTH = 4;
/** HBase calls a server `host,port,startcode`, whatever its error is about. */
const SERVER_NAME_END = /,\d+,\d{13}\b/g;
const NUMBER = /^-?\d+(\.\d+)?$/;

/** Whether the program rejects its input, which no fault of a peer or a device explains. */
export function isRefusal(text: string): boolean {
  return REFUSAL.test(text);
}

/** Whether the line only suggests looking at a key. */
export function isAdvice(line: string): boolean {
  return /\?|\b(check|may|see|try|consider)\b/i.test(line);
}

/** `isTelling` rejects values that an error would quote in any case, such as the right address of a peer. */
export function mentionOf(
  change: RecordedChange,
  error: string,
  isTelling: (value: string) => boolean,
): number {
  // Java prints an address as `m1/192.168.0.2:9000`.
  const text = normalized(error)
    .replace(/(?<=\w)\/[\d.]{7,}(?=:\d)/g, '')
    .replace(SERVER_NAME_END, '');
  const { key, value = '' } = change;
  if (key === undefined) return mentionOfFile(change, text);
  const lines = text.split('\n');
  const hasValue = partsOf(value).some(
    (part) => lines.some((line) => quotesValue(line, key, part)) && isTelling(part),
  );
  if (hasToken(text, key)) return hasValue ? MENTION.path : MENTION.key;
  return hasValue ? MENTION.value : MENTION.none;
}

function mentionOfFile({ path, lines = [] }: RecordedChange, text: string): number {
  if (hasPath(text, path)) return MENTION.path;
  if (lines.some((line) => quotesLine(text, line))) return MENTION.value;
  const [, unknownHost] = /(?:UnknownHostException: |be resolved \(ip=)([\w.-]+)/.exec(text) ?? [];
  if (path === HOSTS_FILE && lines.some((line) => hasToken(line, unknownHost ?? '')))
    return MENTION.value;
  const name = baseName(path);
  // `My id 7` quotes a file `myid` with the line `7`.
  const squeezed = text.replaceAll(' ', '').toLowerCase();
  if (lines.some((line) => NUMBER.test(line) && squeezed.includes(name + line)))
    return MENTION.value;
  // A plain word such as `current` names a file only where the text calls it one.
  const isNamed = /^[a-z]+$/.test(name)
    ? hasToken(text, `${name} file`)
    : hasToken(text, name) || hasToken(text, wordsOf(name).join(' '));
  return isNamed && !NUMBER.test(name) ? MENTION.fileName : MENTION.none;
}

/** Whether the text has the variable that a line assigns, or both the name and the value of another assignment. */
function quotesLine(text: string, line: string): boolean {
  const [, name, value = ''] = /^\s*(?:export\s+)?([\w.-]+)=["']?([^"']*)/.exec(line) ?? [];
  if (name === undefined) return false;
  const flags = value.split(' ').filter((word) => /^-\D\w/.test(word));
  if (flags.some((flag) => hasToken(text, flag))) return true;
  return hasToken(text, name) && (name === name.toUpperCase() || hasToken(text, value));
}

function quotesValue(line: string, key: string, value: string): boolean {
  if (value.startsWith('/')) return value.length > 1 && hasPath(line, value);
  if (!hasToken(line, value) || value === 'true' || value === 'false') return false;
  if (line.includes(`"${value}"`) && isRefusal(line)) return true;
  // A number may stand for anything, so the line must also speak of the key's subject.
  if (NUMBER.test(value)) return sharedWords(key.split('.').slice(-2).join('.'), line) > 0;
  if (/[.:/]|[a-z]_[a-z]/.test(value)) return true;
  // A plain word such as `root` is part of many sentences.
  return isRefusal(line) && (!/^[a-z]+$/.test(value) || line.endsWith(`: ${value}`));
}

/** The value itself, the items of a list, and the hosts and local paths of its addresses. */
function partsOf(value: string): string[] {
  const items = value.split(/[,;\n]/).map((item) => item.trim());
  const bare = items.map((item) => item.replace(/^(\[\w+\])?(file:(\/\/)?|\w+:\/\/)?/, ''));
  const addresses = bare.map((item) => item.split('/')[0] ?? '');
  const hosts = addresses.map((address) => address.split(':')[0] ?? '');
  return [...new Set([value, ...items, ...bare, ...addresses, ...hosts])].filter(Boolean);
}

/** Whether the text has this token, and not only a longer name or path that contains it. */
export function hasToken(text: string, token: string): boolean {
  return token !== '' && occurs(text, token, /[\w.-]$/, /^([\w-]|[./]\w)/);
}

/** Whether the text has this path, or one below it. */
function hasPath(text: string, path: string): boolean {
  return occurs(text, path.replace(/(?<=.)\/$/, ''), /[\w.-]$/, /^([\w-]|\.\w)/);
}

function occurs(text: string, part: string, notBefore: RegExp, notAfter: RegExp): boolean {
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
    const end = at + part.length;
    if (!notBefore.test(text.charAt(at - 1)) && !notAfter.test(text.slice(end, end + 2)))
      return true;
  }
  return false;
}

/** Counts the telling words of a name that the text has too: `setQuota` has one of "the quota is exceeded". */
function sharedWords(name: string, text: string): number {
  const letters = text
    .replace(/\b([a-z]+\.){2,}|\S*\/\S+/g, '')
    .replaceAll(' ', '')
    .toLowerCase();
  const words = new Set(wordsOf(name).map((word) => word.replace(/s$/, '')));
  const isTelling = (word: string) =>
    (word.length >= MIN_WORD_LENGTH || word === 'max') && !COMMON_WORD.test(word);
  return [...words].filter((word) => isTelling(word) && letters.includes(word)).length;
}

function wordsOf(name: string): string[] {
  return (name.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? []).map((word) => word.toLowerCase());
}
