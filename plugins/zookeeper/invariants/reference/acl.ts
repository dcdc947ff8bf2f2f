/**
 * ZooKeeper's documented ACL rules for the `world`, `digest` and `auth` schemes, but not `super` or
 * `ip`. ACL entries are strings such as `31:digest:user:…`, and identities strings such as `digest:user:…`.
 */

export const READ = 1;
export const WRITE = 2;
export const CREATE = 4;
export const DELETE = 8;
export const ADMIN = 16;

const ANYONE = 'world:anyone';
export const OPEN: readonly string[] = [`31:${ANYONE}`];

const permsOf = (entry: string): number => Number.parseInt(entry, 10);
const identityOf = (entry: string): string => entry.slice(entry.indexOf(':') + 1);

/** The ACL that a node stores: `auth` becomes the client's identities. Undefined if invalid. */
export function storedAcl(
  asked: readonly string[] = OPEN,
  identities: readonly string[],
): readonly string[] | undefined {
  const stored: string[] = [];
  for (const entry of new Set(asked)) {
    if (!identityOf(entry).startsWith('auth:')) stored.push(entry);
    else if (identities.length === 0) return undefined;
    else stored.push(...identities.map((who) => `${permsOf(entry)}:${who}`));
  }
  return stored.length === 0 ? undefined : stored;
}

/** Whether these identities have at least one of the permissions. */
export function aclAllows(
  acl: readonly string[],
  permissions: number,
  identities: readonly string[],
): boolean {
  return acl.some((entry) => {
    const who = identityOf(entry);
    return (permsOf(entry) & permissions) !== 0 && (who === ANYONE || identities.includes(who));
  });
}

/** The result of `getACL`: secrets are visible only to clients that may change the ACL. */
export function visibleAcl(
  acl: readonly string[],
  identities: readonly string[],
): readonly string[] {
  if (aclAllows(acl, ADMIN, identities)) return acl;
  return acl.map((entry) => entry.replace(/^(\d+:digest:[^:]*):.*$/, '$1:x'));
}

/** The `acl` field of a change in the trace, which is left out for the open ACL. */
export function aclField(acl: readonly string[]): { readonly acl?: readonly string[] } {
  return acl.join() === OPEN.join() ? {} : { acl };
}
