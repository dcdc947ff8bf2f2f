/** Requests of `kadmin.local` for keytabs. */

import { type System, SystemError } from '../../../core/plugin/index.ts';
import { formatKeytab, type KeytabEntry, readKeytab } from '../../../core/plugin/kerberos.ts';
import { resolvePath } from '../../linux/api.ts';
import type { Principal } from '../database.ts';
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

const KTADD_USAGE =
  'Usage: ktadd [-k[eytab] keytab] [-q] [-e keysaltlist] [-norandkey] [principal | -glob princ-exp] [...]';

/** Splits the arguments into the keytab path (after `-k`) and the remaining arguments, dropping `-q`. */
function keytabIn(args: readonly string[]) {
  const at = args.findIndex((arg) => arg === '-k' || arg === '-keytab');
  const path = at < 0 ? '/etc/krb5.keytab' : args[at + 1];
  const others = args.filter((_, index) => at < 0 || (index !== at && index !== at + 1));
  const rest = others.filter((word) => word !== '-q');
  return { path, rest };
}

/** Without `-norandkey`, each principal gets a new key, which makes its other keytabs outdated. */
export async function addToKeytab(admin: Kadmin, args: readonly string[]): Promise<void> {
  const { sys, database } = admin;
  const { path, rest } = keytabIn(args);
  const keepsKeys = rest.includes('-norandkey');

  const names = rest.filter((word) => !/^-(norandkey|glob)$/.test(word));
  if (path === undefined || names.length === 0 || names.some((name) => name.startsWith('-'))) {
    throw new RequestError(KTADD_USAGE);
  }
  const found = rest.includes('-glob') ? names.flatMap((glob) => matching(glob, admin)) : names;

  /** Keyed by principal name as the user typed it. */
  const added = new Map<string, Principal>();
  const changedMs = sys.clock.wall();
  for (const typed of found) {
    const old = database.get(fullName(typed, admin));
    if (!old) sys.stderr.write(`kadmin.local: Principal ${typed} does not exist.\n`);
    else if (keepsKeys) added.set(typed, old);
    else added.set(typed, { ...old, kvno: old.kvno + 1, key: randomKey(sys), changedMs });
  }
  if (added.size === 0) return;

  const entries = Array.from(added.values(), ({ name: principal, kvno, key }) => {
    return { principal, kvno, key, writtenMs: changedMs };
  });
  write(sys, path, [...entriesIn(sys, path), ...entries]);

  if (!keepsKeys) {
    for (const principal of added.values()) database.set(principal.name, principal);
    await save(admin);
  }

  for (const [typed, { kvno }] of added) {
    const what = `Entry for principal ${typed} with kvno ${kvno}, encryption type ${CIPHER}`;
    confirm(admin, `${what} added to keytab WRFILE:${path}.`);
  }
}

export function removeFromKeytab(admin: Kadmin, args: readonly string[]): void {
  const { sys } = admin;
  const { path, rest } = keytabIn(args);
  const [typed, which = 'all'] = rest;
  if (path === undefined || typed === undefined) {
    throw new RequestError('Usage: ktremove [-k[eytab] keytab] [-q] principal [kvno|"all"|"old"]');
  }

  const name = fullName(typed, admin);
  const entries = entriesIn(sys, path);
  const own = entries.filter((entry) => entry.principal === name);
  const newest = Math.max(...own.map(({ kvno }) => kvno));
  const gone = own.filter(({ kvno }) => {
    return which === 'all' || (which === 'old' ? kvno < newest : kvno === Number(which));
  });
  if (gone.length === 0) {
    const why = `No entry for principal ${typed} exists in keytab WRFILE:${path}`;
    throw new RequestError(`kadmin.local: ${why}`);
  }

  const left = entries.filter((entry) => !gone.includes(entry));
  write(sys, path, left);

  for (const { kvno } of gone) {
    const what = `Entry for principal ${typed} with kvno ${kvno}`;
    confirm(admin, `${what} removed from keytab WRFILE:${path}.`);
  }
}

function entriesIn({ disk, cwd }: System, path: string): readonly KeytabEntry[] {
  const file = resolvePath(cwd, path);
  return disk.exists(file) ? readKeytab(disk, file) : [];
}

function write(sys: System, path: string, entries: readonly KeytabEntry[]): void {
  try {
    const file = resolvePath(sys.cwd, path);
    sys.disk.write(file, formatKeytab(entries));
    sys.disk.chmod(file, 0o600);
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    const why = `Key table file '${path}' not found`;
    throw new RequestError(`kadmin.local: ${why} while adding key to keytab`);
  }
}
