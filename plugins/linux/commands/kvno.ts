/** kvno: requests a service ticket, which tests whether clients can authenticate to that service. */

import { KerberosError, Krb5Conf, mitTicketCache } from '../../../core/plugin/kerberos.ts';
import { serviceTicket } from '../kerberos/service-ticket.ts';
import { command } from '../lib/command.ts';

export const kvno = command({
  name: 'kvno',
  summary: 'Obtains Kerberos service tickets, and prints their key version numbers',
  usage: 'kvno [-q] [-c CACHE] SERVICE...',
  options: { flags: 'q', values: 'c' },
  async main(sys, options) {
    if (options.operands.length === 0) return sys.usage() - 1;

    const { path } = mitTicketCache(sys, options.value('c'));
    const conf = Krb5Conf.load(sys.disk);

    let code = 0;
    for (const name of options.operands) {
      const server = name.includes('@') ? name : `${name}@${conf.defaultRealm ?? ''}`;
      try {
        const ticket = await serviceTicket(sys, path, server);
        if (!ticket) {
          const why = `No credentials cache found (filename: ${path})`;
          return sys.fail(1, `kvno: ${why} while getting client principal name`);
        }
        if (!options.has('q')) sys.print(`${server}: kvno = ${ticket.kvno}`);
      } catch (error) {
        if (!(error instanceof KerberosError)) throw error;
        code = sys.fail(1, `kvno: ${error.mit} while getting credentials for ${server}`);
      }
    }

    return code;
  },
});
