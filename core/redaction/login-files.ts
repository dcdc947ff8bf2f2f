/** Strips JAAS and Kerberos configuration files of the settings that the simulation does not read. */

import { UNUSED_VALUE } from '../plugin/keys/configuration-keys.ts';
import type { Secrets } from './secrets.ts';
import { keepOnlyNewlines } from './text-edits.ts';

const STRING = String.raw`"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?`;
/** Matches a string or a comment. In JAAS, a single slash also starts a comment. */
const JAAS_COMMENT = new RegExp(String.raw`(${STRING})|\/\*[^]*?(?:\*\/|$)|\/.*`, 'g');
/** Matches a login module's class name, or an option. */
const JAAS_ITEM = new RegExp(
  String.raw`([\w.$]+)\s+(?:required|requisite|sufficient|optional)\b|((${STRING}|[^\s=;{]+)\s*=\s*)(${STRING}|[^\s;]+)`,
  'gi',
);
const JAAS_MODULES = /\.(Digest|Krb5)LoginModule$/;
const JAAS_OPTIONS = ['username', 'principal', 'keyTab', 'ticketCache'];
const KERBEROS_KEYS = [
  'default_realm',
  'default_ccache_name',
  'ticket_lifetime',
  'renew_lifetime',
  'kdc',
  'max_life',
  'max_renewable_life',
];

export function isJaas(text: string): boolean {
  return /LoginModule\s+(required|requisite|sufficient|optional)\b/i.test(text);
}

export function redactJaas(text: string, secrets: Secrets): string {
  let isModelled = false;
  return text
    .replace(JAAS_COMMENT, (all, string) => string ?? keepOnlyNewlines(all))
    .replace(JAAS_ITEM, (all, module, head, name, value) => {
      if (module !== undefined) isModelled = JAAS_MODULES.test(module);
      const isRead = module !== undefined || (isModelled && JAAS_OPTIONS.includes(name));
      if (isRead || /^["']?(true|false)["']?$/i.test(value)) return all;
      return head + secrets.hide(value);
    });
}

/** Removes comments, and values that the simulation ignores, from a Kerberos file. An invalid file stays invalid. */
export function redactKerberos(text: string): string {
  const redacted = text.split(/\r?\n|\r/).map((line) => {
    if (/^\s*[#;]/.test(line)) return '';
    const [, head, key = '', value] = /^(\s*([^={}]+?)\*?\s*=\s*)(.*?)\s*$/.exec(line) ?? [];
    if (head === undefined) return /^\s*(\[|\}|include|$)/.test(line) ? line : UNUSED_VALUE;
    return value === '{' || KERBEROS_KEYS.includes(key) ? line : head + UNUSED_VALUE;
  });
  return redacted.join('\n');
}
