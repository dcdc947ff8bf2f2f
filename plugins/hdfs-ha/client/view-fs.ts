/** ViewFS, which joins file systems by a mount table in the client, is not modelled. */

import type { System } from '../../../core/plugin/index.ts';
import { msg, recordRefusal } from '../../../core/plugin/internal.ts';
import { type Configuration, JavaException } from '../../hadoop-common/api.ts';

/** @throws JavaException for the scheme `viewfs` */
export function refuseViewFs(sys: System, scheme: string | undefined): void {
  if (scheme !== 'viewfs') return;
  const hint = 'name a nameservice, as in hdfs://NAME/path';
  throw new JavaException(
    'org.apache.hadoop.fs.UnsupportedFileSystemException',
    recordRefusal(sys, 'FileSystem', 'ViewFS', hint),
  );
}

/** A mount table can also stand behind the scheme `hdfs`, whose paths still work without it. */
export function noteMountTable(sys: System, conf: Configuration): void {
  if (!conf.get('fs.hdfs.impl')?.includes('.View')) return;
  const what = msg`[mount-table-ignored] clients ignore the mount table, and send each path to the nameservice that it names`;
  sys.caveat({ notModelled: 'ViewFS', what, isProperty: true });
}
