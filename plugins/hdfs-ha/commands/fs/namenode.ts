/** The NameNode of a path, for commands that work only on HDFS. */

import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import type { PathData } from './path-data.ts';

export type NameNode = DistributedFileSystem['client']['namenode'];

/** @throws UnsupportedOperationException for local files */
export function namenodeOf({ fs }: PathData, command: string): NameNode {
  if (fs instanceof DistributedFileSystem) return fs.client.namenode;
  throw new JavaException(JAVA.unsupported, `LocalFileSystem doesn't support ${command}`);
}
