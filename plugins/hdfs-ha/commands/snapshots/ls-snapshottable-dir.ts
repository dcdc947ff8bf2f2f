/** `hdfs lsSnapshottableDir`: the directories that can have snapshots. */

import type { HadoopProcess } from '../../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import type { SnapshottableDirectory } from '../../protocols/client-protocol.ts';
import { dateTime, permissionText } from '../fs/format.ts';
import { hdfsTool } from '../hdfs-tool.ts';

const USAGE = `Usage: 
hdfs lsSnapshottableDir: 
\tLists your directories that allow snapshots. The superuser sees all.
`;

export const lsSnapshottableDir = hdfsTool({
  summary: 'Lists the directories that can have snapshots: hdfs lsSnapshottableDir',
  usage: 'hdfs lsSnapshottableDir',
  run,
});

async function run({ sys, conf }: HadoopProcess, args: readonly string[]): Promise<number> {
  if (args.length > 0) return sys.fail(1, USAGE);
  const { namenode } = DistributedFileSystem.of(sys, conf).client;
  const rows = (await namenode.getSnapshottableDirListing({})).map(columns);
  const widthOf = (at: number) => Math.max(...rows.map((row) => row[at]!.length));
  for (const row of rows)
    sys.print(row.map((text, at) => aligned(text, at, widthOf(at))).join(' '));
  if (rows.length === 0) sys.print('');
  return 0;
}

function columns(directory: SnapshottableDirectory): readonly string[] {
  const { permission, owner, group, modificationTime, snapshots, quota, path } = directory;
  const time = dateTime(modificationTime).slice(0, 16);
  const counts = [`${snapshots}`, `${quota}`];
  return [`d${permissionText(permission)}`, '0', owner, group, '0', time, ...counts, path];
}

/** Owner, group and path are left-aligned; all other columns are right-aligned. */
function aligned(text: string, column: number, width: number): string {
  if (column === 2 || column === 3) return text.padEnd(width);
  return column === 8 ? text : text.padStart(width);
}
