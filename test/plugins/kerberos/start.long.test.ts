/** A cluster with Kerberos starts with manual failover, and no web server starts without its keytab. */

import { test } from 'vitest';
import { play } from '../../support/play.ts';

const KEYTABS = '/etc/security/keytabs';
const login = (principalKey: string, keytabKey: string, name: string) => ({
  [principalKey]: `${name}/_HOST@LAB`,
  [keytabKey]: `${KEYTABS}/${name}.keytab`,
});
const hdfsLogin = (daemon: string) =>
  login(`dfs.${daemon}.kerberos.principal`, `dfs.${daemon}.keytab.file`, daemon);
const yarnLogin = (daemon: string) =>
  login(`yarn.${daemon}.principal`, `yarn.${daemon}.keytab`, daemon);
const webLogin = (prefix: string, name: string) =>
  login(
    `${prefix}.authentication.kerberos.principal`,
    `${prefix}.authentication.kerberos.keytab`,
    name,
  );

const cluster = (filter: string) => ({
  plugins: ['journalnode', 'hdfs-ha', 'yarn-ha'],
  hosts: { kdc: { roles: ['KDC'] }, m1: {}, m2: {} },
  conf: {
    workers: 'm1\n',
    'core-site.xml': {
      'fs.defaultFS': 'hdfs://lab',
      'hadoop.security.authentication': 'kerberos',
      'hadoop.http.authentication.type': 'kerberos',
      'hadoop.http.filter.initializers': `org.apache.hadoop.${filter}`,
      ...webLogin('hadoop.http', 'web'),
    },
    'hdfs-site.xml': {
      ...hdfsLogin('namenode'),
      ...hdfsLogin('datanode'),
      ...hdfsLogin('journalnode'),
      ...webLogin('dfs.web', 'spnego'),
      'dfs.block.access.token.enable': true,
      'dfs.data.transfer.protection': 'authentication',
      'dfs.http.policy': 'HTTPS_ONLY',
      'dfs.nameservices': 'lab',
      'dfs.ha.namenodes.lab': 'a,b',
      'dfs.namenode.rpc-address.lab.a': 'm1:9000',
      'dfs.namenode.rpc-address.lab.b': 'm2:9000',
      'dfs.client.failover.proxy.provider.lab':
        'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
      'dfs.namenode.shared.edits.dir': 'qjournal://m1:8485/lab',
    },
    'yarn-site.xml': {
      ...yarnLogin('resourcemanager'),
      ...yarnLogin('nodemanager'),
      'yarn.resourcemanager.ha.enabled': true,
      'yarn.resourcemanager.ha.automatic-failover.enabled': false,
      'yarn.resourcemanager.ha.rm-ids': 'a,b',
      'yarn.resourcemanager.hostname.a': 'm1',
      'yarn.resourcemanager.hostname.b': 'm2',
    },
  },
});

const DAEMONS = {
  NameNode: 'hdfs',
  JournalNode: 'hdfs',
  DataNode: 'hdfs',
  ResourceManager: 'yarn',
  NodeManager: 'yarn',
};

test.each([
  ['web', 'security.AuthenticationFilterInitializer', []],
  ['web', 'http.lib.StaticUserWebFilter', ['DataNode', 'ResourceManager']],
  [
    'spnego',
    'security.AuthenticationFilterInitializer',
    ['DataNode', 'ResourceManager', 'NodeManager'],
  ],
])(
  'without %s.keytab, and with %s, only %j start again',
  async (keytab, filter, survivors: string[]) => {
    const daemons = Object.entries(DAEMONS);
    const timeline = [
      {
        expect: [
          { count: 'active NameNode', is: 1 },
          { count: 'active ResourceManager', is: 1 },
        ],
      },
      { host: 'm1', run: 'klist', exit: 1 },
      { host: 'm1', run: `rm ${KEYTABS}/${keytab}.keytab`, as: 'removal' },
      ...daemons.flatMap(([process, script]) => [
        { fault: 'kill', process, host: 'm1' },
        { host: 'm1', run: `${script} --daemon start ${process.toLowerCase()}`, exit: 'any' },
      ]),
      { wait: '10s' },
      ...daemons.flatMap(([process]): object[] => {
        if (survivors.includes(process))
          return [{ expect: { process, host: 'm1', is: 'running' } }];
        const contains = `Keytab does not exist: ${KEYTABS}/${keytab}`;
        return [
          { expect: { process, host: 'm1', is: 'gone' } },
          { expect: { log: process, host: 'm1', contains }, within: '5m', since: 'removal' },
        ];
      }),
    ];
    (await play({ cluster: cluster(filter), timeline }, { executor: 'inline' })).expectPassed();
  },
);
