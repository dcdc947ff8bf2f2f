/**
 * Keeps secrets out of traces, logs and reports by replacing them with placeholders (`hidden-1`), even in values that
 * the simulation reads. The mapping is one-to-one, so logins succeed or fail as before.
 */

import { createHash } from 'node:crypto';
import { isSecretName, mayBeSecret, SECRET_MASK } from '../base/util/secret-names.ts';
import { keepOnlyNewlines } from './text-edits.ts';

export { isSecretName };

/** Trivial values, references to variables or keys, and values that already have a placeholder. */
const NO_SECRET = /^(|true|false|yes|no|\$[A-Z_]+|\$\{[\w.-]+\}|.*hidden-\d.*|\$[({][^)}]*)$/s;

const VALUE = String.raw`"[^"\n]*"|'[^'\n]*'|[^\s"'&;,<)]+`;
/** `NAME=value`, `-Dname=value`, `name: value` and `"name": "value"`. */
const ASSIGNMENT = new RegExp(
  String.raw`(?<![\w.-])([\w.-]+)("?[ \t]*(?:=[ \t]*|:[ \t]+))(?=(${VALUE}))`,
  'g',
);
/** Matches the password flags of programs that fencing scripts call. */
const FLAG = new RegExp(
  String.raw`(--passw(?:or)?d[ \t]+|\b(?:sshpass|fence_\w+)\b[^\n]*?\s-p[ \t]*|\bipmitool\b[^\n]*?\s-P[ \t]*|\bcurl\b[^\n]*?\s(?:-u|--user)[ \t]+|(?<=\bcurl\b[^\n]*\s)(?:-[Hdb]|--header|--data[\w-]*|--cookie)[ \t]+|\b(?:Bearer|Basic)[ \t]+)(${VALUE})`,
  'g',
);
const XML_PROPERTY = /(<name>\s*([\w.-]+)\s*<\/name>\s*<value>)([^<]+)/g;
const JSON_MEMBER = /("([\w.-]+)":)("(?:[^"\\]|\\.)*")/g;
/** A value without quotes, which may have several words. */
const YAML_VALUE = /(?<![\w.-])(([\w.-]+): +)([^\s"'{[|>](?:(?:[^,}]|,(?=\S))*[^\s,}])?)/g;
/** In a properties file, punctuation belongs to the value. */
const PROPERTY = /(?<![\w.-])(([\w-]+\.[\w.-]+)=)([^\s"'<]+)/g;
const TYPED_WORD = String.raw`(?:(?!\\+n)[^\s"'\x60;，。])+`;
/** What precedes a password on a command line. */
const PASSWORD_PREFIXES = [
  String.raw`\baddauth +digest +[^\s:]+:`,
  String.raw`\s-(?:pw|\w*storepass|\w*keypass) +`,
  String.raw`\s-pass\w* +pass:`,
  String.raw`\bcredential +create\b.*\s-value +`,
  String.raw`\bmysql\w* (?:[^;&|]* )?-p`,
  String.raw`\bbeeline\b[^;&|]*\s-p +`,
  String.raw`\bkinit\b[^;&|]*<<< *`,
  String.raw`\becho +(?=[^|;]*\| *(?:kinit|passwd)\b)`,
  String.raw`\becho +["']?[\w.-]+:(?=[^|;]*\| *chpasswd\b)`,
  String.raw`\b(?:PASS|TOKEN)=`,
];
const TYPED_PASSWORD = new RegExp(
  `(${PASSWORD_PREFIXES.join('|')})("[^"]*"|'[^']*'|${TYPED_WORD})`,
  'g',
);
const TYPED_LOGIN = new RegExp(
  String.raw`(?<=\baddauth +digest +([^\s:]+):)(?!\$)${TYPED_WORD}`,
  'g',
);
const IN_URL = /(:\/\/[^\s:/@]+:)([^\s@/]+)(?=@)/g;
/** ZooKeeper's `user:password` after `digest:`, and `user:hash` anywhere. A Java option can have a name as long as a hash. */
const DIGEST =
  /(?<=digest:)([^\s:,]+):(?![\w+/]{27}=)([^\s,"'<]+)|([\w.-]+)(?<!-XX):([\w+/]{27}=)(?![\w+/$])/g;
/** Such a value is hidden whole unless it has the form above: it may be a password, or a hash of another algorithm. */
const SUPER_DIGEST = /superDigest$/;
const LOGIN = /([\w.-]+):(?=([^\s:,"'<\\]+))/g;
/** Matches the text that can precede a credential, including either side of a `sed` substitution. */
const BEFORE_CREDENTIAL = /([:="'`>]|\bs\/([^/\s]+\/)?|(\becho|pass\w*:?) | -(p|pw) )$/;
const PRIVATE_KEY = /(-----BEGIN [A-Z ]*PRIVATE KEY-----\n)[^-]+/g;
const COMMENT = /^[ \t]*(#(?!!)|\/\/).*|^[ \t]*\/\*[\s\S]*?\*\//gm;

/** `before` is the name or flag that marks the value as a secret. */
type SecretReplacer = (written: string, before: string) => string;

export class Secrets {
  /** Maps each hidden value to its placeholder. */
  readonly standIns = new Map<string, string>();
  /** Values known to be secrets. Other replaced values may be host names, which error messages must still show. */
  private readonly declared = new Set<string>();

  private publicHashes: ReadonlySet<string> | undefined;

  /**
   * Credentials that appear in `steps` or `otherFiles` are not replaced, so that logins still work.
   * @param steps the text of the steps, which is published unchanged
   * @param otherFiles the text of the files that are published unchanged too
   */
  constructor(
    private readonly steps = '',
    private readonly otherFiles = '',
  ) {}

  /** Hides the secrets in a file of unknown format, and removes its comments. */
  inFile(name: string, text: string): string {
    if (isSecretFile(name, text)) return `${this.hide(text.trim())}\n`;
    return this.inText(text.replace(COMMENT, keepOnlyNewlines));
  }

  inText(text: string): string {
    return replaceNamedSecrets(text, (secret) => this.hideLiteral(secret))
      .replace(PRIVATE_KEY, '$1hidden\n')
      .replace(DIGEST, (_, user, password, owner, hash) =>
        hash === undefined
          ? `${user}:${this.hidePassword(user, password)}`
          : `${owner}:${this.hideHash(owner, hash)}`,
      );
  }

  /** For a step that runs on the reduced files. Its ZooKeeper logins must match their hidden digests. */
  inStep(text: string): string {
    return this.inText(text).replace(TYPED_LOGIN, (password, user) =>
      this.hidePassword(user, password),
    );
  }

  /** Replaces a password with the placeholder of its digest, so that it matches where other files hold the digest. */
  private hidePassword(user: string, password: string): string {
    const hash = digestOf(user, password);
    return this.isPublicHash(hash) ? password : this.hideLiteral(hash);
  }

  private hideHash(user: string, hash: string): string {
    return this.isPublicHash(hash) ? hash : digestOf(user, this.hideLiteral(hash));
  }

  private isPublicHash(hash: string): boolean {
    const text = `${this.steps}\n${this.otherFiles}`;
    this.publicHashes ??= new Set(
      [...text.matchAll(LOGIN)].map(([, user, password]) => digestOf(user!, password!)),
    );
    return this.publicHashes.has(hash) || text.includes(hash);
  }

  /** Hides secrets in a message that quotes the user's files. */
  inMessage(message: string): string {
    const quoted = message.replace(/`([^`]+)`/g, (all, text) =>
      this.declared.has(text) ? `\`${this.hideLiteral(text)}\`` : all,
    );
    return this.inText(quoted);
  }

  /** Returns the placeholder for a secret, in the same quotes. */
  hide(written: string): string {
    const [, quote = '', secret = written] = /^(["'])(.*)\1$/s.exec(written) ?? [];
    if (hasCredential(this.otherFiles, secret)) return written;
    this.declared.add(secret);
    return quote + this.standIn(secret) + quote;
  }

  private hideLiteral(written: string): string {
    return NO_SECRET.test(written.replace(/^"(.*)"$/s, '$1')) ? written : this.hide(written);
  }

  standIn(value: string): string {
    if (/^(hidden-\d+)?$/.test(value) || hasCredential(this.steps, value)) return value;
    if (!this.standIns.has(value)) this.standIns.set(value, `hidden-${this.standIns.size + 1}`);
    return this.standIns.get(value)!;
  }
}

/** Replaces the values of secret names, of password flags, and the passwords in URLs. */
function replaceNamedSecrets(text: string, hide: SecretReplacer): string {
  let rest = 0;
  let result = '';
  // The value is matched by a look-ahead, since `OPTS="-Dpassword=x"` contains another assignment.
  for (const { 0: head, 1: name = '', 3: value = '', index } of text.matchAll(ASSIGNMENT)) {
    if (index < rest || !(isSecretValue(name, value) || name.startsWith('user_'))) continue;
    result += text.slice(rest, index) + head + hide(value, head);
    rest = index + head.length + value.length;
  }
  const hidden = (_: string, before: string, secret: string) => before + hide(secret, before);
  return (result + text.slice(rest)).replace(FLAG, hidden).replace(IN_URL, hidden);
}

/** For a line that a report only shows, and that no simulation reads. */
export function maskSecrets(line: string): string {
  const mask = (written: string) => (NO_SECRET.test(written) ? written : SECRET_MASK);
  // A file that was masked before has a mask for each character, which would tell the length of the secret.
  return replaceSecrets(line, mask).replace(/…+/g, SECRET_MASK);
}

/** Replaces every value of a line that has the form of a secret. */
export function replaceSecrets(line: string, replace: SecretReplacer): string {
  const ifNamed = (all: string, head: string, name: string, value: string) =>
    isMaskedName(name) ? head + replace(value, head) : all;
  const replaced = line
    .replace(XML_PROPERTY, ifNamed)
    .replace(JSON_MEMBER, ifNamed)
    .replace(YAML_VALUE, ifNamed)
    .replace(PROPERTY, ifNamed)
    .replace(TYPED_PASSWORD, (_, head, value) => head + replace(value, head));
  return replaceNamedSecrets(replaced, replace).replace(DIGEST, (all, user, password) =>
    user === undefined ? all : `${user}:${replace(password, 'digest:')}`,
  );
}

/** Whether the whole file is a secret, going by its name. */
export function isSecretFile(name: string, text: string): boolean {
  return /(secret|passw)[^/]*$/i.test(name) && !text.startsWith('#!');
}

/** The wider rule is for configuration keys only, since `key` or `auth` alone is a common option of a step. */
export function isMaskedName(name: string): boolean {
  return name.includes('.') ? mayBeSecret(name, '') : isSecretName(name);
}

export function isSecretValue(name: string, value: string): boolean {
  return (
    isSecretName(name) ||
    (SUPER_DIGEST.test(name) && value.search(DIGEST) < 0 && !value.includes('$'))
  );
}

/** Returns the keys and variables in `text` whose names suggest a secret. */
export function secretNamesIn(text: string): string[] {
  const names = text.matchAll(
    /<name>\s*([\w.-]+)|^[\s+-]*(?:export )?["']?([\w.-]+)["']?\s*[=:]|-D([\w.-]+)=/gm,
  );
  return [...new Set([...names].map(([, ...found]) => found.join('')).filter(isSecretName))];
}

/** Whether `value` appears in `text` where a credential would. A weak password may also occur as an ordinary word. */
function hasCredential(text: string, value: string): boolean {
  const parts = value === '' ? [] : text.split(value);
  return parts.some(
    (after, at) =>
      at > 0 && BEFORE_CREDENTIAL.test(parts[at - 1]!.slice(-40)) && !/^[\w-]/.test(after),
  );
}

export function digestOf(user: string, password: string): string {
  return createHash('sha1').update(`${user}:${password}`).digest('base64');
}
