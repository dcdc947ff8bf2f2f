/**
 * Keeps secrets out of traces, logs and reports by replacing them with placeholders (`hidden-1`), even in values that
 * the simulation reads. The mapping is one-to-one, so logins succeed or fail as before.
 */

import { createHash } from 'node:crypto';
import { isSecretName } from '../../core/base/util/secret-names.ts';
import { editsFor, type SecretCandidate } from './readers/candidate.ts';
import { isSecretFile } from './readers/data.ts';
import { READERS } from './readers/formats.ts';
import { MappedText } from './readers/mapped-text.ts';
import { applyEdits, keepOnlyNewlines } from './text-edits.ts';

const QUOTED = /^(["'])(.*)\1$/s;
const EMPTY_OR_PLACEHOLDER = /^(hidden-\d+)?$/;
const KEY_OR_VARIABLE_NAME =
  /<name>\s*([\w.-]+)|^[\s+-]*(?:export )?["']?([\w.-]+)["']?\s*[=:]|-D([\w.-]+)=/gm;

export { isSecretName };

/** Trivial values, references to variables or keys, and values that already have a placeholder. */
const NO_SECRET = /^(|true|false|yes|no|\$[A-Z_]+|\$\{[\w.-]+\}|.*hidden-\d.*|\$[({][^)}]*)$/s;

const LOGIN = /([\w.-]+):(?=([^\s:,"'<\\]+))/g;
/** Matches the text that can precede a credential, including either side of a `sed` substitution. */
const BEFORE_CREDENTIAL = /([:="'`>]|\bs\/([^/\s]+\/)?|(\becho|pass\w*:?) | -(p|pw) )$/;
const CREDENTIAL_CONTEXT_LENGTH = 40;
const COMMENT = /^[ \t]*(#(?!!)|\/\/).*|^[ \t]*\/\*[\s\S]*?\*\//gm;

export class Secrets {
  /** Maps each hidden value to its placeholder. */
  readonly placeholders = new Map<string, string>();
  /** Values known to be secrets. Other replaced values may be host names, which error messages must still show. */
  private readonly knownSecrets = new Set<string>();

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
    const code = MappedText.of(text.replace(COMMENT, keepOnlyNewlines));
    // A plugin may read the file in another way than its name suggests.
    const candidates = [...READERS.file(name, code), ...READERS.text(code)];
    return this.hideAll(code.text, candidates.filter(isHidden));
  }

  inText(text: string): string {
    return this.hideAll(text, READERS.text(MappedText.of(text)).filter(isHidden));
  }

  inScript(script: string): string {
    return this.hideAll(script, READERS.shell(MappedText.of(script)).filter(isHidden));
  }

  /**
   * Hides the secrets in a step that runs on the redacted files. Its ZooKeeper logins must match their hidden digests.
   */
  inStep(text: string): string {
    const candidates = READERS.text(MappedText.of(text));
    const isLogin = ({ login, value }: SecretCandidate) => login && !value.text.startsWith('$');
    return this.hideAll(
      text,
      candidates.filter((candidate) => isHidden(candidate) || isLogin(candidate)),
    );
  }

  private hideAll(text: string, candidates: readonly SecretCandidate[]): string {
    const edits = editsFor(candidates, (candidate) => {
      const hidden = this.placeholderFor(candidate);
      return hidden === candidate.value.text ? undefined : [hidden];
    });
    return applyEdits(text, edits);
  }

  private placeholderFor({ value: { text }, login }: SecretCandidate): string {
    if (!login) return this.hideLiteral(text);
    const { user, part } = login;
    return part === 'hash' ? this.hideHash(user, text) : this.hidePassword(user, text);
  }

  /** Replaces a password with the placeholder of its digest, so that it matches where other files hold the digest. */
  private hidePassword(user: string, password: string): string {
    const hash = digestOf(user, password);
    return this.isPublicHash(hash) ? password : this.hideLiteral(hash);
  }

  /**
   * Replaces a ZooKeeper digest with the digest of its placeholder. `hidePassword` turns the matching password into
   * that same placeholder, so the login still works: `ann:pw` becomes `ann:hidden-1`, and its hash becomes
   * `digestOf('ann', 'hidden-1')`.
   */
  private hideHash(user: string, hash: string): string {
    return this.isPublicHash(hash) ? hash : digestOf(user, this.hideLiteral(hash));
  }

  /** Whether the text that is published unchanged contains this hash, or a `user:password` that produces it. */
  private isPublicHash(hash: string): boolean {
    const text = `${this.steps}\n${this.otherFiles}`;
    this.publicHashes ??= new Set(
      [...text.matchAll(LOGIN)].map(([, user, password]) => digestOf(user!, password!)),
    );
    return this.publicHashes.has(hash) || text.includes(hash);
  }

  /** Hides secrets in a message that quotes the user's files. */
  inMessage(message: string): string {
    const quoted = message.replace(/`([^`]+)`/g, (quotation, text) =>
      this.knownSecrets.has(text) ? `\`${this.hideLiteral(text)}\`` : quotation,
    );
    return this.inText(quoted);
  }

  /** Returns the placeholder for a secret, in the same quotes. */
  hide(literal: string): string {
    const [, quote = '', secret = literal] = QUOTED.exec(literal) ?? [];
    if (hasCredential(this.otherFiles, secret)) return literal;
    this.knownSecrets.add(secret);
    return quote + this.placeholderOf(secret) + quote;
  }

  /** Like `hide`, but keeps values that match `NO_SECRET`. */
  private hideLiteral(literal: string): string {
    return NO_SECRET.test(literal.replace(/^"(.*)"$/s, '$1')) ? literal : this.hide(literal);
  }

  /**
   * Returns the value's placeholder, without declaring the value a secret. An empty value, a placeholder, and a
   * credential that the steps quote are returned unchanged.
   */
  placeholderOf(value: string): string {
    if (EMPTY_OR_PLACEHOLDER.test(value) || hasCredential(this.steps, value)) return value;
    if (!this.placeholders.has(value))
      this.placeholders.set(value, `hidden-${this.placeholders.size + 1}`);
    return this.placeholders.get(value)!;
  }
}

/**
 * Whether a candidate gets a placeholder. A `suspect` value is kept, since the simulation may depend on it. So is a
 * `typed` password, which must still match a prompt's answer in another field.
 */
function isHidden({ evidence }: SecretCandidate): boolean {
  return evidence !== 'suspect' && evidence !== 'typed';
}

/** Returns the keys and variables in `text` whose names suggest a secret. */
export function secretNamesIn(text: string): string[] {
  const names = text.matchAll(KEY_OR_VARIABLE_NAME);
  return [...new Set([...names].map(([, ...groups]) => groups.join('')).filter(isSecretName))];
}

/** Whether `value` appears in `text` where a credential would. A weak password may also occur as an ordinary word. */
function hasCredential(text: string, value: string): boolean {
  const parts = value === '' ? [] : text.split(value);
  return parts.slice(1).some((after, index) => {
    const before = parts[index]!.slice(-CREDENTIAL_CONTEXT_LENGTH);
    const continuesWord = /^[\w-]/.test(after);
    return BEFORE_CREDENTIAL.test(before) && !continuesWord;
  });
}

export function digestOf(user: string, password: string): string {
  return createHash('sha1').update(`${user}:${password}`).digest('base64');
}
