/** Keys of `hdfs-site.xml` for clusters with Kerberos. */

import {
  ALL_READERS,
  bool,
  choice,
  type HadoopFacts,
  HDFS_DAEMONS,
  HDFS_USERS,
  keysWith,
  ms,
  NAMESYSTEM,
  NO_DAEMON,
  rule,
  text,
} from '../../hadoop-common/api.ts';

const USUAL_FACTS: HadoopFacts = { readBy: ALL_READERS, reloadedBy: NO_DAEMON };

export const securityKeys = keysWith(USUAL_FACTS, 'hdfs-site.xml', {
  'dfs.namenode.keytab.file': text(
    undefined,
    'Kerberos keytab for NameNodes and their failover controllers',
    {
      suffixed: 'namenode',
      onChange: rule.login,
      readBy: [...NAMESYSTEM, 'DFSZKFailoverController'],
    },
  ),
  'dfs.namenode.kerberos.principal': text(
    undefined,
    'Kerberos principal for NameNodes, such as `nn/_HOST@LAB`; `_HOST` is replaced by the hostname',
    { suffixed: 'namenode', onChange: rule.login },
  ),
  'dfs.datanode.keytab.file': text(undefined, 'Kerberos keytab for DataNodes', {
    onChange: rule.login,
    readBy: ['DataNode'],
  }),
  'dfs.datanode.kerberos.principal': text(
    undefined,
    'Kerberos principal for DataNodes, such as `dn/_HOST@LAB`',
    {
      onChange: rule.login,
    },
  ),
  'dfs.secondary.namenode.keytab.file': text(
    undefined,
    'Kerberos keytab for the SecondaryNameNode',
    { onChange: rule.login, readBy: NAMESYSTEM },
  ),
  'dfs.secondary.namenode.kerberos.principal': text(
    undefined,
    'Kerberos principal for the SecondaryNameNode',
    { onChange: rule.login, readBy: [...NAMESYSTEM, 'JournalNode'] },
  ),
  'dfs.cluster.administrators': text(
    undefined,
    'the users and groups, separated by a space, who may transfer images and request a failover',
    { onChange: rule.rights, readBy: HDFS_DAEMONS },
  ),
  'dfs.block.access.token.enable': bool(
    false,
    'whether DataNodes require block tokens; with Kerberos, NameNodes and DataNodes do not start unless this is enabled',
    {
      onChange: rule.agreement({
        usual: 'false',
        roles: ['NameNode', 'DataNode'],
        // DataNode.registerBlockPoolWithSecretManager
        why: 'a running DataNode cannot register with a NameNode that has the other value',
      }),
      readBy: [...NAMESYSTEM, 'DataNode'],
    },
  ),
  'dfs.data.transfer.protection': text(
    undefined,
    'data transfer protection: `authentication`, `integrity` or `privacy`. With Kerberos, DataNodes need either this and `dfs.http.policy: HTTPS_ONLY`, or ports below 1024',
    {
      ignoredBy: ['clients'],
      onChange: rule.agreement({
        usual: 'none',
        roles: ['DataNode'],
        why: 'two sides without a common protection cannot transfer blocks',
        needsKerberos: true,
      }),
      readBy: [...HDFS_USERS, 'SecondaryNameNode'],
    },
  ),
  'dfs.namenode.delegation.token.renew-interval': ms(
    86_400_000,
    'time after which a delegation token expires unless it is renewed',
    { onChange: rule.slowEffect(), readBy: NAMESYSTEM },
  ),
  'dfs.namenode.delegation.token.max-lifetime': ms(
    604_800_000,
    'maximum lifetime of a delegation token, including renewals',
    { onChange: rule.slowEffect(), readBy: NAMESYSTEM },
  ),
  'dfs.http.policy': choice(
    ['HTTP_ONLY', 'HTTPS_ONLY', 'HTTP_AND_HTTPS'],
    'HTTP_ONLY',
    'whether the web UIs use TLS; in the simulation, they never do',
    {
      ignoredBy: [...NAMESYSTEM, 'JournalNode'],
      onChange: rule.agreement({
        usual: 'HTTP_ONLY',
        roles: ['NameNode', 'JournalNode', 'SecondaryNameNode'],
        // DFSUtil.getHttpClientScheme
        why: 'a NameNode fetches edits and images with a scheme that the other daemon does not serve. Go through `HTTP_AND_HTTPS`',
        allows: (policy) => policy.split('_').filter((word) => word.startsWith('http')),
      }),
    },
  ),
  'ignore.secure.ports.for.testing': bool(
    false,
    'whether Kerberized DataNodes may start on any port without protection',
    { onChange: rule.rights, readBy: ['DataNode'] },
  ),
  'dfs.web.authentication.kerberos.principal': text(
    undefined,
    'Kerberos principal for the web UIs',
    {
      onChange: rule.login,
      readBy: HDFS_DAEMONS,
    },
  ),
  'dfs.web.authentication.kerberos.keytab': text(
    undefined,
    'keytab for the web UIs; it must exist if they require tickets',
    { onChange: rule.login, readBy: HDFS_DAEMONS },
  ),
  'dfs.namenode.kerberos.internal.spnego.principal': text(
    '${dfs.web.authentication.kerberos.principal}',
    'Kerberos principal for the NameNode web UI',
    { inert: true, onChange: rule.login, readBy: HDFS_DAEMONS },
  ),
});
