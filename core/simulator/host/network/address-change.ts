/** A change to a host's address or names. There is no DNS, so every host applies it to its `/etc/hosts`. */

export const HOSTS_FILE = '/etc/hosts';

/** The prefix that comments out a line of `/etc/hosts`, so that the line can be restored later. */
const UNRESOLVABLE = '# unresolvable: ';

export interface AddressChange {
  readonly host: string;
  /** Equal to `address` if only `isResolvable` changes. */
  readonly previous: string;
  readonly address: string;
  /** Whether other hosts can resolve this host's names. A host can always resolve itself. */
  readonly isResolvable: boolean;
}

export function updateHostsFile(text: string, change: AddressChange, owner: string): string {
  const prefix = change.isResolvable || change.host === owner ? '' : UNRESOLVABLE;
  const previous = change.previous.replaceAll('.', '\\.');
  const lineStart = new RegExp(`^(?:${UNRESOLVABLE})?[ \\t]*${previous}(?=\\s)`, 'gm');
  return text.replace(lineStart, `${prefix}${change.address}`);
}
