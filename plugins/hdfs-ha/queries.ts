/** When the plugin's commands only read. */

import { ALWAYS_A_QUERY, type Queries } from '../../core/plugin/internal.ts';
import { isSubcommandAmong } from '../hadoop-common/api.ts';

const OF_FS_SHELL =
  '-cat -checksum -count -df -du -find -getfacl -getfattr -head -ls -stat -tail -test -text';

export const QUERIES: Queries = {
  DFSAdmin: isSubcommandAmong(
    '-report',
    '-safemode get',
    '-printTopology',
    '-listOpenFiles',
    '-getDatanodeInfo',
    '-rollingUpgrade query',
    '-upgrade query',
  ),
  DFSHAAdmin: isSubcommandAmong('-getServiceState', '-getAllServiceState', '-checkHealth'),
  DFSck: (args) => !args.some((word) => ['-move', '-delete', '-replicate'].includes(word)),
  FsShell: isSubcommandAmong(...OF_FS_SHELL.split(' ')),
  GetConf: ALWAYS_A_QUERY,
  LsSnapshottableDir: ALWAYS_A_QUERY,
  SnapshotDiff: ALWAYS_A_QUERY,
};
