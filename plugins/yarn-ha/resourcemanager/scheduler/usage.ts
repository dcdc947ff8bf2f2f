/** The cumulative and current resource usage of an application. */

import type { ResourceUsage } from '../../records/application.ts';
import { sumResources } from '../../records/resource.ts';
import type { SchedulerAttempt } from './scheduler-attempt.ts';

export function resourceUsage(attempts: readonly SchedulerAttempt[], now: number): ResourceUsage {
  const live = attempts.flatMap(({ containers }) => [...containers.values()]);
  let memorySeconds = 0;
  let vcoreSeconds = 0;
  for (const { container, startTime } of live) {
    const seconds = (now - startTime) / 1_000;
    memorySeconds += seconds * container.resource.memoryMb;
    vcoreSeconds += seconds * container.resource.vcores;
  }

  for (const attempt of attempts) {
    memorySeconds += attempt.memorySeconds;
    vcoreSeconds += attempt.vcoreSeconds;
  }

  return {
    memorySeconds: Math.floor(memorySeconds),
    vcoreSeconds: Math.floor(vcoreSeconds),
    used: sumResources(live.map(({ container }) => container.resource)),
    containers: live.length,
  };
}
