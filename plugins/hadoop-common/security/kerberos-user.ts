/**
 * `UserGroupInformation` with Kerberos: the identity that a process shows to other daemons. In a cluster
 * without a KDC, `hadoop.security.authentication` has no effect, and there is no such user.
 */

import type { System } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import {
  hasKdc,
  JavaLogin,
  JavaLoginError,
  Krb5Conf,
  type ServiceTicket,
} from '../../../core/plugin/kerberos.ts';
import { illegalArgument, ioError, JAVA, JavaException } from '../../../core/stdlib/java/index.ts';
import { Configuration } from '../conf/configuration.ts';
import { confDirOf } from '../conf/places.ts';
import { commonKeys } from '../keys.ts';
import { loggerOf } from '../log/logger.ts';
import { AuthToLocal, principalOnHost } from './auth-to-local.ts';
import { noteHostAlias } from './host-alias.ts';
import { type Token, tokensOf } from './token.ts';

const LOGGER = 'security.UserGroupInformation';
const LOGIN_EXCEPTION = 'javax.security.auth.login.LoginException';

/** Caches the Kerberos user of each process, or null if security is disabled. */
const users = new WeakMap<System, KerberosUser | null>();

/** Returns the process's Kerberos user, if security is enabled. @param conf loaded from disk if omitted */
export function kerberosUserOf(sys: System, conf?: Configuration): KerberosUser | undefined {
  const known = users.get(sys);
  if (known !== undefined) return known ?? undefined;
  const user = hasKdc(sys.disk) ? userWithTicket(sys, conf ?? Configuration.load(sys)) : undefined;
  users.set(sys, user ?? null);
  return user;
}

function userWithTicket(sys: System, conf: Configuration): KerberosUser | undefined {
  if (conf.read(commonKeys['hadoop.security.authentication']) !== 'kerberos') return undefined;
  // A YARN container does not use the ticket cache: it has only its application's tokens.
  const isContainer = sys.env.has('CONTAINER_ID');
  const login = isContainer ? undefined : JavaLogin.withCache(sys);
  const cache = sys.env.get('KRB5CCNAME');
  const from = cache ? ` using ticket cache file: ${cache}` : '';
  return new KerberosUser(sys, conf, login, `failure to login:${from}`);
}

/** For a daemon of a cluster without a KDC, in which nobody logs in. */
export function noteMissingKdc({ sys, conf }: { sys: System; conf: Configuration }): void {
  const key = commonKeys['hadoop.security.authentication'];
  if (conf.read(key) !== 'kerberos') return;

  const what = msg`[no-kdc] the cluster has no KDC, so nobody logs in, whereas a real daemon does not start without a ticket`;
  sys.caveat({ notModelled: key.name, what, isProperty: true, isLenient: true });
}

/** `SecurityUtil.login`: logs a daemon in from its keytab. Does nothing if security is disabled. */
export async function logInFromKeytab(
  sys: System,
  conf: Configuration,
  keytab: string | undefined,
  principal: string | undefined,
): Promise<void> {
  if (!hasKdc(sys.disk)) return;
  if (conf.read(commonKeys['hadoop.security.authentication']) !== 'kerberos') return;
  if (!keytab) {
    throw ioError("Running in secure mode, but config doesn't have a keytab");
  }

  if (principal?.endsWith('/_HOST')) {
    sys.caveat({
      notModelled: principal,
      what: msg`[host-needs-realm] the real Hadoop replaces _HOST only in a principal that has a realm`,
      isLenient: true,
    });
  }

  const written = principalOnHost(principal || sys.user, sys.host.name);
  if (principal) noteHostAlias(sys, principal, written);

  const realm = Krb5Conf.load(sys.disk).defaultRealm ?? '';
  const name = written.includes('@') ? written : `${written}@${realm}`;
  const what = `failure to login: for principal: ${written} from keytab ${keytab}`;
  try {
    const path = keytab.startsWith('/') ? keytab : `${confDirOf(sys.env)}/${keytab}`;
    const login = await JavaLogin.withKeytab(sys, path, name);
    const user = new KerberosUser(sys, conf, login, what);
    if (user.failure) throw user.failure;
    users.set(sys, user);
  } catch (error) {
    if (!(error instanceof JavaLoginError)) throw error;
    throw kerberosAuthException(`${what} ${LOGIN_EXCEPTION}: ${error.message}`);
  }

  const file = keytab.slice(keytab.lastIndexOf('/') + 1);
  loggerOf(sys).info(
    LOGGER,
    `Login successful for user ${name} using keytab file ${file}. Keytab auto renewal enabled : false`,
  );
}

export class KerberosUser {
  /** The principal, or the user of the operating system if there is no ticket. */
  readonly name: string;
  /** The short user name for permission checks, such as `alice` or `nn`. */
  readonly shortName: string;
  /** The error if no `auth_to_local` rule matches the principal. Every RPC then fails with this error. */
  readonly failure: JavaException | undefined;
  private readonly rules: AuthToLocal | undefined;
  private lastLoginMs: number;

  constructor(
    private readonly sys: System,
    readonly conf: Configuration,
    private readonly login: JavaLogin | undefined,
    /** The prefix for the error message if the login fails. */
    what: string,
    readonly tokens: readonly Token[] = tokensOf(sys),
  ) {
    this.lastLoginMs = sys.clock.wall();
    // Prefer `$USER`, because a YARN container may run for a user who has no account on the host.
    this.name = login?.principal ?? sys.env.get('USER') ?? sys.user;

    let shortName = this.name;
    try {
      const realm = Krb5Conf.load(sys.disk).defaultRealm ?? '';
      this.rules = new AuthToLocal(conf.read(commonKeys['hadoop.security.auth_to_local']), realm);
      if (login) shortName = this.rules.userOf(login.principal);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      const why = illegalName(this.name, error);
      this.failure = kerberosAuthException(`${what} ${LOGIN_EXCEPTION}: ${why.text}`);
    }
    this.shortName = shortName;
  }

  /** The identity of the token's owner, for calls that this process makes on their behalf. */
  holding(token: Token): KerberosUser {
    return new KerberosUser(this.sys, this.conf, undefined, '', [token]);
  }

  get hasTicket(): boolean {
    return this.login !== undefined;
  }

  /** Selects the delegation token for a server (`DelegationTokenSelector`). Without a ticket, falls back to any. */
  tokenFor(address: string): Token | undefined {
    const own = this.tokens.find(({ service }) => service === address || /^ha-/.test(service));
    return own ?? (this.hasTicket ? undefined : this.tokens[0]);
  }

  /** `GssKrb5Client` @throws JavaLoginError */
  ticketFor(server: string): Promise<ServiceTicket> {
    return this.login!.ticketFor(server);
  }

  /** Verifies a service ticket and returns the client's principal (`GssKrb5Server`). @throws JavaLoginError */
  accept(ticket: ServiceTicket, clientMs: number): string {
    if (this.login) return this.login.accept(ticket, clientMs);
    throw new JavaLoginError('Failed to find any Kerberos Key');
  }

  /** @throws JavaException IllegalArgumentException */
  shortNameOf(principal: string): string {
    try {
      return this.rules?.userOf(principal) ?? principal;
    } catch (error) {
      if (error instanceof JavaException) throw illegalName(principal, error);
      throw error;
    }
  }

  /** Logs in again from the keytab or ticket cache, unless the last attempt was too recent. @throws JavaException */
  async logInAgain(): Promise<void> {
    const { sys, conf, login, lastLoginMs } = this;
    const pauseMs = conf.read(commonKeys['hadoop.kerberos.min.seconds.before.relogin']);
    const now = sys.clock.wall();
    if (now - lastLoginMs < pauseMs) {
      const since = `the last re-login was attempted less than ${pauseMs / 1_000} seconds before`;
      const text = `Not attempting to re-login since ${since}. Last Login=${lastLoginMs}`;
      return loggerOf(sys).warn(LOGGER, text);
    }

    this.lastLoginMs = now;
    try {
      await login?.renew();
    } catch (error) {
      if (!(error instanceof JavaLoginError)) throw error;
      const why = `${LOGIN_EXCEPTION}: ${error.message}`;
      throw kerberosAuthException(`Login failure for user: ${this.name} ${why}`);
    }
  }
}

function illegalName(principal: string, why: JavaException): JavaException {
  return illegalArgument(`Illegal principal name ${principal}: ${why.text}`);
}

function kerberosAuthException(message: string): JavaException {
  const javaClass = 'org.apache.hadoop.security.KerberosAuthException';
  return new JavaException(javaClass, message, { rootClass: JAVA.accessControl });
}
