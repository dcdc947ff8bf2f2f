/** `-du`, `-df` and `-count`: used and free space, and numbers of files. */

import { printsLaterValue } from '../../../../hadoop-common/api.ts';
import { ecPolicyName } from '../../../erasure/policies.ts';
import type { ContentSummary } from '../../../protocols/client-protocol.ts';
import type { FsCommand, FsInvocation } from '../command.ts';
import { binaryPrefix, percent } from '../format.ts';
import { table } from '../table.ts';

export const du: FsCommand = {
  min: 0,
  flags: ['h', 's', 'v', 'x'],
  async run(call) {
    const rows = call.has('v')
      ? [['SIZE', 'DISK_SPACE_CONSUMED_WITH_ALL_REPLICAS', 'FULL_PATH_NAME']]
      : [];
    const flushRows = () => {
      for (const line of table(rows.splice(0))) call.sys.print(line);
    };

    // Hadoop 2 has no column for the replicas, and aligns the rows of each path separately.
    const isOld = !printsLaterValue(call.sys, '3.0', 'dfs -du');
    await call.walk(call.argsOr('.'), async (item) => {
      const parts = item.isDirectory && !call.has('s') ? await item.children() : [item];
      await call.each(parts, async ({ fs, path, text }) => {
        const { length, spaceConsumed } = await fs.contentSummary(path, call.has('x'));
        const sizes = isOld ? [length] : [length, spaceConsumed];
        rows.push([...sizes.map((bytes) => size(call, bytes)), text]);
      });
      if (isOld) flushRows();
    });
    flushRows();
  },
};

export const df: FsCommand = {
  min: 0,
  flags: ['h'],
  async run(call) {
    const rows: string[][] = [];
    await call.walk(call.argsOr('/'), async ({ fs }) => {
      const { capacity, used, remaining } = await fs.usage();
      const sizes = [capacity, used, remaining].map((bytes) => size(call, bytes));
      rows.push([fs.uri, ...sizes, percent(capacity === 0 ? 0 : used / Number(capacity), 0)]);
    });
    if (rows.length > 0) rows.unshift(['Filesystem', 'Size', 'Used', 'Available', 'Use%']);
    for (const line of table(rows, [1, 2, 3, 4])) call.sys.print(line);
  },
};

/** The columns of `-count`, with their widths. */
const QUOTAS = { QUOTA: 12, REM_QUOTA: 15, SPACE_QUOTA: 15, REM_SPACE_QUOTA: 15 };
const COUNTS = { DIR_COUNT: 12, FILE_COUNT: 12, CONTENT_SIZE: 18 };

export const count: FsCommand = {
  flags: ['q', 'h', 'v', 'u', 'x', 'e'],
  run(call) {
    if (call.has('v')) printCountRow(call, (column) => column, 'ERASURECODING_POLICY', 'PATHNAME');

    // The real command ignores `-x` when it shows quotas.
    const excludesSnapshots = call.has('x') && !call.has('q') && !call.has('u');
    return call.walk(call.args, async ({ fs, path, text }, status) => {
      const cells = countCells(call, await fs.contentSummary(path, excludesSnapshots));
      const prefix = status.ecPolicy || status.isDirectory ? 'EC:' : '';
      printCountRow(call, (column) => cells[column]!, prefix + ecPolicyName(status), text);
    });
  },
};

function printCountRow(
  call: FsInvocation,
  cellOf: (column: string) => string,
  policy: string,
  path: string,
): void {
  const showsQuotas = call.has('q') || call.has('u');
  const showsCounts = !call.has('u');
  const widths = { ...(showsQuotas && QUOTAS), ...(showsCounts && COUNTS) };

  const cells = Object.entries(widths).map(([column, width]) => cellOf(column).padStart(width));
  if (call.has('e')) cells.push(policy);
  call.sys.print([...cells, path].join(' '));
}

function countCells(call: FsInvocation, summary: ContentSummary): Record<string, string> {
  const { quota, spaceQuota, fileCount, directoryCount, spaceConsumed, length } = summary;
  const hasQuota = quota >= 0;
  const hasSpaceQuota = spaceQuota >= 0;

  return {
    QUOTA: hasQuota ? size(call, quota) : 'none',
    REM_QUOTA: hasQuota ? size(call, quota - fileCount - directoryCount) : 'inf',
    SPACE_QUOTA: hasSpaceQuota ? size(call, spaceQuota) : 'none',
    REM_SPACE_QUOTA: hasSpaceQuota ? size(call, spaceQuota - spaceConsumed) : 'inf',
    DIR_COUNT: size(call, directoryCount),
    FILE_COUNT: size(call, fileCount),
    CONTENT_SIZE: size(call, length),
  };
}

function size(call: FsInvocation, count: number | bigint): string {
  return call.has('h') ? binaryPrefix(count, '', 1) : String(count);
}
