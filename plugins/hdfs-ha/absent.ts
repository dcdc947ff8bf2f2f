/** Command options and HTTP routes of HDFS 3.3.6 that are not modelled. docs/evidence/fidelity/hdfs.md lists them. */

import type { UnmodelledOptions } from '../../core/plugin/internal.ts';
import { type AbsentRoutes, COMMON_ABSENT_ROUTES } from '../hadoop-common/api.ts';

export const ABSENT_OPTIONS: readonly UnmodelledOptions[] = [
  {
    program: 'FsShell',
    tool: 'hdfs dfs',
    options: '-concat, -count -t, -count -s, -find -L, -find -H, -stat -R',
    exitCode: 255,
  },
  {
    program: 'DFSAdmin',
    tool: 'hdfs dfsadmin',
    options: `-deleteBlockPool, -evictWriters, -getVolumeReport, -listOpenFiles
      -refresh, -refreshCallQueue, -storageType, -upgrade`,
    exitCode: 255,
  },
  { program: 'DFSHAAdmin', tool: 'hdfs haadmin', options: '-conf, -D, -fs', exitCode: 255 },
  { program: 'DelegationTokenFetcher', tool: 'hdfs fetchdt', options: '--webservice' },
  {
    program: 'OfflineImageViewerPB',
    tool: 'hdfs oiv',
    options: 'Web, ReverseXML, DetectCorruption, -addr',
    exitCode: 255,
  },
  {
    program: 'NameNode',
    tool: 'hdfs namenode',
    options: `-backup, -checkpoint, -importCheckpoint, -recover, -rollback, -upgrade, -upgradeOnly
      -rollingUpgrade rollback`,
    exitCode: 1,
  },
  {
    program: 'DataNode',
    tool: 'hdfs datanode',
    options: '-rollback, -rollingupgrade',
    exitCode: 1,
  },
  {
    program: 'SecondaryNameNode',
    tool: 'hdfs secondarynamenode',
    options: '-checkpoint, -format, -geteditsize',
  },
  { program: 'start-dfs.sh', tool: 'start-dfs.sh', options: '-rollback, -upgrade' },
];

export const ABSENT_ROUTES = {
  NameNode: { refused: `${COMMON_ABSENT_ROUTES}, GET /startupProgress, GET /topology` },
  SecondaryNameNode: { refused: `${COMMON_ABSENT_ROUTES}, GET /stacks, GET /imagetransfer` },
  DataNode: { refused: `${COMMON_ABSENT_ROUTES}, GET /stacks, GET /blockScannerReport` },
} as const satisfies Record<string, AbsentRoutes>;
