/** kinit and kdestroy: get and remove the Kerberos ticket of a user. */

import { msg, reportIgnoredOptions } from '../../../core/plugin/internal.ts';
import {
  mitTicketCache,
  parseLifetimeMs,
  writeTicketCache,
} from '../../../core/plugin/kerberos.ts';
import { newTicket } from '../kerberos/new-ticket.ts';
import { command } from '../lib/command.ts';

const HOST_KEYTAB = '/etc/krb5.keytab';

export const kinit = command({
  name: 'kinit',
  summary: 'Obtains a Kerberos ticket; without a KDC, any principal and password are accepted',
  usage: 'kinit [-V] [-l LIFE] [-r RENEWABLE_LIFE] [-R] [-k] [-t KEYTAB] [-c CACHE] [PRINCIPAL]',
  options: { flags: 'kVfFpPaARv', values: 'tlrcS', usageCode: 2 },
  async main(sys, options) {
    reportIgnoredOptions(sys, 'kinit', options, {
      S: msg`[ticket-one-grants] the ticket is a ticket-granting ticket`,
      v: msg`[new-ticket-requested] a new ticket is requested`,
    });

    const durations = ['l', 'r'].map((letter) => options.value(letter));
    const wrong = durations.find(
      (text) => text !== undefined && parseLifetimeMs(text) === undefined,
    );
    if (wrong !== undefined) {
      sys.stderr.write(`Bad lifetime value ${wrong}\n`);
      return sys.usage();
    }

    const [life, renewable] = durations.map((text) => text && parseLifetimeMs(text));
    const hasKeytab = options.has('k') || options.value('t') !== undefined;
    const cache = mitTicketCache(sys, options.value('c'));
    const ticket = await newTicket(sys, {
      name: options.operands[0],
      keytab: hasKeytab ? (options.value('t') ?? HOST_KEYTAB) : undefined,
      cache,
      isRenewal: options.has('R'),
      lifetimeMs: life || undefined,
      renewableMs: renewable || undefined,
    });
    writeTicketCache(sys, cache.path, ticket);
    if (options.has('V')) sys.stderr.write('Authenticated to Kerberos v5\n');
  },
});

export const kdestroy = command({
  name: 'kdestroy',
  summary: "Destroys the user's Kerberos ticket",
  usage: 'kdestroy [-q] [-c CACHE]',
  options: { flags: 'qA', values: 'c' },
  main(sys, options) {
    const path = mitTicketCache(sys, options.value('c')).path;
    if (sys.disk.exists(path)) sys.disk.remove(path);
    else if (!options.has('q')) {
      sys.stderr.write('kdestroy: No credentials cache found while destroying cache\n');
    }
  },
});
