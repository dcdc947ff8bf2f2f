/** Ends the setup where `docker compose up` would: when a service that others wait for turns out unhealthy. */

import { msg } from '../../../core/base/errors/message.ts';
import { serviceOn } from '../../../core/plugin/declarations/containers.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { programNamed } from '../../../core/scenario/real-members.ts';
import type { RunObserver } from '../../../core/timeline/observer.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';

export function failOnUnhealthyDependency(timelineRun: TimelineRun): RunObserver {
  const { timeline, view, scenario } = timelineRun;
  const healthyHosts = new Set<string>();
  let isInSetup = true;

  timeline.on('node/health', (record) => {
    const { role, status, why } = record.data;
    const host = view.hostOf(record.lane);
    if (status === 'healthy') healthyHosts.add(host);
    if (!isInSetup || status !== 'unhealthy' || healthyHosts.has(host)) return;

    const { image, at } = programNamed(scenario.cluster, String(role)).command!;
    const { awaitedBy = [] } = serviceOn(image!, host) ?? {};
    if (awaitedBy.length === 0) return;

    timelineRun.fail({
      kind: 'expectation',
      message: msg`[dependency-unhealthy] ${String(role)} on ${host} is unhealthy, so Compose would not start ${formatList(awaitedBy)}: ${String(why)}`,
      hint: msg`[raise-start-period] If it is only slow to start, raise \`start_period\` or \`retries\`.`,
      at,
      about: record,
    });
  });

  return {
    afterSetup() {
      isInSetup = false;
    },
  };
}
