/** `hadoop-common`: configuration, RPC, high availability of services, and start scripts. */

import { definePlugin } from '../../core/plugin/index.ts';
import { ABSENT_SCRIPTS } from './absent.ts';
import { hadoopArchive } from './archive.ts';
import { CORE_SITE } from './conf/hadoop-site.ts';
import { hostsToImport } from './conf/named-hosts.ts';
import { siteFile, textFile } from './conf/site-file.ts';
import { haEvents } from './ha/events.ts';
import { importing, missingConf } from './import/index.ts';
import { bareImage, configured, FILES } from './install.ts';
import { fencedBeforeTakingOver } from './invariants/fenced-before-taking-over.ts';
import { lockOfOwnSession } from './invariants/lock-of-own-session.ts';
import { rackDefaults, unknownRacks } from './net/rack-table.ts';
import { releases } from './releases.ts';
import { RPC_METHODS } from './rpc-methods.ts';
import { absentScriptCommands } from './scripts/absent-scripts.ts';
import { hadoop } from './scripts/hadoop.ts';
import { versionInfo } from './scripts/version-info.ts';
import { kerbname } from './security/kerbname.ts';

export default definePlugin({
  name: 'hadoop-common',
  summary: 'Shared Hadoop components: configuration, RPC, high availability and scripts',
  calls: { hadoop: RPC_METHODS },
  version: '1.0.0',
  requires: { kerberos: '^1', zookeeper: '^1' },
  releases,
  configuration: {
    'core-site.xml': siteFile(CORE_SITE),
    'hadoop-env.sh': textFile('hadoop-env.sh'),
    workers: textFile('workers'),
    slaves: textFile('slaves'),
    'hdfs_jaas.conf': textFile('hdfs_jaas.conf'),
    'yarn_jaas.conf': textFile('yarn_jaas.conf'),
  },
  conf: rackDefaults,
  advice: { 'unknown-racks': unknownRacks },
  namedHosts: hostsToImport,
  missingConf,
  importing,
  events: haEvents,
  invariants: {
    'fenced-before-taking-over': fencedBeforeTakingOver,
    'lock-of-own-session': lockOfOwnSession,
  },
  commands: {
    hadoop,
    HadoopKerberosName: kerbname,
    VersionInfo: versionInfo,
    ...absentScriptCommands(ABSENT_SCRIPTS),
  },
  archives: hadoopArchive(FILES),
  image: { bare: bareImage, configured },
  routineErrors: [
    'RECEIVED SIGNAL',
    'Ignoring stale result',
    'sleep interrupted',
    "Can't get local NN thread dump",
    'USER        PID ACCESS',
    ' F.... ',
  ],
});
