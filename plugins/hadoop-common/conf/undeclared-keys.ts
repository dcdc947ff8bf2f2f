/** What is known of the keys that no plugin declares, by their names. For each fact, the first entry that has it counts. */

import type { KeyFacts } from '../../../core/plugin/index.ts';
import { memoize } from '../../../core/plugin/internal.ts';
import { type HadoopFacts, HDFS_USERS, hadoopClasses } from './hadoop-key.ts';
import { rule } from './key-rules.ts';

interface Entry extends HadoopFacts {
  /** A pattern, or names in which `*` stands for any text. */
  readonly keys: RegExp | readonly string[];
  /** Real files have it, although Apache's release does not list it. */
  readonly isKnown?: true;
  /** Simulated programs read it, so `assess` keeps its text. Numbers, booleans and Apache's classes are kept anyway. */
  readonly isKept?: true;
  /** What it bears on, if it has no effect here. Only `other-program` and `tuning` cannot change a verdict. */
  readonly bearsOn?: 'other-program' | 'tuning' | 'more';
  /** The value with which the real software acts as the simulation does, if that is not its listed default. */
  readonly simulatedValue?: string;
  /** Its name suggests that it bears on recovery. */
  readonly namesRecovery?: true;
}

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

const rpcProtection = (...roles: readonly string[]) =>
  rule.agreement({
    usual: 'authentication',
    roles,
    why: 'two sides without a common protection cannot finish their SASL handshake. List both protections first, then remove the old one',
    needsKerberos: true,
  });

export const UNDECLARED: readonly Entry[] = [
  // From earlier releases, from vendors' distributions, and from programs that read the same files.
  {
    isKnown: true,
    keys: words(`
  fs.s3a.* fs.s3.* fs.gs.* fs.adl.* fs.cosn.* fs.oss.* fs.alluxio.* alluxio.* phoenix.* ranger.* xasecure.*
  spark.* tez.* hive.* atlas.* hadoop.kms.* hadoop.registry.* dfs.federation.router.* dfs.nfs3.* dfs.thrift.*
  jvm.pause.info-threshold.ms jvm.pause.warn-threshold.ms hadoop.ssl.enabled hadoop.logfile.size
  hadoop.logfile.count hadoop.native.lib hadoop.http.authentication.* ipc.*.decay-scheduler.thresholds
  dfs.webhdfs.enabled dfs.support.append dfs.https.enable dfs.https.port dfs.client.use.legacy.blockreader
  dfs.client.file-block-storage-locations.* dfs.datanode.hdfs-blocks-metadata.enabled dfs.journalnode.plugins
  dfs.adls.enable dfs.umaskmode manage.include.files yarn.nodemanager.linux-container-executor.*
  yarn.dispatcher.exit-on-error yarn.resourcemanager.am.max-retries
  yarn.service.* yarn.resourcemanager.monitor.capacity.preemption.* yarn.resourcemanager.proxyuser.*
  yarn.scheduler.fair.* yarn.scheduler.increment-allocation-* yarn.timeline-service.http-authentication.*
  yarn.am.blacklisting.* yarn.log-aggregation.file-controller.* mapreduce.jobtracker.* mapred.*
  mapreduce.client.genericoptionsparser.used mapreduce.job.userlog.retain.hours hbase.superuser
  hbase.zookeeper.useMulti hbase.assignment.usezk hbase.rpc.engine hbase.rest.* hbase.thrift.*
  hbase.regionserver.thrift.* hbase.ssl.enabled hbase.regionserver.global.memstore.lowerLimit
  hbase.offheapcache.percentage hbase.regionserver.global.memstore.upperLimit hbase.replication
  hbase.backup.enable hbase.replication.* hbase.master.ui.readonly hbase.custom-extensions.root
  hbase.procedure.store.wal.* hbase.security.authentication.*`),
  },
  {
    isKept: true,
    keys: words(`
  dfs.datanode.https.address dfs.journalnode.https-address dfs.namenode.backup.address
  dfs.namenode.backup.address.* dfs.namenode.ec.system.default.policy dfs.namenode.https-address
  dfs.namenode.https-address.* dfs.webhdfs.user.provider.user.pattern hadoop.http.staticuser.user
  hbase.store.file-tracker.impl mapreduce.*.env
  mapreduce.*.java.opts mapreduce.application.framework.path mapreduce.job.cache.files mapreduce.job.name
  yarn.app.mapreduce.am.admin.user.env yarn.application.classpath yarn.http.policy yarn.nodemanager.admin-env
  yarn.nodemanager.aux-services.*.class yarn.scheduler.capacity.* yarn.web-proxy.address
  *.principal.pattern hadoop.security.service.user.name.key.pattern
  mapreduce.input.fileinputformat.split.maxsize mapreduce.mapper.regex mapreduce.output.fileoutputformat.outputdir
  hbase.security.authentication fs.viewfs.mounttable.*.link* fs.viewfs.replaced-by.*`),
  },
  // Variables of the scripts.
  {
    isKept: true,
    keys: /^(HADOOP|HDFS|YARN|MAPRED|HBASE)_(\w+_)?(OPTS|USER|USER_NAME|HOME|PREFIX|DIR|LOGFILE|LOGLEVEL|LOGGER|HEAPSIZE|HEAPSIZE_MAX|IDENT_STRING|STOP_TIMEOUT|SSH_PARALLEL|OS_TYPE|WORKERS|WORKER_NAMES|SLAVES|REGIONSERVERS|MASTERS|MANAGES_ZK|ZNODE_FILE|TOKEN_FILE_LOCATION)$/,
  },

  // Programs, stores and features that are not simulated, and keys that the release no longer reads.
  {
    bearsOn: 'other-program',
    keys: words(`
  adl.* alluxio.* atlas.* file.* ftp.* hive.* httpfs.* nfs.* phoenix.* ranger.* seq.* spark.* tez.* tfile.* xasecure.*
  fs.*impl* fs.adl.* fs.alluxio.* fs.azure.* fs.cosn.* fs.ftp.* fs.gs.* fs.har.* fs.oss.* fs.s3* fs.sftp.* fs.viewfs.*
  hadoop.fuse.* hadoop.kms.* hadoop.registry.* hadoop.security.kms.* hadoop.security.group.mapping.*
  hadoop.logfile.* hadoop.native.lib hadoop.proxyuser.* hadoop.ssl.* ssl.* security.*.acl io.seqfile.* io.map* io.sort.*
  dfs.adls.* dfs.balancer.* dfs.disk.balancer.* dfs.federation.* dfs.http.client.* dfs.mover.* dfs.nfs3.* dfs.provided.*
  dfs.support.append dfs.thrift.* dfs.umaskmode dfs.webhdfs.* dfs.https.* *hdfs-blocks-metadata* *file-block-storage*
  dfs.storage.policy.satisfier.* dfs.namenode.backup.* manage.include.files
  mapred.* mapreduce.jobtracker.* mapreduce.jobhistory.* mapreduce.workflow.* *minicluster* *sharedcache*
  yarn.federation.* yarn.router.* yarn.service.* yarn.timeline-service.* yarn.web-proxy.* yarn.log-aggregation*
  yarn.nodemanager.linux-container-executor.* yarn.nodemanager.runtime.* yarn.nodemanager.windows-*
  yarn.resourcemanager.monitor.* yarn.resourcemanager.proxyuser.* yarn.scheduler.fair.* yarn.scheduler.increment-*
  yarn.scheduler.capacity.per-node-heartbeat.*
  hbase.assignment.usezk hbase.backup.* hbase.bulkload.* hbase.canary.* hbase.custom-extensions.* hbase.hbck.*
  hbase.loadincremental.* hbase.*mob.* hbase.replication hbase.rest* hbase.*thrift.* hbase.rpc.engine hbase.shell.*
  hbase.zookeeper.leaderport hbase.zookeeper.peerport hbase.zookeeper.useMulti hbase.zookeeper.property.*`),
  },
  // Limits, parts of recovery, and what a DataNode checks at its start.
  {
    bearsOn: 'more',
    keys: words(`
  *timeout* *retry* *retries* *expir* *heartbeat* *tolerat* *replica* *hedged* *deadnode* *slowsync*
  dfs.client.read.shortcircuit dfs.domain.socket.path hfile.format.version`),
  },
  // Speed, memory, logs, metrics or web pages.
  {
    bearsOn: 'tuning',
    keys: words(`
  *thread-count *threads *.threads.* *thread.count *thread.pool* *threadpool* *pool.size *pool-size
  *handler.count *buffer* *readahead* *prefetch* *cache* *mmap* *shortcircuit* *short.circuit* *tcpnodelay
  *metric* *audit* *.log.level *.log.backups *.log.limit.kb *userlog* *log-slow* *log.slow* *slowlog* *.warn.* *warning*
  *reporting-threshold* *profil* *sampling* *compress* *.sort.* *.merge.* *cross-origin* *xframe* *xfs-filter* *csrf*
  *.https* *https-* *.ui.* *ui-actions* *webapp.ui2* *.tags* *configuration.version *.perm *.perms *.permissions *dns.interface
  hadoop.caller.* hadoop.http.*.size hadoop.http.logs.* hadoop.jetty.* hadoop.shell.* hadoop.security.instrumentation.*
  io.serializations ipc.client.idlethreshold ipc.client.kill.max ipc.server.listen.* fs.df.* fs.du.*
  dfs.content-summary.* dfs.datanode.available-space-*
  dfs.domain.socket.* dfs.client.domain.* dfs.client.use.legacy.* dfs.blockreport.split.* dfs.image.parallel.*
  dfs.namenode.fslock.* dfs.namenode.list.* dfs.namenode.top.* dfs.namenode.gc.* dfs.namenode.edits.asynclogging
  mapreduce.reduce.shuffle.*.percent mapreduce.reduce.shuffle.parallelcopies mapreduce.fileoutputcommitter.*
  mapreduce.admin.* mapreduce.cluster.administrators mapreduce.job.counters.* mapreduce.job.emit-timeline-data
  yarn.log.server.* yarn.nodemanager.delete.* yarn.nodemanager.log.* yarn.nodemanager.log-aggregation.* yarn.webapp.*
  yarn.nodemanager.container-monitor.interval-ms yarn.resourcemanager.activities-manager.* yarn.*max-completed-*
  hbase.block.* hbase.defaults.* hbase.hregion.majorcompaction* hbase.hregion.memstore.mslab.* hbase.*.chunkpool.*
  hbase.hstore.compaction.* hbase.hstore.flusher.* hbase.*throughput* hbase.*callqueue.*.ratio hbase.*callqueue.*.factor
  hbase.local.dir hbase.tmp.dir hbase.lru.* hbase.netty.* hbase.offpeak.* hbase.*.memstore.*Limit hbase.*.info.*
  hbase.client.scanner.caching hbase.client.log.* hbase.regionserver.thread.* hbase.taskmonitor.* hfile.* io.storefile.*`),
  },
  // Details of a feature whose own switch is noted, and keys that current releases only set or log.
  {
    bearsOn: 'tuning',
    keys: words(`
  dfs.encrypt.data.transfer.* hbase.superuser yarn.admin.acl mapreduce.job.acl-* yarn.node-labels.fs-store.*
  hbase.log.dir io.native.lib.available mapreduce.cluster.local.dir mapreduce.job.jvm.numtasks`),
  },
  { simulatedValue: 'false', keys: /pmem-check-enabled$|\.speculative$|security\.authorization$/ },
  { simulatedValue: 'authentication', keys: /\.rpc\.protection$/ },
  { simulatedValue: '0.0.0.0', keys: /\.bind-host$/ },
  {
    keys: /compress(ion)?\.codecs?$/,
    classes: hadoopClasses(
      'io.compress',
      ...words(
        'DefaultCodec DeflateCodec GzipCodec BZip2Codec Lz4Codec SnappyCodec ZStandardCodec',
      ),
    ),
  },
  {
    keys: /container-executor\.class$/,
    classes: hadoopClasses('yarn.server.nodemanager', 'LinuxContainerExecutor'),
  },
  {
    namesRecovery: true,
    keys: /timeout|time-out|retry|retries|failover|recover|heartbeat|expir|liveness|fenc|stale|\.ha\.|speculati|attempt|session|lease|sync\b|sync\.|durab|replication|replica\.|hedged|tolerat|blacklist|abort|health|keepalive|safemode|deadnode|observer/i,
  },

  // Who reads them. The first entry keeps the others from narrowing that for logins.
  { keys: /kerberos|keytab/, readBy: undefined },
  { keys: /^(ha\.health-monitor|dfs\.ha\.fencing)/, readBy: ['DFSZKFailoverController'] },
  { keys: /^dfs\.journalnode\./, readBy: ['NameNode', 'JournalNode'] },
  { keys: /^dfs\.(qjournal|hosts|ha\.log-roll)\b/, readBy: ['NameNode'] },
  {
    keys: /^dfs\.namenode\.((service\.)?handler|safemode|heartbeat|avoid|stale|name\.dir|replication|redundancy|fs-limits|audit|accesstime|acls|decommission)/,
    readBy: ['NameNode'],
  },
  {
    keys: /^(dfs\.namenode\.(checkpoint|num\.)|dfs\.image\.)/,
    readBy: ['NameNode', 'SecondaryNameNode'],
  },
  {
    keys: /^dfs\.datanode\.(data\.dir|du\.|handler|max\.|failed|synconclose|scan|directoryscan|balance)/,
    readBy: ['DataNode'],
  },
  { keys: /^dfs\.client\./, readBy: HDFS_USERS },
  {
    keys: /^yarn\.(scheduler\.|resourcemanager\.(nodes\.|max-completed|scheduler\.(class|client)|am\.max))/,
    readBy: ['ResourceManager'],
  },
  {
    keys: /^yarn\.nodemanager\.(resource\.|local-dirs|log-dirs|[pv]mem-check|recovery\.|disk-health|aux-services)/,
    readBy: ['NodeManager'],
  },
  { keys: /^hbase\.regionserver\.(handler|global\.memstore|maxlogs)/, readBy: ['HRegionServer'] },
  { keys: /^hbase\.(master\.(balancer|logcleaner|hfilecleaner)|balancer)\./, readBy: ['HMaster'] },

  // What a change means.
  {
    keys: /^hadoop\.rpc\.protection$/,
    onChange: rpcProtection(
      'NameNode',
      'JournalNode',
      'DataNode',
      'ResourceManager',
      'NodeManager',
    ),
  },
  { keys: /^hbase\.rpc\.protection$/, onChange: rpcProtection('HMaster', 'HRegionServer') },
  {
    keys: /^dfs\.encrypt\.data\.transfer$/,
    onChange: rule.agreement({
      usual: 'false',
      roles: ['NameNode', 'DataNode'],
      // SaslDataTransferServer.receive
      why: 'clients encrypt as the NameNode says, and a DataNode with the other value refuses them',
    }),
  },
  {
    keys: /^dfs\.namenode\.https-address\.\w/,
    onChange: rule.harmlessIf(
      ({ before, after }) => !before || !after,
      'it is the address of a NameNode that comes or goes',
    ),
  },
  {
    keys: /keytab|principal|ssl|https(?![.-]address)|http\.policy|private-key|credential/,
    onChange: rule.login,
  },
  {
    keys: /authoriz|\bacls?\b|_acl|acl_|permissions|proxyuser|auth_to_local|superuser|group\.mapping/,
    onChange: rule.rights,
  },
  { keys: /shortcircuit|domain\.socket/, onChange: rule.nativeReads },
  { keys: /[.-]dirs?$|\.script\.|\.file\.name$/, onChange: rule.path },
  { keys: /(opts|[.-]env|classpath)$/, onChange: rule.passedOn },
  { keys: /^dfs\.checksum\.type$|^mapreduce\.job\.encrypted/, onChange: rule.mixed },
  { keys: /(plugins|[.-]class(es)?|\.impl)$/, onChange: rule.classes },
  { keys: /^io\.compression\.codecs$/, onChange: [rule.ownCodecs, rule.classes] },
  {
    keys: /^mapreduce\.map\.output\.compress/,
    onChange: rule.compression('mapreduce.map.output.compress.codec'),
  },
  { keys: /^dfs\.image\.compress/, onChange: rule.compression('dfs.image.compression.codec') },
  {
    keys: /audit\.log\.async$|caller\.context\.enabled$|reporting-threshold-ms$/,
    onChange: rule.onlyLogs,
    safe: [0, 1],
  },
  { keys: /delete\.debug-delay-sec$/, onChange: rule.allowsMore, safe: [0, 3_600] },
  {
    keys: /handler\.count$|thread-count$|retain-seconds$|max-age-ms$|max-completed-applications$|counters\.max$|listen\.queue\.size$|maximum\.(data|response)\.length$|\.maximum-applications$/,
    onChange: [rule.allowsMore, rule.tighterLimit()],
  },
  {
    keys: /hstore\.blockingStoreFiles$/,
    onChange: [rule.allowsMore, rule.tighterLimit()],
    safe: [16, 200],
  },
  { keys: /^hbase\.master\.(balancer|loadbalance)\./, onChange: rule.regionMoves },
  { keys: /^yarn\.scheduler\./, onChange: rule.unenforced },
  { keys: /du\.reserved|free-space|disk-utilization/, onChange: rule.fullerDisks(() => true) },
  { keys: /timeout|retries|retry|expir|interval|period/, onChange: rule.unusedLimit },
  { keys: /memory|memstore|heap|buffer|cache|[.-]mb$/, onChange: rule.memory },
];

const patternOf = memoize(({ keys }: Entry): RegExp => {
  if (keys instanceof RegExp) return keys;
  const each = keys.map((name) => name.replaceAll('.', '\\.').replaceAll('*', '.*'));
  return new RegExp(`^(${each.join('|')})$`);
});

export function factOf<F extends keyof Entry>(name: string, fact: F): Entry[F] | undefined {
  return UNDECLARED.find((entry) => fact in entry && patternOf(entry).test(name))?.[fact];
}

/** Of the rules, those of all entries count, in their order. */
export function undeclaredFacts(name: string): KeyFacts {
  const onChange = UNDECLARED.flatMap((entry) =>
    entry.onChange && patternOf(entry).test(name) ? entry.onChange : [],
  );
  return {
    readBy: factOf(name, 'readBy'),
    safe: factOf(name, 'safe'),
    classes: factOf(name, 'classes'),
    onChange,
  };
}

export const OTHER_KEYS = UNDECLARED.flatMap(({ keys, isKnown }) =>
  isKnown && !(keys instanceof RegExp) ? keys : [],
);

export function readsName(name: string): boolean {
  return factOf(name, 'isKept') ?? false;
}

export function isSimulatedValue(key: string, value: string): boolean {
  return value.trim().toLowerCase() === factOf(key, 'simulatedValue');
}

/** Whether a key without effect cannot change a verdict. One that nobody has judged is never taken for harmless. */
export function isHarmless(key: string): boolean {
  return (factOf(key, 'bearsOn') ?? 'more') !== 'more';
}

/**
 * Whether a key without effect may change how a real cluster works, or detects or survives a failure.
 * @param isChanged whether the release has the key, and its value is not the default. If not, only the name tells
 */
export function affectsRecovery(key: string, isChanged: boolean): boolean {
  return !isHarmless(key) && (isChanged || (factOf(key, 'namesRecovery') ?? false));
}
