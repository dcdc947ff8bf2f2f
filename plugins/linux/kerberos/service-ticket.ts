/** Service tickets, which MIT's tools store in the same cache as the ticket of `kinit`. */

import type { System } from '../../../core/plugin/index.ts';
import {
  encodeUrlToken,
  KerberosError,
  Krb5Conf,
  MIT_KDC_TIMEOUTS,
  mitTicketCache,
  readTicketCache,
  realmOf,
  requestTicket,
  type ServiceTicket,
  writeTicketCache,
} from '../../../core/plugin/kerberos.ts';

/**
 * Returns the cached or a new ticket for `server`; undefined if the user has not logged in.
 * @param path the file of the ticket cache
 * @throws KerberosError
 */
export async function serviceTicket(
  sys: System,
  path: string,
  server: string,
): Promise<ServiceTicket | undefined> {
  const cache = readTicketCache(sys, path);
  const [granting, ...others] = cache?.tickets ?? [];
  if (!cache || !granting) return undefined;

  const now = sys.clock.wall();
  if (granting.endsMs <= now) {
    throw new KerberosError('TICKET_EXPIRED', 'Ticket expired');
  }

  const known = others.find((candidate) => candidate.server === server && candidate.endsMs > now);
  if (known) return known;

  const request = { ticket: granting, server };
  const conf = Krb5Conf.load(sys.disk);
  const { ticket } = await requestTicket(sys, conf, realmOf(server), request, MIT_KDC_TIMEOUTS);
  writeTicketCache(sys, path, { ...cache, tickets: [granting, ...others, ticket] });
  return ticket;
}

/** The `Authorization` header of `curl --negotiate`; undefined without a ticket. */
export async function negotiateHeader(sys: System, host: string): Promise<string | undefined> {
  const { defaultRealm = '' } = Krb5Conf.load(sys.disk);
  try {
    const server = `HTTP/${host.toLowerCase()}@${defaultRealm}`;
    const ticket = await serviceTicket(sys, mitTicketCache(sys).path, server);
    return ticket && `Negotiate ${encodeUrlToken({ ticket, nowMs: sys.clock.wall() })}`;
  } catch (error) {
    if (error instanceof KerberosError) return undefined;
    throw error;
  }
}
