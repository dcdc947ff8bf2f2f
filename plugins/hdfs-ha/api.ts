/** The API of `hdfs-ha`. `DistributedFileSystem.of(sys, conf)` opens the `fs.defaultFS`. */

export * from './account-directories.ts';
export { cancelToken, getDelegationToken } from './client/delegation-token.ts';
export { DistributedFileSystem } from './client/distributed-file-system.ts';
export type { DFSInputStream } from './client/streams/dfs-input-stream.ts';
export type { FileOutput as DFSOutputStream } from './client/streams/stream-client.ts';
export { refuseViewFs } from './client/view-fs.ts';
export { replacedView, writablePath } from './client/view-substitute.ts';
export { binaryPrefix } from './commands/fs/format.ts';
export { PathData } from './commands/fs/path-data.ts';
export { HDFS_FILES, HDFS_SITE, hdfsKeys } from './keys/index.ts';
export { NO_HISTORY_FOLDER } from './namenode/namesystem/job-history-note.ts';
export { superuserOf } from './placement.ts';
export { asSuperuser, isSecured } from './planned-superuser.ts';
export { readsBack } from './procedures/beans.ts';
export { crc32c } from './transfer/crc32c.ts';
export { retryUntilSuccess } from './workloads/persistence.ts';
export { logInWorkload } from './workloads/workload-login.ts';
export { asHadoopClient } from './write-attempt.ts';
