/** klist: prints the user's Kerberos tickets, or the entries of a keytab. */

import { formatTime, readTicket, type System, SystemError } from '../../../core/plugin/index.ts';
import { msg, reportIgnoredOptions, type Ticket } from '../../../core/plugin/internal.ts';
import {
  mitTicketCache,
  readKeytab,
  readTicketCache,
  realmOf,
} from '../../../core/plugin/kerberos.ts';
import { command } from '../lib/command.ts';
import type { Options } from '../lib/options.ts';
import { resolvePath } from '../lib/paths.ts';

const CIPHER = 'aes256-cts-hmac-sha1-96';

export const klist = command({
  name: 'klist',
  summary: "Lists the user's Kerberos tickets, or the entries in a keytab",
  usage: 'klist [-s] [-e] [-c] [CACHE] | klist -k [-t] [-e] [KEYTAB]',
  options: { flags: 'scefanktK' },
  main(sys, options) {
    reportIgnoredOptions(
      sys,
      'klist',
      options,
      {
        f: msg`[no-flags-shown] no flags are shown`,
        K: msg`[no-keys-shown] no keys are shown`,
        a: msg`[no-addresses-shown] no addresses are shown`,
      },
      { isMinor: true },
    );
    if (options.has('k')) return printKeytab(sys, options);

    const { name, path } = mitTicketCache(sys, options.operands[0]);
    if (options.has('s')) return readTicket(sys, path) ? 0 : 1;

    const cache = readTicketCache(sys, path);
    if (!cache) return sys.fail(1, `klist: No credentials cache found (filename: ${path})`);

    sys.print(`Ticket cache: ${name}\nDefault principal: ${cache.principal}\n`);
    sys.print(`Valid starting     Expires            Service principal`);

    for (const { startsMs, endsMs, server, renewUntilMs } of ticketsIn(cache)) {
      sys.print(`${time(startsMs)}  ${time(endsMs)}  ${server}`);
      const more = [
        renewUntilMs === undefined ? '' : `renew until ${time(renewUntilMs)}`,
        options.has('e') ? `Etype (skey, tkt): ${CIPHER}, ${CIPHER} ` : '',
      ].filter((text) => text !== '');
      if (more.length > 0) sys.print(`\t${more.join(', ')}`);
    }

    return 0;
  },
});

const time = (ms: number) => formatTime(ms, '%m/%d/%y %H:%M:%S');

function ticketsIn({ principal, startsMs, endsMs, tickets }: Ticket) {
  const realm = realmOf(principal);
  const usual = { startsMs, endsMs, server: `krbtgt/${realm}@${realm}`, renewUntilMs: undefined };
  return tickets ?? [usual];
}

function printKeytab(sys: System, options: Options): number {
  const name = options.operands[0] ?? '/etc/krb5.keytab';
  sys.print(`Keytab name: FILE:${name}`);

  try {
    const entries = readKeytab(sys.disk, resolvePath(sys.cwd, name));
    const hasTime = options.has('t');
    sys.print(`KVNO ${hasTime ? 'Timestamp         ' : ''}Principal`);
    sys.print(`---- ${hasTime ? `${'-'.repeat(17)} ` : ''}${'-'.repeat(hasTime ? 56 : 74)}`);
    for (const { kvno, principal, writtenMs } of entries) {
      const when = hasTime ? `${time(writtenMs)} ` : '';
      const cipher = options.has('e') ? ` (${CIPHER}) ` : '';
      sys.print(`${String(kvno).padStart(4)} ${when}${principal}${cipher}`);
    }
    return 0;
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    const why = `Key table file '${name}' not found`;
    return sys.fail(1, `klist: ${why} while starting keytab scan`);
  }
}
