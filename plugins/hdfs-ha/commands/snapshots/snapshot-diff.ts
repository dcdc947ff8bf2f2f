/** `hdfs snapshotDiff`: what changed in a directory between two snapshots, or since one. */

import {
  type HadoopProcess,
  JavaException,
  resultOrException,
} from '../../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../client/distributed-file-system.ts';
import { refuseWebHdfs } from '../../client/hdfs-uri.ts';
import { parsePath } from '../fs/path.ts';
import { absolutePath } from '../fs/path-data.ts';
import { hdfsTool } from '../hdfs-tool.ts';

const USAGE = `Usage: 
hdfs snapshotDiff <snapshotDir> <from> <to>:
\tLists what changed from one snapshot to another. "." is the directory as it is now.
`;

export const snapshotDiff = hdfsTool({
  summary: 'Compares snapshots of a directory: hdfs snapshotDiff',
  usage: 'hdfs snapshotDiff <snapshotDir> <from> <to>',
  run,
});

async function run({ sys, conf }: HadoopProcess, args: readonly string[]): Promise<number> {
  if (args.length !== 3) return sys.fail(1, USAGE);

  const [directory = '', from = '', to = ''] = args;
  refuseWebHdfs(sys, parsePath(directory).scheme);

  const fs = DistributedFileSystem.of(sys, conf);
  const { namenode } = fs.client;
  const src = absolutePath(fs, directory);
  const names = { from: nameOf(from), to: nameOf(to) };
  const entries = await resultOrException(() => namenode.getSnapshotDiffReport({ src, ...names }));
  if (entries instanceof JavaException) return sys.fail(1, `snapshotDiff: ${entries.message}`);

  const states = `${described(names.from)} and ${described(names.to)}`;
  sys.print(`Difference between ${states} under directory ${src}:`);

  for (const { type, path, target } of entries) {
    sys.print(`${type}\t${path}${target === undefined ? '' : ` -> ${target}`}`);
  }

  sys.print('');
  return 0;
}

/** The snapshot name in an argument. Empty for `.`, which means the current state. */
function nameOf(word: string): string {
  return word === '.' ? '' : word.replace(/^\.snapshot\//, '');
}

function described(name: string): string {
  return name === '' ? 'current directory' : `snapshot ${name}`;
}
