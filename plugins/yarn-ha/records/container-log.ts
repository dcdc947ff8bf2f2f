/** Logs of containers, as `LogToolUtils` prints them. */

import { timeText } from '../web/times.ts';

export interface ContainerLog {
  readonly containerId: string;
  /** `m1:36853`, or `m1_36853` in HDFS. */
  readonly nodeId: string;
  /** The name of the file. */
  readonly name: string;
  readonly modifiedMs: number;
  readonly text: string;
}

/** @param maxBytes how many bytes to show from the start of the file; all by default */
export function formatContainerLog(
  { containerId, modifiedMs, name, nodeId, text }: ContainerLog,
  isRunning: boolean,
  maxBytes = Number.POSITIVE_INFINITY,
): string {
  const title = `Container: ${containerId} on ${nodeId}`;
  const end = `End of LogType:${name}`;
  const bytes = new TextEncoder().encode(text);
  const shown = bytes.length > maxBytes ? new TextDecoder().decode(bytes.slice(0, maxBytes)) : text;
  const mayGrow = `.This log file belongs to a running container (${containerId}) and so may not be complete.`;
  const lines = [
    title,
    `LogAggregationType: ${isRunning ? 'LOCAL' : 'AGGREGATED'}`,
    '='.repeat(title.length),
    `LogType:${name}`,
    `LogLastModifiedTime:${timeText(modifiedMs)}`,
    `LogLength:${bytes.length}`,
    'LogContents:',
    isRunning ? `${shown}${end}${mayGrow}` : `${shown}\n${end}`,
    '*'.repeat(end.length + 50),
    '',
    '',
  ];
  return lines.join('\n');
}
