/** Builds the `waited` section of a failure report: what a slow command or an outage spent its time on. */

import { msg } from '../../../core/base/errors/message.ts';
import { compact, maxBy } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { OutageResult, TimeSpent } from '../../../core/result/outage.ts';
import { formatTimestamp } from '../../text/units.ts';
import { longOutages, outageRemainder } from '../outage.ts';
import type { ReportFact } from './fact.ts';
import { duration, limitNote } from './wording.ts';

export function waitFacts(failure: Failure): ReportFact[] {
  const { waits = [], violations = [] } = failure;
  const outages = longOutages(failure);
  const isChecked = ({ workload }: OutageResult) =>
    violations.some((one) => one.kind === 'measure' && one.measure.startsWith(`${workload}.`));
  // The one outage that the short report may show: that of a workload whose metric failed, or else the longest. If the
  // failure has its own `waits`, those are shown instead.
  const failed = waits.length > 0 ? undefined : (outages.find(isChecked) ?? outages[0]);
  const asDetail = (fact: ReportFact): ReportFact => ({ ...fact, priority: 'detail' });

  return [
    ...timeoutFacts(waits),
    ...(failed ? outageFacts(failed) : []),
    ...outages
      .filter((outage) => outage !== failed)
      .flatMap(outageFacts)
      .map(asDetail),
  ];
}

function outageFacts(outage: OutageResult): ReportFact[] {
  const { workload, subject, fromMs, toMs, isOpen, spent } = outage;
  const length = duration(toMs - fromMs);
  const text = isOpen
    ? msg`[report-still-unserved] ${workload}: ${subject} is still unserved after ${length}`
    : msg`[report-unserved] ${workload}: ${subject} went unserved for ${length}, from ${formatTimestamp(fromMs)} s`;
  const rest = outageRemainder(outage);

  return compact<ReportFact>([
    { kind: 'outage', priority: 'high', text },
    ...timeoutFacts(spent),
    rest && {
      kind: 'outage',
      priority: 'detail',
      text: msg`[report-remainder] ${duration(rest.ms)} in retry delays and processing time`,
    },
  ]);
}

function timeoutFacts(waits: readonly TimeSpent[]): ReportFact[] {
  const longest = maxBy(waits, ({ ms }) => ms);
  return waits.map((wait) => ({
    kind: 'timeout',
    priority: wait === longest ? 'essential' : 'medium',
    text: wait.isMixed
      ? msg`[report-waited-mixed] ${duration(wait.ms)} in waits such as ${wait.what}`
      : msg`[report-waited] ${duration(wait.ms)} in ${wait.what}`,
    note: limitNote(wait.key, wait.limitMs),
  }));
}
