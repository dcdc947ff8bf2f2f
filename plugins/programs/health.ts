/**
 * Turns the health of a container into the readiness of its member, which `cluster: whole` and `ready: true` read.
 *
 * Docker calls a container healthy until several checks in a row have failed, which by default takes 90 s. An API that
 * never reconnects to its database would count as recovered all that time. So after a fault, a healthy member is
 * checked again at once and then often, and is ready only while its last check has passed.
 */

import { type HealthReport, RECHECK_COMMAND } from '../../core/plugin/guest.ts';
import type { System } from '../../core/plugin/index.ts';
import { traceOf } from './trace.ts';

export function healthReader(
  sys: System,
  role: string,
  recheck: (number: number) => void,
): (report: HealthReport) => void {
  let last: HealthReport | undefined;
  let lastRecheck = 0;
  let awaitedRecheck = 0;

  sys.publish({ defect: 'starting' });
  sys.onCommand(RECHECK_COMMAND, (request) => {
    if (!last?.hasCheck) return;
    recheck(++lastRecheck);
    if (request !== 'recheck') return;

    awaitedRecheck = lastRecheck;
    sys.publish({ isBeingChecked: true });
  });

  return (report) => {
    const { status, why, answeredRecheck } = report;
    const isNew = status !== last?.status || (status === 'unchecked' && why !== last.why);
    if (isNew) traceOf(sys).observe('health', { role, status, why });
    last = report;
    sys.publish({ defect: defectOf(report), isBeingChecked: answeredRecheck < awaitedRecheck });
  };
}

function defectOf({ status, why, answeredRecheck }: HealthReport): string | null {
  if (status === 'starting' || status === 'unhealthy') return why ? `${status}: ${why}` : status;
  return answeredRecheck > 0 && why ? `unhealthy since the last fault: ${why}` : null;
}
