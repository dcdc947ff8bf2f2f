/** The requests of `kadmin.local`. */

import type { Kadmin } from './admin.ts';
import { addToKeytab, removeFromKeytab } from './key-tables.ts';
import {
  addPrincipal,
  changePassword,
  deletePrincipal,
  getPrincipal,
  listPrincipals,
  modifyPrincipal,
} from './principals.ts';

interface Request {
  readonly names: readonly string[];
  run(admin: Kadmin, args: readonly string[]): Promise<void> | void;
}

export const REQUESTS: readonly Request[] = [
  { names: ['add_principal', 'addprinc', 'ank'], run: addPrincipal },
  { names: ['modify_principal', 'modprinc'], run: modifyPrincipal },
  { names: ['delete_principal', 'delprinc'], run: deletePrincipal },
  { names: ['change_password', 'cpw'], run: changePassword },
  { names: ['get_principal', 'getprinc'], run: getPrincipal },
  { names: ['list_principals', 'listprincs', 'get_principals', 'getprincs'], run: listPrincipals },
  { names: ['ktadd', 'xst'], run: addToKeytab },
  { names: ['ktremove', 'ktrem'], run: removeFromKeytab },
  { names: ['list_requests', 'lr', '?'], run: listRequests },
];

/** Requests that MIT's `kadmin.local` supports but Quorate does not model, with their aliases. */
export const ABSENT_REQUESTS = `rename_principal, renprinc, add_policy, addpol, modify_policy, modpol
  delete_policy, delpol, get_policy, getpol, list_policies, listpols, get_policies, getpols, get_privs
  getprivs, lock, unlock, purgekeys, get_strings, getstrs, set_string, setstr, del_string, delstr`;

function listRequests({ sys }: Kadmin): void {
  sys.print('Available kadmin.local requests:\n');
  for (const { names } of REQUESTS) sys.print(names.join(', '));
}
