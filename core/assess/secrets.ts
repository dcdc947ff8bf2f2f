/**
 * Replaces passwords and other secrets before anything is played, so that no trace, log or report can
 * have them. Equal secrets stay equal and different ones different, so logins work or fail as before.
 */

import { createHash } from 'node:crypto';

const SECRET_NAME =
  /passw(or)?d|passphrase|pwd|secret|(access|api|account|private)[._-]?key|[._-](pass|token)$/i;
/** For keys that have no effect here, a doubt is enough. */
const DOUBTFUL_NAME = /pass|token|key|credential|auth|jaas|\bsas\b|cert|salt|licen[sc]e/i;
const NAME_OF_PLACE = /(file|files|path|dir|location|keytab|principal|class|provider|enabled?)$/i;
const NO_SECRET = /^(|true|false|\$.*)$/is;

const VALUE = String.raw`"[^"\n]*"|'[^'\n]*'|[^\s"'&;,<)]+`;
/** `NAME=value`, `-Dname=value`, `name: value` and `"name": "value"`. */
const ASSIGNMENT = new RegExp(
  String.raw`(?<![\w.-])([\w.-]+)("?[ \t]*(?:=[ \t]*|:[ \t]+))(?=(${VALUE}))`,
  'g',
);
/** Flags of the programs that fencing scripts call. */
const FLAG = new RegExp(
  String.raw`(--passw(?:or)?d[ \t]+|\b(?:sshpass|fence_\w+)\b[^\n]*?\s-p[ \t]*|\bipmitool\b[^\n]*?\s-P[ \t]*|\bcurl\b[^\n]*?\s(?:-u|--user)[ \t]+|\b(?:Bearer|Basic)[ \t]+)(${VALUE})`,
  'g',
);
const IN_URL = /(:\/\/[^\s:/@]+:)([^\s@/]+)(?=@)/g;
/** ZooKeeper's `user:password` after `digest:`, and `user:hash` anywhere. */
const DIGEST = /(?<=digest:)([^\s:,]+):(?![\w+/]{27}=)([^\s,"'<]+)|([\w.-]+):([\w+/]{27}=)/g;
const PRIVATE_KEY = /(-----BEGIN [A-Z ]*PRIVATE KEY-----\n)[^-]+/g;

export class Secrets {
  private readonly standIns = new Map<string, string>();

  /** The value of a configuration key. */
  inValue(key: string, value: string, hasEffect: boolean): string {
    const isSecret =
      isSecretName(key) || (!hasEffect && DOUBTFUL_NAME.test(key) && !NAME_OF_PLACE.test(key));
    return isSecret ? this.hide(value.trim()) : this.inText(value);
  }

  /** A script, or a file in any other format. Comments go, too. */
  inFile(name: string, text: string): string {
    if (/(secret|passw)[^/]*$/i.test(name) && !text.startsWith('#!'))
      return `${this.hide(text.trim())}\n`;
    return this.inText(text.replace(/^[ \t]*(#(?!!)|\/\/).*\n?|^[ \t]*\/\*[\s\S]*?\*\//gm, ''));
  }

  inText(text: string): string {
    let rest = 0;
    let result = '';
    // The value is only looked at, since that of `OPTS="-Dpassword=x"` has assignments of its own.
    for (const { 0: head, 1: name = '', 3: value = '', index } of text.matchAll(ASSIGNMENT)) {
      if (index < rest || !(isSecretName(name) || name.startsWith('user_'))) continue;
      result += text.slice(rest, index) + head + this.hide(value);
      rest = index + head.length + value.length;
    }
    const hidden = (_: string, before: string, secret: string) => before + this.hide(secret);
    return (result + text.slice(rest))
      .replace(FLAG, hidden)
      .replace(IN_URL, hidden)
      .replace(PRIVATE_KEY, '$1hidden\n')
      .replace(DIGEST, (_, user, password, owner, hash) =>
        hash === undefined
          ? `${user}:${this.hide(digestOf(user, password))}`
          : `${owner}:${digestOf(owner, this.hide(hash))}`,
      );
  }

  /** A message about the user's own files, which may quote a value. */
  inMessage(message: string): string {
    const quoted = message.replace(/`([^`]+)`/g, (all, text) =>
      this.standIns.has(text) ? `\`${this.hide(text)}\`` : all,
    );
    return this.inText(quoted);
  }

  private hide(written: string): string {
    const [, quote = '', secret = written] = /^(["'])(.*)\1$/s.exec(written) ?? [];
    if (NO_SECRET.test(secret) && !/^\$[^{(A-Z]/.test(secret)) return written;
    if (!this.standIns.has(secret)) this.standIns.set(secret, `hidden-${this.standIns.size + 1}`);
    return quote + this.standIns.get(secret) + quote;
  }
}

function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) && !NAME_OF_PLACE.test(name);
}

function digestOf(user: string, password: string): string {
  return createHash('sha1').update(`${user}:${password}`).digest('base64');
}
