/** The Kerberos login of a JVM (`Krb5LoginModule`, `Subject`), and its use by GSSAPI. */

import { type System, SystemError } from '../system.ts';
import { JAVA_KDC_TIMEOUTS, KerberosError, requestTicket } from './kdc-client.ts';
import { type KeytabEntry, newestKey, readKeytab } from './keytab.ts';
import { Krb5Conf } from './krb5-conf.ts';
import { type KdcRequest, MAX_SKEW_MS, type ServiceTicket } from './messages.ts';
import { readTicketCache } from './ticket-cache.ts';

const NO_KEY =
  'Invalid argument (400) - Cannot find key of appropriate type to decrypt AP-REQ - AES256 CTS mode with HMAC SHA1-96';

/** Carries the message of a Java `LoginException` or `GSSException`. */
export class JavaLoginError extends Error {}

export class JavaLogin {
  private readonly services = new Map<string, ServiceTicket>();

  private constructor(
    private readonly sys: System,
    readonly principal: string,
    private granting: ServiceTicket | undefined,
    /** The keytab's path. Undefined if the login uses the ticket cache. */
    private readonly keytab: string | undefined,
  ) {}

  /** @throws JavaLoginError */
  static async withKeytab(sys: System, keytab: string, principal: string): Promise<JavaLogin> {
    const login = new JavaLogin(sys, principal, undefined, keytab);
    await login.renew();
    return login;
  }

  /** Logs in from the ticket cache that `kinit` wrote. Returns undefined if it has no valid ticket. */
  static withCache(sys: System): JavaLogin | undefined {
    const ticketCache = readTicketCache(sys);
    const granting = ticketCache?.tickets?.[0];
    if (!ticketCache || !granting || granting.endsMs <= sys.clock.wall()) return undefined;
    return new JavaLogin(sys, ticketCache.principal, granting, undefined);
  }

  get realm(): string {
    return realmOf(this.principal);
  }

  /** Logs in again from the keytab. Without a keytab, rereads the ticket cache. @throws JavaLoginError */
  async renew(): Promise<void> {
    const { sys, keytab, principal } = this;
    if (keytab === undefined) {
      this.setGrantingTicket(JavaLogin.withCache(sys)?.granting ?? this.granting);
      return;
    }
    const newest = newestKey(keysIn(sys, keytab), principal);
    if (!newest) throw new JavaLoginError('Unable to obtain password from user\n');
    const server = `krbtgt/${this.realm}@${this.realm}`;
    const { ticket, sealedWith } = await this.requestFromKdc({ client: principal, server });
    if (sealedWith !== newest.key) throw new JavaLoginError('Checksum failed');
    this.setGrantingTicket(ticket);
  }

  /** Replaces the ticket-granting ticket. Drops the service tickets, whose keys may have changed. */
  private setGrantingTicket(granting: ServiceTicket | undefined): void {
    this.granting = granting;
    this.services.clear();
  }

  /** Returns the cached ticket for a service, or requests one from the KDC. @throws JavaLoginError */
  async ticketFor(server: string): Promise<ServiceTicket> {
    const now = this.sys.clock.wall();
    const cached = this.services.get(server);
    if (cached && cached.endsMs > now) return cached;
    const { granting } = this;
    if (!granting || granting.endsMs <= now) {
      throw new JavaLoginError('Failed to find any Kerberos tgt');
    }
    const { ticket } = await this.requestFromKdc({ ticket: granting, server });
    this.services.set(server, ticket);
    return ticket;
  }

  /** Verifies the ticket of a client, and returns its principal. @throws JavaLoginError */
  accept(ticket: ServiceTicket, clientMs: number): string {
    return acceptTicket(this.sys, this.keytab, ticket, clientMs);
  }

  private async requestFromKdc(request: KdcRequest) {
    const { sys, realm } = this;
    try {
      const asked = { ...request, ...(request.ticket && { nowMs: sys.clock.wall() }) };
      return await requestTicket(sys, Krb5Conf.load(sys.disk), realm, asked, JAVA_KDC_TIMEOUTS);
    } catch (error) {
      if (error instanceof KerberosError) throw new JavaLoginError(error.java);
      throw error;
    }
  }
}

/** Verifies a client's ticket with a keytab, and returns its principal. @throws JavaLoginError */
export function acceptTicket(
  sys: System,
  keytab: string | undefined,
  ticket: ServiceTicket,
  clientMs: number,
): string {
  const now = sys.clock.wall();
  // Reread the keytab for each client, because it may have changed since the login.
  const keytabKeys = keytab === undefined ? [] : keysIn(sys, keytab);
  const keys = keytabKeys.filter(({ principal }) => principal === ticket.server);
  if (keys.length === 0) throw new JavaLoginError(NO_KEY);

  const ticketKey = keys.find(({ kvno }) => kvno === ticket.kvno);
  if (!ticketKey) throw new JavaLoginError('Specified version of key is not available (44)');
  if (ticketKey.key !== ticket.key) throw new JavaLoginError('Checksum failed');
  if (Math.abs(clientMs - now) > MAX_SKEW_MS) throw new JavaLoginError('Clock skew too great (37)');
  if (ticket.endsMs + MAX_SKEW_MS < now) throw new JavaLoginError('Ticket expired (32)');
  return ticket.client;
}

export function realmOf(principal: string): string {
  return principal.slice(principal.lastIndexOf('@') + 1);
}

/** Returns no keys if the keytab is missing or unreadable, which Java reports as "Unable to obtain password". */
function keysIn(sys: System, path: string): readonly KeytabEntry[] {
  try {
    return readKeytab(sys.disk, path);
  } catch (error) {
    if (error instanceof SystemError) return [];
    throw error;
  }
}
