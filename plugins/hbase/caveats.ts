/** Simplifications with which a run can pass where the real HBase fails. Each is reported by the component that meets it. */

import type { Caveat } from '../../core/plugin/internal.ts';
import { msg } from '../../core/plugin/internal.ts';

export const CAVEATS = {
  abortShutdown: {
    notModelled: msg`[abort-shutdown] the shutdown after an abort`,
    what: msg`[abort-shutdown-effect] the process exits at once. Real servers took 1 s to 11 s, which delays the recovery and blocks a restart`,
    isLenient: true,
    isMinor: true,
  },
  automaticSplit: {
    notModelled: msg`[automatic-split] the automatic split of a large region`,
    what: msg`[automatic-split-effect] the region stays whole. A real one of this size splits, and is briefly offline`,
    isLenient: true,
  },
  balancerChoice: {
    notModelled: msg`[balancer-choice] the balancer's choice of regions`,
    what: msg`[balancer-choice-effect] it only evens out the region counts. The real one may move more regions, or others`,
    isLenient: true,
    isMinor: true,
  },
  balancerCosts: {
    notModelled: msg`[balancer-costs] the balancer's other costs`,
    what: msg`[balancer-costs-effect] it leaves uneven region counts alone. With locality, requests and sizes, the real one may move regions`,
    isLenient: true,
    isMinor: true,
  },
  deadServerZnode: {
    notModelled: msg`[dead-server-znode] a takeover while a dead RegionServer has its znode`,
    what: msg`[dead-server-znode-effect] the server stays dead. A real master also lists it as online, and may wait for it`,
    isLenient: true,
  },
  deposedMaster: {
    notModelled: msg`[deposed-master] the time for which a deposed master survives`,
    what: msg`[deposed-master-effect] it aborts soon after another master takes over. Real masters took 11 s and 31 s`,
    isLenient: true,
    isMinor: true,
  },
  earlierEdits: {
    notModelled: msg`[edits-before-peer] the replication of edits that precede a peer`,
    what: msg`[edits-before-peer-effect] the peer gets only new edits. A real one also gets those in the current WAL`,
  },
  earlySplit: {
    notModelled: msg`[early-split] the wait before a new region can split or merge`,
    what: msg`[early-split-effect] it can do so at once. A real one refuses until it has archived the references to its parent, by default for up to two minutes`,
    isLenient: true,
  },
  globalMemstore: {
    notModelled: msg`[global-memstore] the limit on all memstores of a server`,
    what: msg`[global-memstore-effect] writes continue. A real server with a small heap would flush, and block them`,
    isLenient: true,
  },
  heapShares: {
    notModelled: msg`[heap-shares] the check of the heap shares`,
    what: msg`[heap-shares-effect] it is skipped for sizes in bytes. A real server does not start if they leave too little heap`,
    isLenient: true,
  },
  reopenTime: {
    notModelled: msg`[reopen-time] the time to reopen regions`,
    what: msg`[reopen-time-effect] a region reopened just before the master was lost. On a slower cluster, it stays closed until a master is active`,
    isLenient: true,
    isMinor: true,
  },
  saslError: {
    notModelled: msg`[master-sasl-error] the master's reaction to a SASL error`,
    what: msg`[master-sasl-error-effect] it keeps calling the RegionServer. A real master may give the call up, or declare the server dead`,
  },
  slowDataNode: {
    notModelled: msg`[slow-wal-datanode] the exclusion of slow DataNodes`,
    what: msg`[slow-wal-datanode-effect] the WAL keeps its DataNodes. A real server excludes one that is repeatedly this slow, and aborts if none is left`,
    isLenient: true,
  },
  storeFileLoss: {
    notModelled: msg`[store-file-loss] the loss of an open region's store files`,
    what: msg`[store-file-loss-effect] a command has deleted, moved or replaced them, but the rows come from memory. Real reads and compactions can fail`,
    isLenient: true,
  },
  storeFileRead: {
    notModelled: msg`[store-file-read] reading store files on demand`,
    what: msg`[store-file-read-effect] the rows come from memory. A real read fails if the lost DataNodes have the only replicas`,
    isLenient: true,
  },
  unreadableJobSite: {
    notModelled: msg`[hbase-tool-job] the MapReduce job of an HBase tool`,
    what: msg`[hbase-tool-job-unreadable] the tool runs in the client. The real one also needs mapred-site.xml, which cannot be parsed`,
  },
  toolJob: {
    notModelled: msg`[hbase-tool-job] the MapReduce job of an HBase tool`,
    what: msg`[hbase-tool-job-effect] the tool runs in the client. The real one also needs YARN`,
    isLenient: true,
  },
} as const satisfies Record<string, Caveat>;
