/** The check with which `DistributedFileSystem.initialize` begins. */

import { ioError, serverAuthority } from '../../../core/stdlib/java/index.ts';

/** @throws JavaException if Java finds no host in the URI */
export function checkHasHost(authority: string | undefined, path = ''): asserts authority {
  if (authority !== undefined && serverAuthority(authority)) return;
  throw ioError(`Incomplete HDFS URI, no host: hdfs://${authority ?? ''}${path}`);
}
