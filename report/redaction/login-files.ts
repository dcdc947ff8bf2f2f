/** Strips JAAS and Kerberos configuration files of the settings that the simulation does not read. */

import { UNUSED_VALUE } from '../../core/plugin/keys/configuration-keys.ts';
import { jaasComments, jaasOptions } from './readers/jaas.ts';
import type { Secrets } from './secrets.ts';
import { applyEdits, keepOnlyNewlines } from './text-edits.ts';

/** `key = value` or `key* = value`. A value of `{` opens a subsection. */
const KERBEROS_SETTING = /^(\s*([^={}]+?)\*?\s*=\s*)(.*?)\s*$/;
/** A section heading, a closing brace, an include or a blank line. */
const STRUCTURE_LINE = /^\s*(\[|\}|include|$)/;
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
  const comments = jaasComments(text).map(({ start, end }) => ({
    start,
    end,
    text: keepOnlyNewlines(text.slice(start, end)),
  }));
  const values = jaasOptions(text).flatMap(({ module, name, value, range }) => {
    const isRead = JAAS_MODULES.test(module) && JAAS_OPTIONS.includes(name);
    if (isRead || /^(true|false)$/i.test(value)) return [];
    return { ...range, text: secrets.hide(text.slice(range.start, range.end)) };
  });
  return applyEdits(text, [...comments, ...values]);
}

/** Removes comments, and values that the simulation ignores, from a Kerberos file. An invalid file stays invalid. */
export function redactKerberos(text: string): string {
  const redacted = text.split(/\r?\n|\r/).map((line) => {
    if (/^\s*[#;]/.test(line)) return '';
    const [, head, key = '', value] = KERBEROS_SETTING.exec(line) ?? [];
    if (head === undefined) return STRUCTURE_LINE.test(line) ? line : UNUSED_VALUE;
    return value === '{' || KERBEROS_KEYS.includes(key) ? line : head + UNUSED_VALUE;
  });
  return redacted.join('\n');
}
