/** The tools of MIT with a KDC, against recordings of the real ones, and logins of daemons. */

import { expect, it } from 'vitest';
import { parseLifetimeMs } from '../../../core/plugin/kerberos.ts';
import { AuthToLocal } from '../../../plugins/hadoop-common/security/auth-to-local.ts';
import { play } from '../../support/play.ts';

const HOSTS = { kdc: { roles: ['KDC'] }, c1: {} };

type Answer = readonly [host: string, run: string, output: string, exit?: number];

const created = (name: string) =>
  `Authenticating as principal root/admin@LAB with password.\nNo policy specified for ${name}@LAB; defaulting to no policy\nPrincipal "${name}@LAB" created.`;

const RECORDED: readonly Answer[] = [
  ['kdc', "kadmin.local -q 'addprinc -pw secret ann'", created('ann')],
  [
    'kdc',
    'kadmin.local addprinc -pw x ann',
    'add_principal: Principal or policy already exists while creating "ann@LAB".',
  ],
  ['kdc', 'kadmin.local frobnicate', 'kadmin.local: Command not found frobnicate', 1],
  ['kdc', 'kadmin.local ktadd -k x nobody', 'kadmin.local: Principal nobody does not exist.'],
  ['kdc', 'kadmin.local delprinc < /dev/null', 'usage: delete_principal [-force] principal'],
  ['kdc', 'krb5kdc', '', 1],
  [
    'kdc',
    'systemctl stop krb5kdc; systemctl is-active krb5-kdc; systemctl restart krb5kdc; systemctl is-active krb5kdc',
    'inactive\nactive',
  ],
  [
    'kdc',
    'systemctl disable --now krb5kdc; systemctl is-active krb5kdc; systemctl enable --now krb5kdc; systemctl is-active krb5kdc',
    'inactive\nactive',
  ],
  ['kdc', "kadmin.local getprincs 'host/[ck]?'; kadmin.local getprincs '['", 'host/c1@LAB'],
  [
    'kdc',
    "kadmin.local modprinc -expire soon ann 2>&1 | head -1; kadmin.local modprinc -expire '12/31/2030 10:00' ann; kadmin.local getprinc ann | head -2 | tail -1",
    'Invalid date specification "soon".\nExpiration date: Tue Dec 31 10:00:00 UTC 2030',
  ],
  [
    'kdc',
    "kadmin.local -q 'ktadd -k x -norandkey -glob host/*' | grep -c added; kadmin.local ktremove -k x -q host/c1; klist -k x | tail -1",
    '2\n   2 host/kdc@LAB',
  ],
  [
    'kdc',
    'kill -STOP $(pgrep krb5kdc); systemctl restart krb5kdc; systemctl is-active krb5kdc',
    'active',
  ],
  ['kdc', 'mv /var/kerberos/krb5kdc/principal x', ''],
  [
    'c1',
    'echo -n hello | nc kdc 88; kinit -k',
    'kinit: Generic error (see e-text) while getting initial credentials',
    1,
  ],
  ['kdc', 'mv x /var/kerberos/krb5kdc/principal', ''],
  ['c1', 'klist', 'klist: No credentials cache found (filename: /tmp/krb5cc_0)', 1],
  [
    'c1',
    'klist /etc/krb5.keytab',
    'klist: No credentials cache found (filename: /etc/krb5.keytab)',
    1,
  ],
  [
    'c1',
    'kinit -R',
    'kinit: No credentials cache found (filename: /tmp/krb5cc_0) while renewing credentials',
    1,
  ],
  [
    'c1',
    'kinit bob',
    "kinit: Client 'bob@LAB' not found in Kerberos database while getting initial credentials",
    1,
  ],
  [
    'c1',
    'kinit ann@OTHER',
    'kinit: Cannot find KDC for realm "OTHER" while getting initial credentials',
    1,
  ],
  [
    'c1',
    'kinit -kt no.keytab ann',
    "kinit: Key table file 'no.keytab' not found while getting initial credentials",
    1,
  ],
  [
    'c1',
    'kinit -kt /etc/krb5.keytab ann',
    'kinit: Keytab contains no suitable keys for ann@LAB while getting initial credentials',
    1,
  ],
  ['c1', 'echo secret | kinit -l 3s -r 1m ann', 'Password for ann@LAB: '],
  ['c1', 'kvno host/kdc', 'host/kdc@LAB: kvno = 2'],
  ['c1', 'sleep 4; klist -s', '', 1],
  ['c1', 'klist | grep -c LAB@LAB', '1'],
  ['c1', 'kvno host/c1', 'kvno: Ticket expired while getting credentials for host/c1@LAB', 1],
  ['c1', 'kinit -R && klist -s', ''],
  ['kdc', 'kadmin.local modprinc -allow_tix ann', ''],
  [
    'c1',
    'kinit ann',
    "kinit: Client's credentials have been revoked while getting initial credentials",
    1,
  ],
  [
    'c1',
    'for i in 1 2 3 4 5 6; do echo include /etc/krb5.conf; done > krb5.conf; cp krb5.conf /etc; kinit ann',
    'kinit: Improper format of Kerberos configuration file while initializing Kerberos 5 library',
    1,
  ],
  [
    'c1',
    'echo "[x" > /etc/krb5.conf; kinit ann',
    'kinit: Improper format of Kerberos configuration file while initializing Kerberos 5 library',
    1,
  ],
];

it('answers as the tools of MIT do', async () => {
  const timeline = RECORDED.map(([host, run, output, exit = 0]) => {
    return { host, run, expect: { output, exit } };
  });
  const run = await play({
    name: 'kdc',
    cluster: { plugins: ['kerberos'], hosts: HOSTS },
    timeline,
  });
  run.expectPassed();
});

it('turns principals into users as Hadoop does', () => {
  const rules = new AuthToLocal(
    'RULE:[2:$1@$0](nn@LAB)s/.*/hdfs/\nRULE:[1:$1@$0](.*@OTHER)s/@.*//L DEFAULT',
    'LAB',
  );
  const users = ['nn/m1@LAB', 'dn/m1@LAB', 'Ann@OTHER', 'ann@LAB', 'ann'].map((one) =>
    rules.userOf(one),
  );
  expect(users).toEqual(['hdfs', 'dn', 'ann', 'ann', 'ann']);
  expect(() => rules.userOf('nn/m1@OTHER')).toThrow('No rules applied to nn/m1@OTHER');
  expect(() => new AuthToLocal('RULE:[2:$1', 'LAB')).toThrow('Invalid rule: RULE:[2:$1');
});

it('reads times as Kerberos does', () => {
  const seconds = ['10h', '1d 12h 30m', '10 minutes', '1:30', '90', 'soon', ''].map((text) => {
    const ms = parseLifetimeMs(text);
    return ms === undefined ? undefined : ms / 1_000;
  });
  expect(seconds).toEqual([36_000, 131_400, 600, 5_400, 90, undefined, undefined]);
});

it('names the KDC, not the NameNode, when the KDC is silent', async () => {
  const run = await play({
    name: 'silent kdc',
    cluster: {
      extends: 'clusters/kerberos/cluster.yaml',
      conf: { 'core-site.xml': { 'ipc.client.rpc-timeout.ms': 40_000 } },
    },
    timeline: [
      { host: 'c1', run: 'kinit -kt /etc/security/keytabs/nn.service.keytab nn/c1' },
      { fault: 'power-off', host: 'kdc' },
      {
        host: 'c1',
        run: 'hdfs dfs -ls /',
        expect: { exit: 1, output: { contains: '(Mechanism level: connect timed out)' } },
      },
    ],
  });
  run.expectPassed();
});

it('lets DataNodes come back to a NameNode with a new key', async () => {
  const keytab = '/etc/security/keytabs/nn.service.keytab';
  const run = await play({
    name: 'new key',
    cluster: { extends: 'clusters/kerberos/cluster.yaml' },
    timeline: [
      { wait: '1m' },
      { host: 'kdc', run: `kadmin.local ktadd -k nn.keytab nn/m1; scp nn.keytab m1:${keytab}` },
      {
        host: 'm1',
        run: `hdfs --daemon stop namenode; hdfs --daemon start namenode; kinit -kt ${keytab} nn/m1`,
      },
      { wait: '2m' },
      { host: 'm1', run: 'hdfs dfsadmin -report', expect: { contains: 'Live datanodes (1)' } },
    ],
  });
  run.expectPassed();
});
