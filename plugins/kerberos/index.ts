/** `kerberos`: a KDC, with which the daemons and users of a cluster must log in. */

import { type ClusterPlan, definePlugin, programHeader } from '../../core/plugin/index.ts';
import { msg, NO_REPLICAS } from '../../core/plugin/internal.ts';
import { CAN_WRITE, daemonsInReach, mayNotWrite } from '../basics/api.ts';
import { kdcHost } from './advice.ts';
import { realmFiles } from './cluster-realm.ts';
import { KDC_CONF } from './database.ts';
import { kadminLocal } from './kadmin/kadmin-local.ts';
import { kdc, startKdc } from './kdc.ts';
import { hostsOfKdcs, usualKdcPort } from './named-kdcs.ts';

const program = (name: string) => ({ text: `${programHeader(name)}\n`, executable: true });

const UNIT = `[Unit]
Description=Kerberos 5 KDC
After=network.target

[Service]
Type=forking
ExecStart=/usr/sbin/krb5kdc

[Install]
WantedBy=multi-user.target
`;

export default definePlugin({
  name: 'kerberos',
  summary: "a KDC that the cluster's daemons and users must authenticate with",
  version: '1.0.0',
  configuration: {
    'krb5.conf': { format: 'text', path: '/etc/krb5.conf', keys: {} },
    'kdc.conf': { format: 'text', path: KDC_CONF, keys: {} },
  },
  namedHosts: hostsOfKdcs,
  missingConf: usualKdcPort,
  importing: { daemons: { krb5kdc: { names: ['kdc', 'krbkdc'] } } },
  advice: { 'kdc-host': kdcHost },
  roles: { krb5kdc: kdc },
  service: { name: 'Kerberos', masters: { krb5kdc: 'one' } },
  redundancy: NO_REPLICAS,
  writes: {
    check: (world, client) =>
      daemonsInReach(world, client, 'krb5kdc').length > 0
        ? CAN_WRITE
        : mayNotWrite(
            msg`[no-kdc-in-reach] ${client} cannot reach a KDC, so it depends on its existing tickets`,
          ),
  },
  commands: { 'start-krb5kdc': startKdc, 'kadmin.local': kadminLocal },
  image: {
    bare: (host, cluster) => ({
      ...(host.roles.includes('krb5kdc') && {
        '/usr/sbin/krb5kdc': program('start-krb5kdc'),
        '/usr/sbin/kadmin.local': program('kadmin.local'),
        // The unit has different names on Red Hat and on Debian.
        '/usr/lib/systemd/system/krb5kdc.service': UNIT,
        '/usr/lib/systemd/system/krb5-kdc.service': UNIT,
      }),
      ...realmFiles(host, cluster),
    }),
  },
  formatted: started,
  running: started,
});

/** Steps that start the KDCs. They run first, because formatting needs Kerberos tickets. */
function started({ hosts }: ClusterPlan) {
  const kdcs = hosts.filter(({ roles }) => roles.includes('krb5kdc')).map(({ name }) => name);
  return kdcs.length === 0 ? [] : [{ host: kdcs, run: 'pgrep krb5kdc || krb5kdc' }];
}
