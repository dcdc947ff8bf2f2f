/** The Kerberos ticket of a user, which `kinit` writes and every JVM of that user can read. */

import { type System, SystemError } from '../system.ts';
import type { ServiceTicket } from './messages.ts';

export interface Ticket {
  readonly principal: string;
  readonly startsMs: number;
  readonly endsMs: number;
  /** In a cluster with a KDC: the ticket-granting ticket, followed by the service tickets. */
  readonly tickets?: readonly ServiceTicket[];
}

/** @param cache the name of the ticket cache, such as `FILE:/tmp/krb5cc_0`; the `FILE:` prefix is optional */
export function ticketPath(sys: System, cache = sys.env.get('KRB5CCNAME')): string {
  const path = cache?.replace(/^FILE:/, '') || `/tmp/krb5cc_${userId(sys)}`;
  return path.startsWith('/') ? path : `${sys.cwd}/${path}`;
}

/** Undefined if there is no ticket, or it has expired. */
export function readTicket(sys: System, path = ticketPath(sys)): Ticket | undefined {
  const ticket = readTicketCache(sys, path);
  return ticket && ticket.endsMs > sys.clock.wall() ? ticket : undefined;
}

export function readTicketCache(sys: System, path = ticketPath(sys)): Ticket | undefined {
  try {
    const text = sys.disk.readText(path);
    const ticket = text.startsWith('{') ? (JSON.parse(text) as Partial<Ticket>) : {};
    // Reject a keytab, which also parses as JSON but has no `endsMs`.
    return ticket.endsMs === undefined ? undefined : (ticket as Ticket);
  } catch (error) {
    // The file is missing, unreadable or corrupt.
    if (error instanceof SystemError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

export function writeTicketCache(sys: System, path: string, ticket: Ticket): void {
  sys.disk.write(path, JSON.stringify(ticket));
  sys.disk.chmod(path, 0o600);
}

export function userId(sys: System): string {
  const accounts = sys.disk.exists('/etc/passwd') ? sys.disk.readText('/etc/passwd') : '';
  const account = accounts.split('\n').find((line) => line.startsWith(`${sys.user}:`));
  return account?.split(':')[2] ?? '0';
}
