/** Values that the browser keeps for the page. A new format gets a new version, and so new keys. */

const VERSION = 1;

/** Undefined also if the browser forbids storage, or has something else under the key. */
export function kept(name: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(`quorate/${VERSION} ${name}`) ?? '');
  } catch {
    return undefined;
  }
}

/** Returns false if the browser does not keep it. */
export function keep(name: string, value: unknown): boolean {
  try {
    localStorage.setItem(`quorate/${VERSION} ${name}`, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}
