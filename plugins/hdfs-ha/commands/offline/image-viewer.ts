/** `OfflineImageViewerPB` (`hdfs oiv`): shows the namespace of an image. */

import { ioError } from '../../../../core/stdlib/java/index.ts';
import { decodeImage, type ImageContent } from '../../namenode/namesystem/image-content.ts';
import { dateTime, permissionText } from '../fs/format.ts';
import { imageXml, quotaOf, type ShownInode, shownInodes } from './image-elements.ts';
import { type ViewerOptions, viewerCommand } from './viewer.ts';

const DELIMITED =
  'Path Replication ModificationTime AccessTime PreferredBlockSize BlocksCount FileSize NSQUOTA DSQUOTA Permission UserName GroupName';
const USUAL_STEP = 2 * 1024 ** 2;
const USUAL_MAX_SIZE = 128 * 1024 ** 3;

interface Processed {
  readonly image: ImageContent;
  readonly options: ViewerOptions;
  /** From the file `VERSION` beside the image. */
  readonly namespaceId: string;
}

const PROCESSORS: Readonly<Record<string, (processed: Processed) => string>> = {
  XML({ image, namespaceId, options }) {
    return imageXml(image, namespaceId, Number(/fsimage_(\d+)$/.exec(options.input)?.[1] ?? 0));
  },
  Delimited({ image, options }) {
    const delimiter = options.more.get('delimiter') ?? '\t';
    const rows = [DELIMITED.split(' '), ...shownInodes(image).map(cellsOf)];
    return rows.map((row) => `${row.join(delimiter)}\n`).join('');
  },
  FileDistribution: fileDistribution,
};

export const imageViewer = viewerCommand({
  summary: 'Shows the namespace in an image file: hdfs oiv',
  usage: 'hdfs oiv -p XML|Delimited|FileDistribution -i FILE [-o FILE]',
  needsOutput: false,
  usualProcessor: 'Web',
  exiting: 'Encountered exception.  Exiting: ',
  synopsis: 'bin/hdfs oiv [OPTIONS] -i INPUTFILE -o OUTPUTFILE',
  options: {
    '-p,--processor <arg>': 'XML, Delimited or FileDistribution',
    '-delimiter <arg>': 'Delimited: the text between columns',
    '-sp': 'without effect',
    '-maxSize <arg>': 'FileDistribution: the largest size that has a row',
    '-step <arg>': 'FileDistribution: bytes from row to row',
    '-format': 'without effect',
    '-t,--temp <arg>': 'without effect',
  },
  missing: (file) => `${file} (No such file or directory)`,
  view(disk, options) {
    const { input, processor } = options;
    const show = PROCESSORS[processor];
    if (!show) return undefined;
    const version = input.replace(/[^/]*$/, 'VERSION');
    const ids = disk.exists(version) ? /^namespaceID=(\d+)/m.exec(disk.readText(version)) : null;
    return show({ image: imageOf(disk.read(input)), options, namespaceId: ids?.[1] ?? '0' });
  },
});

function imageOf(bytes: Uint8Array): ImageContent {
  try {
    return decodeImage(bytes);
  } catch {
    throw ioError('Unrecognized FSImage');
  }
}

function cellsOf(inode: ShownInode): readonly (string | number)[] {
  const { file, mtime, path, permissions } = inode;
  const { owner, group, mode } = permissions;
  const minute = (ms: number) => dateTime(ms).slice(0, -3);
  const rights = `${file ? '-' : 'd'}${permissionText(mode)}`;
  const own = file
    ? [minute(file.atime), file.blockSize, file.blocks.length, sizeOf(inode), 0, 0]
    : [minute(0), 0, 0, 0, ...quotaOf(inode)];
  return [path, file?.replication ?? 0, minute(mtime), ...own, rights, owner, group];
}

function sizeOf({ file }: ShownInode): number {
  return (file?.blocks ?? []).reduce((sum, { bytes }) => sum + bytes, 0);
}

/** `FileDistributionCalculator` */
function fileDistribution({ image, options: { more } }: Processed): string {
  const step = Number(more.get('step') ?? USUAL_STEP);
  const maxSize = Number(more.get('maxSize') ?? USUAL_MAX_SIZE);
  const inodes = shownInodes(image);
  const files = inodes.filter(({ file }) => file);

  const counts = new Map<number, number>();
  for (const file of files) {
    const bucket = Math.ceil(Math.min(sizeOf(file), maxSize + step) / step) * step;
    counts.set(bucket, (counts.get(bucket) ?? 0) + 1);
  }

  const sum = (of: (inode: ShownInode) => number) =>
    files.reduce((total, file) => total + of(file), 0);

  return [
    'Processed 0 inodes.',
    'Size\tNumFiles',
    ...[...counts].sort(([a], [b]) => a - b).map(([size, count]) => `${size}\t${count}`),
    `totalFiles = ${files.length}`,
    `totalDirectories = ${inodes.length - files.length}`,
    `totalBlocks = ${sum(({ file }) => file!.blocks.length)}`,
    `totalSpace = ${sum((inode) => sizeOf(inode) * inode.file!.replication)}`,
    `maxFileSize = ${Math.max(0, ...files.map(sizeOf))}`,
    '',
  ].join('\n');
}
