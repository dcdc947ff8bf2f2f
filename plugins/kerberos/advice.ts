/** Warns about each KDC in a `krb5.conf` whose name matches no host of the cluster. */

import type { AdviceDefinition } from '../../core/plugin/index.ts';
import { findNamed } from '../../core/plugin/internal.ts';
import { namedKdcs } from './named-kdcs.ts';

export const kdcHost: AdviceDefinition = {
  summary: '`krb5.conf` refers to a KDC that is not a host in the cluster',
  stopsService: true,
  needsLog: true,
  symptoms: ['Cannot locate KDC', 'Cannot contact any KDC', 'UnknownHostException'],
  *check({ hosts }) {
    const kdc = hosts.find(({ roles }) => roles.includes('krb5kdc'));
    if (!kdc) return;

    for (const host of hosts) {
      for (const { name: named, line } of namedKdcs(host)) {
        if (findNamed(hosts, named)) continue;
        yield {
          reason: `no host is named \`${named}\`, so clients cannot find this KDC`,
          facts: { name: named },
          fix: `Name the host \`${named}\` instead of \`${kdc.name}\`, or remove \`krb5.conf\`.`,
          at: { host: host.name, file: 'krb5.conf', line },
        };
      }
    }
  },
};
