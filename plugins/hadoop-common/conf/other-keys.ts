/**
 * Keys that real files contain but the Apache release does not list. They come from earlier releases,
 * from vendor distributions, and from programs that read the same files. `*` is a wildcard.
 */
export const OTHER_KEYS: readonly string[] = [
  // Other file systems, and programs that run alongside Hadoop.
  ...['fs.s3a.*', 'fs.s3.*', 'fs.gs.*', 'fs.adl.*', 'fs.cosn.*', 'fs.oss.*', 'fs.alluxio.*'],
  ...['alluxio.*', 'phoenix.*', 'ranger.*', 'xasecure.*', 'spark.*', 'tez.*', 'hive.*', 'atlas.*'],
  ...['hadoop.kms.*', 'hadoop.registry.*', 'dfs.federation.router.*', 'dfs.nfs3.*', 'dfs.thrift.*'],
  // core-site.xml
  ...['jvm.pause.info-threshold.ms', 'jvm.pause.warn-threshold.ms'],
  ...['hadoop.ssl.enabled', 'hadoop.logfile.size', 'hadoop.logfile.count', 'hadoop.native.lib'],
  ...['hadoop.http.authentication.*', 'ipc.*.decay-scheduler.thresholds'],
  // hdfs-site.xml
  ...['dfs.webhdfs.enabled', 'dfs.support.append', 'dfs.https.enable', 'dfs.https.port'],
  ...['dfs.client.use.legacy.blockreader', 'dfs.client.file-block-storage-locations.*'],
  ...['dfs.datanode.hdfs-blocks-metadata.enabled', 'dfs.journalnode.plugins', 'dfs.adls.enable'],
  ...['dfs.umaskmode', 'manage.include.files'],
  // yarn-site.xml and mapred-site.xml
  ...['yarn.nodemanager.linux-container-executor.*', 'yarn.nodemanager.health-checker.script.*'],
  ...['yarn.dispatcher.exit-on-error', 'yarn.resourcemanager.am.max-retries', 'yarn.service.*'],
  ...['yarn.resourcemanager.monitor.capacity.preemption.*', 'yarn.resourcemanager.proxyuser.*'],
  ...['yarn.scheduler.fair.*', 'yarn.scheduler.increment-allocation-*'],
  ...['yarn.timeline-service.http-authentication.*', 'yarn.am.blacklisting.*'],
  ...['yarn.log-aggregation.file-controller.*', 'mapreduce.jobtracker.*', 'mapred.*'],
  ...['mapreduce.client.genericoptionsparser.used', 'mapreduce.job.userlog.retain.hours'],
  // hbase-site.xml
  ...['hbase.superuser', 'hbase.zookeeper.useMulti', 'hbase.assignment.usezk', 'hbase.rpc.engine'],
  ...['hbase.rest.*', 'hbase.thrift.*', 'hbase.regionserver.thrift.*', 'hbase.ssl.enabled'],
  ...['hbase.regionserver.global.memstore.lowerLimit', 'hbase.offheapcache.percentage'],
  ...['hbase.regionserver.global.memstore.upperLimit', 'hbase.replication', 'hbase.backup.enable'],
  ...['hbase.replication.*', 'hbase.master.ui.readonly', 'hbase.custom-extensions.root'],
  ...['hbase.procedure.store.wal.*', 'hbase.security.authentication.*'],
];
