/** Lists the changes of leader since the timeline began, for each group of a role that declares a leading state. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { LeaderChange, StepRecord } from '../../../core/result/failure-facts.ts';
import { isSetupPath } from '../../../core/scenario/step-path.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { Members } from '../../../core/timeline/view/members.ts';
import type { FailureContext } from '../context.ts';
import { STEP_KIND } from '../events/origins.ts';

/** A leader that is elected again is no change. Oldest first. */
export function leaderChanges(
  { explainer, timelineRun, hostRecords }: FailureContext,
  steps: readonly StepRecord[],
): LeaderChange[] {
  const { traceIndex } = explainer;
  const firstStep = traceIndex.sources.trace.find(
    (record) => record.kind === STEP_KIND && !isSetupPath(record.data.path),
  );
  if (!firstStep) return [];

  const leadingLanes = new Map<string, number>();
  const changes: LeaderChange[] = [];
  const latestOf = new Map<string, LeaderChange & { next?: LeaderChange['next'] }>();
  for (const event of traceIndex.changes) {
    if (event.time > hostRecords.end || event.kind !== EVENT_KIND.state) continue;

    const process = `${event.lane} ${event.pid}`;
    const state = String(event.data.state);
    if (!traceIndex.takesLead(event)) {
      const latest = latestOf.get(process);
      if (latest) latest.next ??= { state, timeMs: event.time / 1_000 };
      continue;
    }

    const role = traceIndex.programOf(event);
    const link = explainer.linkTo(event);
    const group = findGroup(role, link.host, timelineRun.viewSources.members);
    const election = `${role} ${group.groupIndex}`;

    if (event.time > firstStep.time && leadingLanes.get(election) !== event.lane) {
      const change = { ...link, ...group, state, count: 1 };
      changes.push(change);
      latestOf.set(process, change);
    } else {
      // It leads again, with no other leader in between.
      delete latestOf.get(process)?.next;
    }
    leadingLanes.set(election, event.lane);
  }

  return lastBetweenSteps(changes, steps);
}

function findGroup(role: string, host: string, members: Members): Pick<LeaderChange, 'groupIndex'> {
  try {
    const groups = members.groupsOf(role);
    const groupIndex = groups.findIndex(({ hosts }) => hosts.includes(host));
    return groups.length > 1 && groupIndex >= 0 ? { groupIndex } : {};
  } catch {
    // The plugin's `group` has thrown, which must not hide the run's failure.
    return {};
  }
}

/** A lock can change hands thousands of times. So between two steps, a group's last change stands for all of them. */
export function lastBetweenSteps(
  changes: readonly LeaderChange[],
  steps: readonly { readonly timeMs: number }[],
): LeaderChange[] {
  const periods = groupBy(
    changes,
    ({ process, groupIndex, timeMs }) =>
      `${process} ${groupIndex} ${steps.filter((step) => step.timeMs <= timeMs).length}`,
  );

  return periods
    .map((period) => ({
      ...period.at(-1)!,
      count: period.reduce((sum, { count }) => sum + count, 0),
    }))
    .sort((a, b) => a.timeMs - b.timeMs);
}
