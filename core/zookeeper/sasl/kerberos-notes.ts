/** ZooKeeper's simulated Kerberos logins always succeed. These checks ask the KDC, and note where a real login fails. */

import { msg } from '../../base/errors/message.ts';
import { realmOf } from '../../simulator/host/kerberos/java-login.ts';
import {
  type KdcTimeouts,
  KerberosError,
  requestTicket,
} from '../../simulator/host/kerberos/kdc-client.ts';
import { newestKey, readKeytab } from '../../simulator/host/kerberos/keytab.ts';
import { hasKdc, Krb5Conf } from '../../simulator/host/kerberos/krb5-conf.ts';
import { type System, SystemError } from '../../simulator/host/system.ts';
import type { KerberosLogin } from './login.ts';

/** Much shorter than Java's, because a client waits for the check while its session is open. */
const TIMEOUTS: KdcTimeouts = { connectMs: 1_000, answerMs: 1_000, attempts: 1 };

/** To accept a client's ticket, a server needs its current key, but no KDC. */
type Purpose = 'log-in' | 'accept';

/** Returns undefined in a cluster without a KDC, where there is nothing to wait for. */
export function checkKerberosLogin(
  sys: System,
  login: KerberosLogin,
  purpose: Purpose,
): Promise<void> | undefined {
  return hasKdc(sys.disk) ? compareWithKdc(sys, login, purpose) : undefined;
}

async function compareWithKdc(
  sys: System,
  { principal, keytab }: KerberosLogin,
  purpose: Purpose,
): Promise<void> {
  const conf = Krb5Conf.load(sys.disk);
  const client = principal.includes('@') ? principal : `${principal}@${conf.defaultRealm ?? ''}`;
  const realm = realmOf(client);

  // Quorate creates a keytab, and registers its principal, only if the path is absolute.
  const isCreated = keytab?.startsWith('/') === true;
  const key = isCreated ? readKey(sys, keytab, client) : undefined;
  if (isCreated && key === undefined) {
    const what = msg`[keytab-lacks-key] no key for ${principal} can be read from it, so the real login fails`;
    return sys.caveat({ notModelled: `keyTab=${keytab}`, what, isLenient: true });
  }

  try {
    const request = { client, server: `krbtgt/${realm}@${realm}` };
    const { sealedWith } = await requestTicket(sys, conf, realm, request, TIMEOUTS);
    if (key === undefined || key === sealedWith) return;

    const what = msg`[keytab-outdated] its key for ${principal} is outdated, so the real login fails`;
    sys.caveat({ notModelled: `keyTab=${keytab}`, what, isLenient: true });
  } catch (error) {
    if (!(error instanceof KerberosError)) throw error;
    const matters = error.reason === 'unreachable' ? purpose === 'log-in' : isCreated;
    if (!matters) return;

    const what = msg`[kdc-gives-no-ticket] the real ZooKeeper login can fail, because no KDC issued a ticket: ${error.java}`;
    sys.caveat({ notModelled: `Krb5LoginModule (${principal})`, what, isLenient: true });
  }
}

function readKey({ disk }: System, keytab: string, principal: string): string | undefined {
  try {
    return newestKey(readKeytab(disk, keytab), principal)?.key;
  } catch (error) {
    if (error instanceof SystemError) return undefined;
    throw error;
  }
}
