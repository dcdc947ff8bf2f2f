/** `ApplicationSummary`: the line that a ResourceManager logs for each application that has ended. */

import type { Application } from './application.ts';

export function applicationSummary({ attempts, current, report, submitTime }: Application): string {
  const { memorySeconds, vcoreSeconds } = report.usage;
  const fields = {
    appId: report.applicationId,
    name: report.name,
    user: report.user,
    queue: report.queue,
    state: report.state,
    trackingUrl: current?.trackingUrl ?? 'N/A',
    appMasterHost: current?.master?.nodeId.split(':')[0] ?? 'N/A',
    submitTime,
    startTime: report.startTime,
    launchTime: report.launchTime,
    finishTime: report.finishTime,
    finalStatus: report.finalStatus,
    memorySeconds,
    vcoreSeconds,
    preemptedMemorySeconds: 0,
    preemptedVcoreSeconds: 0,
    preemptedAMContainers: 0,
    preemptedNonAMContainers: 0,
    preemptedResources: '<memory:0, vCores:0>',
    applicationType: report.type,
    resourceSeconds: `${memorySeconds} MB-seconds, ${vcoreSeconds} vcore-seconds`,
    preemptedResourceSeconds: '0 MB-seconds, 0 vcore-seconds',
    applicationTags: (report.tags ?? []).toSorted().join(','),
    applicationNodeLabel: '',
    diagnostics: report.diagnostics,
    totalAllocatedContainers: attempts.reduce(
      (sum, { final }) => sum + (final?.containers ?? 0),
      0,
    ),
  };

  return Object.entries(fields)
    .map(([name, value]) => `${name}=${escaped(String(value))}`)
    .join(',');
}

function escaped(value: string): string {
  return value
    .replace(/[,=\\]/g, '\\$&')
    .replaceAll('\n', '\\n')
    .replaceAll('\r', '\\r');
}
