/** Says why a daemon gave no answer, and what helps. */

import type { NoAnswer } from '../../../core/plugin/declarations/published.ts';

const TUNNEL = '`--connect-to`, if it is behind a tunnel';
const WEB_PORT = 'the URL of its web UI, including the path if it is behind a gateway';
const LATER = 'its URL again once it is working';

/** What the daemon does, and a phrase to follow "Provide". */
const FAILURES: Readonly<Record<NoAnswer['failure'], readonly [does: string, supply: string]>> = {
  refused: [
    'refuses connections, so it is either down or listening on another port',
    `its URL once it is running, or ${TUNNEL}`,
  ],
  'no-quorum': ['is running, but is not part of a quorum', LATER],
  'unknown-host': ['has a host name that does not resolve', '`--connect-to` with its address'],
  unreachable: ['cannot be reached', TUNNEL],
  slow: ['does not finish its response in time', `${TUNNEL} or a firewall`],
  closed: [
    'closes the connection without responding, as a TLS or RPC port might',
    'the scheme and port of its web UI',
  ],
  cut: ['sends an incomplete response', LATER],
  login: [
    'requires authentication, such as Kerberos',
    '`USER:PASSWORD@` or `?user.name=USER` in its URL, unless it needs Kerberos',
  ],
  password: ['rejects this user name and password', "an administrator's credentials"],
  redirect: ['redirects to another address', 'that address, if it is a daemon'],
  'redirect-loop': ['redirects in a loop', WEB_PORT],
  missing: ['does not have the page', WEB_PORT],
  status: ['responds with an error', LATER],
  'too-large': ['sends too large a response', WEB_PORT],
  certificate: [
    'has a certificate that is not trusted',
    'its CA certificate in `NODE_EXTRA_CA_CERTS`, unless its own certificate has expired',
  ],
  'certificate-name': [
    'has a certificate for another name',
    'the URL with the name in the certificate, and `--connect-to` for the address',
  ],
  'needs-tls': ['uses TLS', 'its URL with `https`'],
  'no-tls': ['does not use TLS', 'its URL with `http`'],
  'web-page': ['sends a page of HTML instead, such as one for a login', WEB_PORT],
  invalid: ['does not answer like that daemon', WEB_PORT],
  'other-daemon': ['is another daemon', 'its own URL, or a `--connect-to` that leads to it'],
  forbidden: ['has an address that is never contacted', 'a different address for it'],
  'not-saved': ['has no saved pages', 'its URL'],
};

/** A clause that follows the name of the daemon. */
export function describeFailure({ failure, detail }: NoAnswer): string {
  return `${FAILURES[failure][0]}${detail ? ` (${detail})` : ''}`;
}

export function supplyFor({ failure }: NoAnswer): string {
  return FAILURES[failure][1];
}

/** Whether the daemon does not work now, so that its pages cannot be saved either. */
export function isDown({ failure }: Partial<NoAnswer>): boolean {
  return failure === 'refused' || failure === 'no-quorum';
}
