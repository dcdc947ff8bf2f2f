/** Tells which settings hold secrets. */

const SECRET_NAME =
  /passw(or)?d|passphrase|pwd|secret|(access|api|account|private)[._-]?key|[._-](pass|token)$/i;
const NAME_OF_PLACE = /(file|files|path|dir|location|keytab|principal|class|provider|enabled?)$/i;
const SUSPECT_NAME = /(pass|token|key|pin|salt|auth|credentials?|digest|cookie)$/i;
/** A login in a URL or for ZooKeeper, or a password among options. */
const SUSPECT_VALUE = /:\/\/[^\s:/@]+:[^\s@/]+@|digest:|passw|sshpass|ipmitool|fence_/i;

/** What a report shows in place of a secret value. */
export const SECRET_MASK = '…';

/** A shorter text would match by chance, so reports mask it only after its name. */
export const MIN_SECRET_LENGTH = 6;

export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) && !NAME_OF_PLACE.test(name);
}

/**
 * A broader test than {@link isSecretName}, for reports that cite a setting's file and line. Masking a harmless value
 * costs nothing there, since the reader can look it up.
 */
export function mayBeSecret(key: string, value: string): boolean {
  return isSecretName(key) || SUSPECT_NAME.test(key) || SUSPECT_VALUE.test(value);
}
