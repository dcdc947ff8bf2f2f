/** Formats an outage: who waited how long, and where the time went. */

import type { Failure } from '../../core/result/failure.ts';
import type { OutageResult, TimeSpent } from '../../core/result/outage.ts';
import { formatTimestamp, humanDuration } from '../text/units.ts';
import { padStart } from '../text/width.ts';

/** Unexplained time below this is not reported. */
const MIN_REMAINDER_MS = 1_000;
const TIME_WIDTH = 13;

/**
 * Returns the outages that are at least a tenth as long as the longest, which is listed first. Returns none if the
 * failure is a non-linearizable history.
 */
export function longOutages({ history, outages = [] }: Failure): readonly OutageResult[] {
  if (history) return [];
  const length = ({ fromMs, toMs }: OutageResult) => toMs - fromMs;
  return outages.filter((outage) => length(outage) * 10 >= length(outages[0]!));
}

export function formatOutage(outage: OutageResult): string[] {
  const parts = outageParts(outage).map(([time, what]) => `${padStart(time, TIME_WIDTH)}  ${what}`);
  return [`${outage.workload}: ${describeWait(outage)}`, ...parts];
}

function describeWait({ subject, fromMs, toMs, isOpen }: OutageResult): string {
  const length = humanDuration(toMs - fromMs);
  if (isOpen) return `${subject} is still unserved after ${length}`;
  return `${subject} went unserved for ${length}, from ${formatTimestamp(fromMs)} s`;
}

/** Returns the parts of an outage, each as its duration and what the client waited for. */
function outageParts(outage: OutageResult): (readonly [string, string])[] {
  const parts = outage.spent.map(
    (wait) => [humanDuration(wait.ms), wait.what + limitRemark(wait)] as const,
  );
  const remainder = outageRemainder(outage);
  return remainder ? [...parts, [humanDuration(remainder.ms), remainder.what]] : parts;
}

/** The end of a sentence about a wait: its timeout, and the property that sets it. */
function limitRemark({ key, limitMs }: Pick<TimeSpent, 'key' | 'limitMs'>): string {
  if (key === undefined) return '';
  // The timeout may differ from the value of its key: HDFS adds 5 s per DataNode.
  return limitMs === 0
    ? `; \`${key}\` sets no limit`
    : `; timeout ${humanDuration(limitMs)}, based on \`${key}\``;
}

/** Returns the part of an outage that no time-out explains, unless it is negligible. */
export function outageRemainder({ fromMs, toMs, spent }: OutageResult) {
  const ms = spent.reduce((rest, part) => rest - part.ms, toMs - fromMs);
  if (spent.length === 0 || ms < MIN_REMAINDER_MS) return undefined;
  return { ms, what: 'retry delays and processing time' };
}
