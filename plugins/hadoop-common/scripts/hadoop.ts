/** `bin/hadoop` and the table of its subcommands. */

import { hadoopScript } from './hadoop-script.ts';
import { COMMON_SUBCOMMANDS, type Subcommands, subcommand } from './subcommands.ts';

const { admin, client, daemon } = subcommand;
const HADOOP = 'org.apache.hadoop';

export const SUBCOMMANDS: Subcommands = {
  ...COMMON_SUBCOMMANDS,
  archive: client(`${HADOOP}.tools.HadoopArchives`),
  checknative: client(`${HADOOP}.util.NativeLibraryChecker`),
  conftest: client(`${HADOOP}.util.ConfTest`),
  credential: client(`${HADOOP}.security.alias.CredentialShell`),
  daemonlog: admin(`${HADOOP}.log.LogLevel`),
  distch: client(`${HADOOP}.tools.DistCh`),
  distcp: client(`${HADOOP}.tools.DistCp`),
  dtutil: client(`${HADOOP}.security.token.DtUtilShell`),
  fs: client(`${HADOOP}.fs.FsShell`, 'work with files'),
  gridmix: client(`${HADOOP}.mapred.gridmix.Gridmix`),
  'jar <jar>': {
    ...client(`${HADOOP}.util.RunJar`, 'run a program of a jar'),
    usage: 'Usage: hadoop jar <jar> [mainClass] args...',
  },
  jnipath: client(`${HADOOP}.util.PlatformName`),
  kdiag: client(`${HADOOP}.security.KDiag`),
  kerbname: client(`${HADOOP}.security.HadoopKerberosName`, 'show the user of a principal'),
  key: client(`${HADOOP}.crypto.key.KeyShell`),
  kms: daemon(`${HADOOP}.crypto.key.kms.server.KMSWebServer`),
  registrydns: daemon(`${HADOOP}.registry.server.dns.RegistryDNSServer`),
  rumenfolder: client(`${HADOOP}.tools.rumen.Folder`),
  rumentrace: client(`${HADOOP}.tools.rumen.TraceBuilder`),
  s3guard: client(`${HADOOP}.fs.s3a.s3guard.S3GuardTool`),
  trace: client(`${HADOOP}.tracing.TraceAdmin`),
};

export const hadoop = hadoopScript({
  name: 'hadoop',
  summary: 'Runs Hadoop tools',
  takesClass: true,
  subcommands: SUBCOMMANDS,
  replaced: {
    hdfs: [
      ...['balancer', 'datanode', 'dfs', 'dfsadmin', 'dfsgroups', 'namenode', 'secondarynamenode'],
      ...['fsck', 'fetchdt', 'oiv', 'portmap', 'nfs3'],
    ],
    mapred: ['pipes', 'job', 'queue', 'mrgroups', 'mradmin', 'jobtracker', 'tasktracker'],
  },
  variables: ({ home }) => ({
    HADOOP_COMMON_HOME: home,
    HADOOP_COMMON_DIR: 'share/hadoop/common',
    HADOOP_COMMON_LIB_JARS_DIR: 'share/hadoop/common/lib',
    HADOOP_COMMON_LIB_NATIVE_DIR: 'lib/native',
  }),
});
