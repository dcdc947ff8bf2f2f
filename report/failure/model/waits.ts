/** Builds the `waited` section of a failure report: what a slow command or an outage spent its time on. */

import { msg } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { OutageResult, TimeSpent } from '../../../core/result/outage.ts';
import { formatTimestamp } from '../../text/units.ts';
import { longOutages, outageRemainder } from '../outage.ts';
import { asDetail, type ReportFact } from './fact.ts';
import { duration, limitNote } from './wording.ts';

const MAX_SHOWN_WAITS = 3;

export function waitFacts(failure: Failure): ReportFact[] {
  const { waits: commandWaits = [] } = failure;
  const outages = longOutages(failure);

  // The short report shows the waits of a failed command, or else one outage.
  const mainOutage = commandWaits.length > 0 ? undefined : failedOutage(outages, failure);
  const otherOutages = outages.filter((outage) => outage !== mainOutage);

  return [
    ...timeoutFacts(commandWaits),
    ...(mainOutage ? outageFacts(mainOutage) : []),
    ...otherOutages.flatMap(outageFacts).map(asDetail),
  ];
}

/** The outage of a workload whose metric failed, or else the longest. */
function failedOutage(
  outages: readonly OutageResult[],
  { violations = [] }: Failure,
): OutageResult | undefined {
  const metrics = violations.filter((violation) => violation.kind === 'measure');
  const hasFailedMetric = ({ workload }: OutageResult) =>
    metrics.some(({ measure }) => measure.startsWith(`${workload}.`));
  return outages.find(hasFailedMetric) ?? outages[0];
}

function outageFacts(outage: OutageResult): ReportFact[] {
  const { workload, subject, fromMs, toMs, isOpen, spent } = outage;
  const length = duration(toMs - fromMs);
  const text = isOpen
    ? msg`[report-still-unserved] ${workload}: ${subject} is still unserved after ${length}`
    : msg`[report-unserved] ${workload}: ${subject} went unserved for ${length}, from ${formatTimestamp(fromMs)} s`;
  const remainder = outageRemainder(outage);

  return compact<ReportFact>([
    { kind: 'outage', text },
    ...timeoutFacts(spent),
    remainder && {
      kind: 'outage',
      isDetail: true,
      text: msg`[report-remainder] ${duration(remainder.ms)} in retry delays and processing time`,
    },
  ]);
}

function timeoutFacts(waits: readonly TimeSpent[]): ReportFact[] {
  const longest = waits.toSorted((a, b) => b.ms - a.ms).slice(0, MAX_SHOWN_WAITS);
  return waits.map((wait) => ({
    kind: 'timeout',
    isDetail: !longest.includes(wait),
    text: wait.isMixed
      ? msg`[report-waited-mixed] ${duration(wait.ms)} in waits such as ${wait.what}`
      : msg`[report-waited] ${duration(wait.ms)} in ${wait.what}`,
    note: limitNote(wait.key, wait.limitMs),
  }));
}
