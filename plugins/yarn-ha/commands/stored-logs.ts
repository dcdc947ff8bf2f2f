/** Reads the aggregated logs of a finished application from HDFS, for `yarn logs`. */

import type { System } from '../../../core/plugin/index.ts';
import type { CommandLine } from '../../../core/stdlib/java/index.ts';
import { openRemoteLogs } from '../nodemanager/remote-logs.ts';
import { type ContainerLog, formatContainerLog } from '../records/container-log.ts';
import { timeText } from '../web/times.ts';
import type { ToolContext } from './cli/tool.ts';

/** Returns the application's aggregated logs, or undefined if HDFS has none. */
export async function readAggregatedLogs(
  { conf, sys }: ToolContext,
  owner: string,
  applicationId: string,
): Promise<readonly ContainerLog[] | undefined> {
  const { fs, folder } = openRemoteLogs(sys, conf, owner, applicationId);
  if (!(await fs.status(folder))) return undefined;

  const logs: ContainerLog[] = [];
  for (const { name } of await fs.list(folder)) {
    const bytes = await (await fs.open(`${folder}/${name}`)).read();
    logs.push(...JSON.parse(new TextDecoder().decode(bytes)));
  }
  return logs;
}

/** Prints the log files named in `wanted`, or all if it is empty. Returns false if no log matches. */
export function printAggregatedLogs(
  sys: System,
  all: readonly ContainerLog[],
  line: CommandLine,
  wanted: readonly string[],
): boolean {
  const chosen = line.value('containerId');
  const logs = all.filter(
    ({ containerId, name }) =>
      (chosen === '' || chosen === containerId) && (wanted.length === 0 || wanted.includes(name)),
  );
  if (logs.length === 0) return false;

  const titles = new Set(logs.map(({ containerId, nodeId }) => `${containerId} on ${nodeId}`));
  if (line.has('list_nodes')) {
    for (const node of new Set(logs.map(({ nodeId }) => nodeId))) sys.print(node);
    sys.print('');
  } else if (line.has('show_application_log_info')) {
    sys.print('Application State: Completed.');
    for (const title of titles) sys.print(`Container: ${title}`);
  } else if (line.has('show_container_log_info')) {
    for (const title of titles) {
      const own = logs.filter(({ containerId }) => title.startsWith(`${containerId} `));
      sys.print(tableOf(`Container: ${title}`, own));
    }
  } else {
    const most = line.has('size') ? Number(line.value('size')) : undefined;
    for (const log of logs) sys.stdout.write(formatContainerLog(log, false, most));
  }

  return true;
}

function tableOf(title: string, logs: readonly ContainerLog[]): string {
  const row = (...cells: readonly (string | number)[]) =>
    cells.map((cell) => String(cell).padStart(30)).join('\t');
  const bytes = (text: string) => new TextEncoder().encode(text).length;
  return [
    title,
    '='.repeat(title.length),
    row('LogFile', 'LogLength', 'LastModificationTime', 'LogAggregationType'),
    '='.repeat(122),
    ...logs.map(({ modifiedMs, name, text }) =>
      row(name, bytes(text), timeText(modifiedMs), 'AGGREGATED'),
    ),
  ].join('\n');
}
