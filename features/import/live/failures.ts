/** Says why a daemon gave no answer, and what helps. */

import type { NoAnswer } from '../../../core/plugin/declarations/published.ts';

const TUNNEL = '`--connect-to`, if it is behind a tunnel';
const WEB_PORT = 'the URL of its web page, with the path if it is behind a gateway';
const LATER = 'its URL again, when it works';

/** What the daemon does, and a phrase to follow "Supply". */
const FAILURES: Readonly<Record<NoAnswer['failure'], readonly [does: string, supply: string]>> = {
  refused: [
    'refuses connections, so it is down now or has another port',
    `its URL when it runs, or ${TUNNEL}`,
  ],
  'no-quorum': ['runs, but serves nobody, since it is in no quorum now', LATER],
  'unknown-host': ['has a name that is not known here', '`--connect-to` with its address'],
  unreachable: ['cannot be reached', TUNNEL],
  slow: ['does not finish its answer in time', `${TUNNEL} or a firewall`],
  closed: [
    'closes the connection without an answer, as a port for TLS or for RPC may',
    'the scheme and the port of its web page',
  ],
  cut: ['breaks its answer off', LATER],
  login: [
    'needs a login, such as Kerberos',
    '`USER:PASSWORD@` or `?user.name=USER` in its URL, unless it needs Kerberos',
  ],
  password: ['does not accept this user with this password', 'those of an administrator'],
  redirect: ['redirects to another address', 'that address, if it is a daemon'],
  'redirect-loop': ['redirects in a circle', WEB_PORT],
  missing: ['does not have the page', WEB_PORT],
  status: ['answers with an error', LATER],
  'too-large': ['sends too much', WEB_PORT],
  certificate: [
    'has a certificate that is not trusted',
    'the certificate of its authority in `NODE_EXTRA_CA_CERTS`, unless its own has expired',
  ],
  'certificate-name': [
    'has a certificate for another name',
    'the URL with the name in the certificate, and `--connect-to` for the address',
  ],
  'needs-tls': ['speaks TLS', 'its URL with `https`'],
  'no-tls': ['does not speak TLS', 'its URL with `http`'],
  'web-page': ['sends a page of HTML instead, such as one for a login', WEB_PORT],
  invalid: ['does not answer like that daemon', WEB_PORT],
  'other-daemon': ['is another daemon', 'its own URL, or a `--connect-to` that leads to it'],
  forbidden: ['has an address that is never contacted', 'another address of it'],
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
