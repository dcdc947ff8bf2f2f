/** Kerberos for the built-in plugins. Other plugins need only the tickets of `quorate/plugin`. */

export {
  acceptTicket,
  JavaLogin,
  JavaLoginError,
  realmOf,
} from '../simulator/host/kerberos/java-login.ts';
export {
  KerberosError,
  MIT_KDC_TIMEOUTS,
  requestTicket,
} from '../simulator/host/kerberos/kdc-client.ts';
export {
  formatKeytab,
  type KeytabEntry,
  keyFromPassword,
  newestKey,
  parseJsonLines,
  readKeytab,
} from '../simulator/host/kerberos/keytab.ts';
export {
  defaultRealmIn,
  hasKdc,
  KRB5_CONF,
  Krb5Conf,
  parseLifetimeMs,
  REALM_FILE,
} from '../simulator/host/kerberos/krb5-conf.ts';
export * from '../simulator/host/kerberos/messages.ts';
export { mitTicketCache, type TicketCache } from '../simulator/host/kerberos/mit-cache.ts';
export { readTicketCache, writeTicketCache } from '../simulator/host/kerberos/ticket-cache.ts';
export { decodeUrlToken, encodeUrlToken } from '../simulator/host/kerberos/url-token.ts';
