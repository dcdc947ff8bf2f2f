/** Collects the secret values of the user's input, so that reports can mask them wherever they turn up. */

import { isDeclaredName, replaceDeclaredSecrets } from './declared-secrets.ts';
import { isSecretFile, isSecretValue, replaceSecrets } from './secrets.ts';

/** Switches, references, paths and class names, which settings with a secret-like name often hold. */
const NOT_SECRET =
  /^(\W{0,3}|…+|true|false|yes|no|none|PASSWORD|(hidden|masked)-\d+|not-read|\$[A-Z_\d]+|\$[({].*|@?\/[a-z\d./_-]+|org\.apache\.[\w.]+)$/s;
/** Every form of a secret contains one of these. Most text does not, and needs no closer look. */
const CLUE =
  /pass|pw|secret|key|token|pin|salt|auth|credential|digest|user_|:\/\/|curl|ipmitool|fence_|bearer|basic |kinit|mysql|beeline/i;
const XML_PROPERTY = /<name>\s*([\w.-]+)\s*<\/name>(?:(?!<\/?property|<name>).)*?<value>([^<]*)/gs;
const PRIVATE_KEY = /-----BEGIN [A-Z ]*PRIVATE KEY-----(.*?)-----END/gs;
const DIGEST_HASH = /(?<=digest\W+[\w.-]+:)[\w+/]{27}=/gi;
/** The data and headers of a request are what a scenario tests. Credentials in them are found by their names. */
const REQUEST_FLAG = /^(-[Hd]|--header|--data)/;
/** JAAS names its passwords `user_NAME`, which is no property even if the name has a dot. */
const PROPERTY_NAME = /^(?:<name>\s*|")?(?!user_)([\w-]+\.[\w.-]+)/;
const PROMPT_IN_YAML = /\bkinit\b.*\s+stdin: +("[^"]*"|'[^']*'|[^\s,}]+)/g;
const PASSWORD_PROMPT = /^(kinit|kpasswd|passwd)\b/;
/** YAML or shell syntax that the forms of a secret capture along with an unquoted value. */
const TRAILING_SYNTAX = /\\+n.*|[\]},;`\\]+$/;
const VARIABLE = /^"?\$\w+"?$/;

/** Short values, numbers and plain words also occur by chance, as in a path or a host name. */
export function isDistinctive(secret: string): boolean {
  return secret.length >= 6 && !/^([A-Z]?[a-z]{1,11}|\d{1,9})$/.test(secret);
}

export function mayContainSecret(text: string): boolean {
  return CLUE.test(text);
}

export function unquoted(written: string): string {
  return written.trim().replace(/^(["'])(.*)\1$/s, '$2');
}

/** Strips the quotes or the trailing syntax from a captured value. */
export function bareValue(written: string): string {
  const value = unquoted(written);
  return value === written.trim() ? value.replace(TRAILING_SYNTAX, '') : value;
}

export interface FoundSecrets {
  readonly secrets: ReadonlySet<string>;
  /** The words in the names of hosts, roles, files and properties. Reports show them even if a password repeats one. */
  readonly names: ReadonlySet<string>;
}

/** @param input any nesting of file contents, models and parameters. Invalid files have only their contents */
export function findSecrets(input: unknown): FoundSecrets {
  return new SecretFinder().find(input);
}

class SecretFinder {
  private readonly found = new Set<string>();
  private readonly names = new Set<string>();
  /** Hosts and matrix cells share most of their files. */
  private readonly visited = new Set<unknown>();

  private readonly files: { path: string; text: string }[] = [];
  /** The values of settings such as `ssl.keyStore.passwordPath`. */
  private readonly secretPaths = new Set<string>();

  find(input: unknown): FoundSecrets {
    this.visit(input);
    for (const { path, text } of this.files)
      if (this.secretPaths.has(path) || isSecretFile(path, text)) this.add(text);
    return { secrets: this.found, names: this.names };
  }

  private visit(input: unknown): void {
    if (this.visited.has(input)) return;
    this.visited.add(input);
    if (typeof input === 'string') this.visitText(input);
    else if (input instanceof Map || Array.isArray(input))
      for (const item of input.values()) this.visit(item);
    else if (typeof input === 'object' && input !== null && !ArrayBuffer.isView(input))
      this.visitRecord(input as Record<string, unknown>);
  }

  private visitRecord(record: Readonly<Record<string, unknown>>): void {
    const { path, text, run = text, stdin } = record;
    this.addNames(record);
    if (typeof stdin === 'string' && PASSWORD_PROMPT.test(String(run))) this.add(stdin);
    if (typeof path === 'string' && typeof text === 'string') this.files.push({ path, text });
    for (const [name, value] of Object.entries(record)) {
      this.visit(value);
      // A parameter is declared with its default.
      const { default: usual } = Object(value);
      if (typeof usual === 'string') this.addSetting(name, usual);
      if (typeof value !== 'string' || !mayContainSecret(name)) continue;
      if (/passw|secret/i.test(name)) this.secretPaths.add(value);
      const referenced = record[/^\$\{(.+)\}$/.exec(value)?.[1] ?? name];
      this.addSetting(name, typeof referenced === 'string' ? referenced : value);
    }
  }

  private addNames({ name, roles, file, keys }: Readonly<Record<string, unknown>>): void {
    const ofHost = Array.isArray(roles) ? [name, ...roles] : [];
    const ofFile = typeof file === 'string' ? file.split(/[/.]/) : [];
    const ofKeys = Object.keys(keys ?? {}).flatMap((key) => key.split('.'));
    for (const word of [...ofHost, ...ofFile, ...ofKeys]) this.names.add(String(word));
  }

  private visitText(text: string): void {
    if (!mayContainSecret(text)) return;
    for (const [, name = '', value = ''] of text.matchAll(XML_PROPERTY))
      this.addSetting(name, value);
    replaceDeclaredSecrets(text, (written, name) => {
      this.addSetting(name, written);
      return written;
    });
    for (const [, typed = ''] of text.matchAll(PROMPT_IN_YAML))
      this.add(typed.replace(/\\n/g, '\n'));
    for (const [, key = ''] of text.matchAll(PRIVATE_KEY)) this.add(key);
    for (const [hash] of text.matchAll(DIGEST_HASH)) this.add(hash);
    for (const line of text.split('\n').filter(mayContainSecret)) this.visitLine(line);
  }

  private visitLine(line: string): void {
    replaceSecrets(line, (written, before) => {
      const isCollection = before.endsWith(': ') && /^[[{]/.test(written);
      if (isCollection) return written;
      const property = PROPERTY_NAME.exec(before)?.[1];
      const value = bareValue(written);
      if (property !== undefined) this.addSetting(property, value);
      else if (REQUEST_FLAG.test(before)) this.visit(value);
      else if (before.startsWith('curl')) this.add(value.replace(/^[^:]*:/, ''));
      else if (!VARIABLE.test(written) && !isProse(line, before, written)) this.add(value);
      return written;
    });
  }

  /** A name such as `ssl.clientAuth` only may hold a secret, so its value must look like one too. */
  private addSetting(name: string, value: string): void {
    // Only the password of a ZooKeeper login is secret, and it is found by its form.
    if (value.trim().startsWith('digest:')) return;
    if (isSecretValue(name, value) || (isDeclaredName(name) && isDistinctive(value)))
      this.add(value);
  }

  private add(written: string): void {
    const lines = unquoted(written).split('\n');
    for (const line of lines.map((text) => text.trim()))
      if (!NOT_SECRET.test(line)) this.found.add(line);
  }
}

/** Tells a sentence such as `cat: /secret: No such file` or `Basic fail-over` from a setting. */
function isProse(line: string, before: string, value: string): boolean {
  if (/^(Basic|Bearer)/.test(before)) return !/authorization/i.test(line);
  const isKey = /(^|[{,-])\s*["']?$/.test(line.slice(0, line.indexOf(before)));
  return before.endsWith(': ') && !isKey && (value.includes(' ') || !isDistinctive(value));
}
