/** Options of `addprinc`, `modprinc` and `cpw`: `-pw secret -maxlife "10 minutes" alice`. */

import { parseLifetimeMs } from '../../../core/plugin/kerberos.ts';
import type { Principal } from '../database.ts';
import { fullName, type Kadmin, RequestError } from './admin.ts';

export interface PrincipalOptions {
  /** The principal's name, including its realm. */
  readonly name: string;
  readonly isRandom: boolean;
  readonly password: string | undefined;
  readonly changes: Partial<Principal>;
}

const USAGE: Readonly<Record<string, string>> = {
  change_password:
    'usage: change_password [-randkey] [-keepold] [-e keysaltlist] [-pw password] principal',
  add_principal: `usage: add_principal [options] principal
\toptions are:
\t\t[-randkey] [-pw password] [-expire expdate] [-maxlife maxtixlife]
\t\t[-maxrenewlife maxrenewlife] [{+|-}allow_tix]`,
  modify_principal: `usage: modify_principal [options] principal
\toptions are:
\t\t[-expire expdate] [-maxlife maxtixlife] [-maxrenewlife maxrenewlife] [{+|-}allow_tix]`,
};

/** Options that are accepted but ignored: `IGNORED` options take a value, `FLAGS` do not. */
const IGNORED = /^-(policy|e|x|pwexpire|kvno)$/;
const FLAGS = /^([+-]((allow|requires|ok)_\w+|needchange)|-(clearpolicy|randkey|nokey|keepold))$/;

/** @throws RequestError with the usage, for a wrong option */
export function parsePrincipalOptions(
  admin: Kadmin,
  args: readonly string[],
  request: string,
): PrincipalOptions {
  const { sys } = admin;
  const changes: Record<string, unknown> = {};
  let name: string | undefined;
  let password: string | undefined;
  let isWrong = false;
  const words = [...args];

  const set = (key: keyof Principal, read: (text: string) => number | undefined) => {
    const text = words.shift() ?? '';
    const value = text === 'never' ? undefined : read(text);
    changes[key] = value;
    if (value !== undefined || text === 'never') return;
    sys.stderr.write(`Invalid date specification "${text}".\n`);
    isWrong = true;
  };

  while (words.length > 0) {
    const word = words.shift()!;
    if (word === '-pw') password = words.shift();
    else if (word === '-maxlife') set('maxLifeMs', parseLifetimeMs);
    else if (word === '-maxrenewlife') set('maxRenewableMs', parseLifetimeMs);
    else if (word === '-expire') set('expiresMs', (text) => dateOf(text, sys.clock.wall()));
    else if (/^[+-]allow_tix$/.test(word)) changes.isLocked = word.startsWith('-');
    else if (IGNORED.test(word)) words.shift();
    else if (FLAGS.test(word)) continue;
    else if (word.startsWith('-') || name !== undefined) isWrong = true;
    else name = word;
  }

  if (name !== undefined && !isWrong) {
    return { name: fullName(name, admin), isRandom: args.includes('-randkey'), password, changes };
  }

  const missing = request === 'change_password' ? `${request}: missing principal name\n` : '';
  throw new RequestError(`${missing}${USAGE[request]}`);
}

/** `now`, `2026-12-31`, `12/31/2026 10:00`, or a time from now: `3 days`. Undefined for other text. */
function dateOf(text: string, nowMs: number): number | undefined {
  if (text === 'now') return nowMs;
  const after = parseLifetimeMs(text);
  if (after !== undefined) return nowMs + after;
  // Defaults to UTC, because `Date.parse` would otherwise use the machine's time zone.
  const date = Date.parse(/Z$|UTC|GMT/.test(text) ? text : `${text} UTC`);
  return Number.isNaN(date) ? undefined : date;
}
