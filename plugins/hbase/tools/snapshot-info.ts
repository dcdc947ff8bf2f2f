/** `hbase snapshot info`: reads snapshots directly from HDFS, so it works while HBase is down. */

import { binaryPrefix } from '../../hdfs-ha/api.ts';
import { SnapshotFiles } from '../fs/snapshots.ts';
import type { SnapshotDescription } from '../protocols/snapshots.ts';
import { tableText } from '../protocols/table-text.ts';
import { defineTool, type Tool } from './options.ts';
import { type FoundFile, locateSnapshotFiles, openRoot } from './snapshot-contents.ts';

const RULE = '-'.repeat(40);

export const snapshotInfo = defineTool({
  summary: 'Shows the contents of an HBase table snapshot',
  usage: 'hbase snapshot info [-list-snapshots] [-snapshot NAME [-files] [-stats] [-schema]]',
  synopsis: 'hbase snapshot info [options]',
  options: {
    '--snapshot <arg>': 'the snapshot to show',
    '--remote-dir <arg>': 'another root directory with snapshots',
    '--list-snapshots': 'list all snapshots',
    '--files': 'list the files that the snapshot keeps',
    '--stats': 'count these files',
    '--schema': 'show the descriptor of the table',
    '--size-in-bytes': 'print sizes in bytes',
  },
  run,
});

async function run(tool: Tool): Promise<number> {
  const { sys, options, fail } = tool;
  const fs = openRoot(tool, options.get('remote-dir'));
  const snapshots = new SnapshotFiles(fs);

  if (options.has('list-snapshots')) {
    sys.print(listText(await snapshots.list()));
    return 0;
  }

  const name = options.get('snapshot');
  if (name === undefined) return fail('Missing required snapshot option!');
  if (!(await snapshots.exists(name))) return sys.fail(1, `Snapshot '${name}' not found!`);

  const snapshot = await snapshots.info(name);
  const manifest = await snapshots.manifest(name);
  sys.print(infoText(snapshot));

  if (options.has('schema')) {
    sys.print(`Table Descriptor\n${RULE}\n${tableText(manifest.descriptor)}\n`);
  }

  const sizeText = (bytes: number): string =>
    options.has('size-in-bytes') ? String(bytes) : binaryPrefix(bytes, '', 1);
  const files = await locateSnapshotFiles(fs, manifest);

  if (options.has('files')) {
    const lines = files.map((file) => fileText(file, sizeText));
    sys.print(['Snapshot Files', RULE, ...lines, ''].join('\n'));
  }
  if (options.has('stats')) sys.print(statistics(files, sizeText));
  sys.print('');
  return 0;
}

function listText(list: readonly SnapshotDescription[]): string {
  const line = (name: string, time: string, ttl: string, table: string): string =>
    `${name.padEnd(20)} | ${time} | ${ttl} | ${table}`;
  const lines = list.map(({ name, table, creationTime, ttlSeconds }) =>
    line(name, dateText(creationTime).padStart(20), String(ttlSeconds).padStart(20), table),
  );
  const columns = ['CREATION TIME'.padEnd(20), 'TTL IN SEC'.padEnd(20)] as const;
  return [line('SNAPSHOT', ...columns, 'TABLE NAME'), ...lines].join('\n');
}

function infoText({ name, type, table, creationTime, ttlSeconds }: SnapshotDescription): string {
  return `Snapshot Info
${RULE}
   Name: ${name}
   Type: ${type}
  Table: ${table}
 Format: 2
Created: ${dateText(creationTime)}
    Ttl: ${ttlSeconds}
  Owner: 
`;
}

/** `2026-12-24T08:12:45` */
function dateText(ms: number): string {
  return new Date(ms).toISOString().slice(0, 19);
}

function fileText(
  { table, region, family, name, bytes, place }: FoundFile,
  sizeText: (bytes: number) => string,
): string {
  const where = place === 'table' ? '' : place === 'archive' ? '(archive)' : '(NOT FOUND)';
  return `${sizeText(bytes).padStart(8)} ${table}/${region}/${family}/${name} ${where}`;
}

function statistics(files: readonly FoundFile[], sizeText: (bytes: number) => string): string {
  const sum = (some: readonly FoundFile[]) => some.reduce((all, { bytes }) => all + bytes, 0);
  const missing = files.filter(({ place }) => place === 'missing').length;
  const archived = files.filter(({ place }) => place === 'archive').length;
  const total = sum(files);
  const shared = sum(files.filter(({ place }) => place === 'table'));
  const share = `${((100 * shared) / Math.max(total, 1)).toFixed(2)}% ${sizeText(shared)}`;
  const mob = '0.00% 0 in mob dir';
  const lines = [
    `${files.length} HFiles (${archived} in archive, 0 in mob storage), total size ${sizeText(total)} (${share} shared with the source table, ${mob})`,
    '0 Logs, total size 0',
  ];

  const bad = `**************************************************************
BAD SNAPSHOT: ${missing} hfile(s) and 0 log(s) missing.
**************************************************************`;
  return [...(missing > 0 ? [bad] : []), ...lines].join('\n');
}
