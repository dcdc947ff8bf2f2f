/** Requests of `kadmin.local` for principals. */

import { formatTime, type System } from '../../../core/plugin/index.ts';
import { keyFromPassword } from '../../../core/plugin/kerberos.ts';
import { javaDate } from '../../../core/stdlib/java/index.ts';
import { limitsOf, type Principal } from '../database.ts';
import {
  CIPHER,
  confirm,
  fullName,
  type Kadmin,
  matching,
  RequestError,
  randomKey,
  save,
} from './admin.ts';
import { type PrincipalOptions, parsePrincipalOptions } from './attributes.ts';

const DAY_MS = 86_400_000;

export async function addPrincipal(admin: Kadmin, args: readonly string[]): Promise<void> {
  const { sys, database } = admin;
  const wanted = parsePrincipalOptions(admin, args, 'add_principal');
  const { name, changes } = wanted;

  if (!admin.isQuiet) {
    sys.stderr.write(`No policy specified for ${name}; defaulting to no policy\n`);
  }

  const key = await newKey(sys, wanted, 'add_principal');
  if (database.has(name)) {
    const why = 'Principal or policy already exists';
    throw new RequestError(`add_principal: ${why} while creating "${name}".`);
  }

  database.set(name, { name, kvno: 1, key, changedMs: sys.clock.wall(), ...changes });
  await save(admin);
  confirm(admin, `Principal "${name}" created.`);
}

export async function modifyPrincipal(admin: Kadmin, args: readonly string[]): Promise<void> {
  const { sys, database } = admin;
  const { name, changes } = parsePrincipalOptions(admin, args, 'modify_principal');
  const old = existing(admin, name, 'modify_principal', `getting "${name}".`);
  database.set(name, { ...old, ...changes, modifiedMs: sys.clock.wall() });
  await save(admin);
  confirm(admin, `Principal "${name}" modified.`);
}

export async function deletePrincipal(admin: Kadmin, args: readonly string[]): Promise<void> {
  const { sys, database } = admin;
  const [typed] = args.filter((arg) => arg !== '-force');
  if (typed === undefined) throw new RequestError('usage: delete_principal [-force] principal');

  const name = fullName(typed, admin);
  if (!args.includes('-force')) {
    sys.stdout.write(`Are you sure you want to delete the principal "${name}"? (yes/no): `);
    const reply = await sys.stdin.readLine();
    if (reply !== 'yes') throw new RequestError(`Principal "${name}" not deleted`);
  }

  existing(admin, name, 'delete_principal', `deleting principal "${name}"`);
  database.delete(name);
  await save(admin);
  confirm(admin, `Principal "${name}" deleted.`);
  confirm(admin, 'Make sure that you have removed this principal from all ACLs before reusing.');
}

export async function changePassword(admin: Kadmin, args: readonly string[]): Promise<void> {
  const { sys, database } = admin;
  const wanted = parsePrincipalOptions(admin, args, 'change_password');
  const { name, isRandom } = wanted;
  const old = existing(admin, name, 'change_password', `changing password for "${name}".`);
  const key = await newKey(sys, wanted, 'change_password');
  database.set(name, { ...old, key, kvno: old.kvno + 1, changedMs: sys.clock.wall() });
  await save(admin);
  confirm(admin, isRandom ? `Key for "${name}" randomized.` : `Password for "${name}" changed.`);
}

/** The key from `-randkey` or `-pw`, or from a password that is typed twice. */
async function newKey(sys: System, wanted: PrincipalOptions, request: string): Promise<string> {
  const { name, isRandom, password } = wanted;
  if (isRandom) return randomKey(sys);
  if (password !== undefined) return keyFromPassword(name, password);

  const typed: (string | undefined)[] = [];
  for (const what of ['Enter', 'Re-enter']) {
    sys.stdout.write(`${what} password for principal "${name}": `);
    typed.push(await sys.stdin.readLine());
    sys.stdout.write('\n');
  }

  const [first, second] = typed;
  if (first && first === second) return keyFromPassword(name, first);

  const why = first && second !== undefined ? 'Password mismatch' : 'Cannot read password';
  throw new RequestError(`${request}: ${why} while reading password for "${name}".`);
}

function existing({ database }: Kadmin, name: string, request: string, doing: string): Principal {
  const found = database.get(name);
  if (found) return found;
  throw new RequestError(`${request}: Principal does not exist while ${doing}`);
}

export function getPrincipal(admin: Kadmin, [typed]: readonly string[]): void {
  const { sys, realm } = admin;
  if (typed === undefined) throw new RequestError('usage: get_principal [-terse] principal');

  const name = fullName(typed, admin);
  const principal = existing(admin, name, 'get_principal', `retrieving "${name}".`);
  const limits = limitsOf(sys, realm);
  const date = (ms: number | undefined) => (ms === undefined ? '[never]' : javaDate(ms));
  const lines = [
    `Principal: ${name}`,
    `Expiration date: ${date(principal.expiresMs)}`,
    `Last password change: ${date(principal.changedMs)}`,
    'Password expiration date: [never]',
    `Maximum ticket life: ${daysText(principal.maxLifeMs ?? limits.maxLifeMs)}`,
    `Maximum renewable life: ${daysText(principal.maxRenewableMs ?? limits.maxRenewableMs)}`,
    `Last modified: ${date(principal.modifiedMs ?? principal.changedMs)} (${sys.user}/admin@${realm})`,
    'Last successful authentication: [never]',
    'Last failed authentication: [never]',
    'Failed password attempts: 0',
    'Number of keys: 1',
    `Key: vno ${principal.kvno}, ${CIPHER}`,
    'MKey: vno 1',
    `Attributes:${principal.isLocked ? ' DISALLOW_ALL_TIX' : ''}`,
    'Policy: [none]',
  ];
  sys.print(lines.join('\n'));
}

/** `0 days 10:00:00` */
function daysText(ms: number): string {
  const clock = formatTime(ms % DAY_MS, '%T');
  const days = Math.floor(ms / DAY_MS);
  return `${days} ${days === 1 ? 'day' : 'days'} ${clock}`;
}

export function listPrincipals(admin: Kadmin, [glob = '*']: readonly string[]): void {
  for (const name of matching(glob, admin).sort()) admin.sys.print(name);
}
