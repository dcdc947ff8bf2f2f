/** Finds the user of a WebHDFS request: `AuthFilter` and `JspHelper.getUGI`. */

import {
  acceptTicket,
  decodeUrlToken,
  JavaLoginError,
  type ServiceTicket,
} from '../../../core/plugin/kerberos.ts';
import {
  commonKeys,
  errorPage,
  FRAMES,
  type HttpRequest,
  type HttpResponse,
  isGenuine,
  JAVA,
  JavaException,
  type KerberosUser,
  kerberosUserOf,
  loggerOf,
  type Token,
} from '../../hadoop-common/api.ts';
import { checkLoginToken } from '../namenode/security/token-login.ts';
import type { NameNodeParts } from '../namenode/server/parts.ts';
import type { WebHdfsParameters } from './parameters.ts';

const SERVLET = 'com.sun.jersey.spi.container.servlet.ServletContainer-5b11a194';

/** What `curl --negotiate` sends. */
export interface Negotiation {
  readonly ticket: ServiceTicket;
  readonly nowMs: number;
}

/** Refuses a request with an HTML error page instead of JSON. */
export class NotAuthenticated extends Error {
  constructor(
    private readonly status: 401 | 403,
    message: string,
  ) {
    super(message);
  }

  page(request: HttpRequest): HttpResponse {
    const { status, message } = this;
    const headers = {
      ...FRAMES,
      ...(status === 401 && { 'WWW-Authenticate': 'Negotiate' }),
      'Set-Cookie': 'hadoop.auth=; Path=/; HttpOnly',
    };
    return {
      ...errorPage(request, status, message, { servlet: SERVLET, headers }),
      reason: message,
    };
  }
}

/** @throws JavaException, NotAuthenticated */
export function webUserOf(
  parts: NameNodeParts,
  request: HttpRequest,
  parameters: WebHdfsParameters,
): string {
  const { core } = parts;
  const { sys, node } = core;
  const self = kerberosUserOf(sys, node.conf);
  if (!self) return parameters.user ?? node.conf.read(commonKeys['hadoop.http.staticuser.user']);

  const given = parameters.text('delegation');
  if (given !== undefined) {
    try {
      const { identifier } = tokenOf(given);
      checkLoginToken(parts, identifier);
      return self.shortNameOf(identifier.owner);
    } catch (error) {
      if (error instanceof JavaException && error.javaClass !== JAVA.standby)
        throw unknownUser(error.text);
      throw error;
    }
  }

  if (node.conf.read(commonKeys['hadoop.http.authentication.type']) === 'kerberos') {
    return ticketOwner(core, self, request);
  }
  if (parameters.user !== undefined) return parameters.user;
  throw unknownUser(`${JAVA.io}: Security enabled but user not authenticated by filter`);
}

/** `KerberosAuthenticationHandler` @throws NotAuthenticated */
function ticketOwner(
  { sys, node }: NameNodeParts['core'],
  self: KerberosUser,
  { headers }: HttpRequest,
): string {
  const sent = /^Negotiate (\S+)$/.exec(headers.get('authorization') ?? '')?.[1];
  const negotiation = sent === undefined ? undefined : decodeUrlToken<Negotiation>(sent);
  if (!negotiation?.ticket) throw new NotAuthenticated(401, 'Authentication required');

  const { ticket, nowMs } = negotiation;
  const keytab = node.conf.read(commonKeys['hadoop.http.authentication.kerberos.keytab']);
  const principal = node.conf.read(commonKeys['hadoop.http.authentication.kerberos.principal']);

  let why: string;
  if (ticket.server !== principal.replace('/_HOST@', `/${sys.host.name.toLowerCase()}@`)) {
    why = gss('No valid credentials provided', 'Failed to find any Kerberos credentials');
  } else {
    try {
      return self.shortNameOf(acceptTicket(sys, keytab, ticket, nowMs));
    } catch (error) {
      if (error instanceof JavaException) why = error.message;
      else if (!(error instanceof JavaLoginError)) throw error;
      else why = gss('Failure unspecified at GSS-API level', error.message);
    }
  }

  const text = `Authentication exception: ${why}`;
  loggerOf(sys).warn('server.AuthenticationFilter', text);
  throw new NotAuthenticated(403, why);
}

function gss(major: string, minor: string): string {
  return `GSSException: ${major} (Mechanism level: ${minor})`;
}

/** Decodes a delegation token from its form in a URL. @throws JavaException */
export function tokenOf(text: string): Token {
  const token = decodeUrlToken<Token>(text);
  if (token?.identifier && isGenuine(token)) return token;
  throw new JavaException(JAVA.eof, '');
}

function unknownUser(why: string): JavaException {
  const message = `Failed to obtain user group information: ${why}`;
  return new JavaException('java.lang.SecurityException', message);
}
