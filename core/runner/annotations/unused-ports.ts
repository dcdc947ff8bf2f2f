/** Observes the faults of links whose `ports` no process has used, so that the cluster has survived nothing. */

import { msg } from '../../base/errors/message.ts';
import { commandPrograms } from '../../scenario/real-members.ts';
import { readOpenedPorts } from '../../simulator/host/records/opened-ports.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';
import type { TimelineRun } from '../../timeline/timeline-run.ts';

export function observeUnusedPorts(
  annotations: readonly Annotation[],
  { scenario, observe, faultState, stepTracker }: TimelineRun,
): void {
  // A real process may listen on a port that the simulation does not know.
  if (commandPrograms(scenario.cluster).length > 0) return;

  const opened = readOpenedPorts(annotations);
  for (const [fault, rules] of faultState.linksOf) {
    const step = stepTracker.stepAt(faultState.injected.get(fault)?.path ?? '');
    const port = rules.flatMap(({ ports }) => ports).find((each) => !opened.includes(each));
    if (port === undefined || step?.verb !== 'fault' || step.orSkip) continue;

    const why = msg`[port-never-opened] no process has listened on that port`;
    observe(
      { kind: 'ignored-fault-option', option: `ports: ${port}`, why, isHarmless: false },
      step,
    );
  }
}
