/** Observes whether the faults of an isolated disk had anything to act on. */

import { observeTears } from '../../../core/runner/annotations/torn-writes.ts';
import { commandPrograms, imagePrograms } from '../../../core/scenario/real-members.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import type { MemberDisks, MemberPowerCut } from '../members/member-disks.ts';

export function observeIdleDiskFaults(disks: MemberDisks, timelineRun: TimelineRun): void {
  observeUnwrittenDisks(disks, timelineRun);

  // On other hosts, a write to the simulated disk may have been torn.
  const { onlyReal } = hostsOfMembers(timelineRun);
  const attempts = disks.powerCuts.flatMap(({ host, tearingFault, tears }) =>
    tearingFault !== undefined && onlyReal.includes(host)
      ? { fault: tearingFault, files: tears }
      : [],
  );
  observeTears(attempts, timelineRun, { isOfRealProcess: true });
}

/** Returns the power cuts that a fault has caused. They happen when its command reaches the hosts. */
export function powerCutsOf(
  faultId: string,
  cuts: readonly MemberPowerCut[],
  { faultState, timeline }: TimelineRun,
): MemberPowerCut[] {
  const { times } = faultState.injected.get(faultId)!;
  const hosts = faultState.powerVictimsOf.get(faultId) ?? [];
  const isAtStart = (atMs: number) =>
    Math.abs(Math.round(atMs * 1_000) - (times.beganAt ?? Infinity)) <= timeline.lane.lookahead;
  return cuts.filter(({ host, atMs }) => hosts.includes(host) && isAtStart(atMs));
}

function observeUnwrittenDisks({ powerCuts, mounts }: MemberDisks, timelineRun: TimelineRun): void {
  const { faultState, stepTracker, observe } = timelineRun;
  const { anyReal, onlyContainers } = hostsOfMembers(timelineRun);

  for (const [id, { path, times }] of faultState.injected) {
    const step = stepTracker.stepAt(path);
    if (!step || times.beganAt === undefined) continue;

    const cuts = powerCutsOf(id, powerCuts, timelineRun).filter(({ isSynced }) => !isSynced);
    const faultyHosts = faultState.diskVictimsOf.get(id) ?? [];
    const victims = [
      ...cuts,
      ...faultyHosts.map((host) => ({ host, hasWritten: mounts.writtenHosts.has(host) })),
    ];

    // All that a container writes elsewhere is found too, so an idle disk hides nothing there.
    const mayBeIdle = step.verb === 'fault' && step.orSkip ? onlyContainers : [];
    for (const { host, hasWritten } of victims) {
      if (anyReal.includes(host) && !mayBeIdle.includes(host))
        observe({ kind: 'isolated-disk-hit', host, hasWritten }, step);
    }
  }
}

function hostsOfMembers({ scenario: { cluster } }: TimelineRun) {
  const programs = commandPrograms(cluster).map(({ name }) => name);
  const isReal = (role: string) => programs.includes(role);
  const hosts = cluster.hosts.filter(({ roles }) => roles.some(isReal));
  const images = imagePrograms(cluster).map(({ name }) => name);
  const isContainer = (role: string) => images.includes(role);
  return {
    onlyContainers: hosts.filter(({ roles }) => roles.every(isContainer)).map(({ name }) => name),
    anyReal: hosts.map(({ name }) => name),
    onlyReal: hosts.filter(({ roles }) => roles.every(isReal)).map(({ name }) => name),
  };
}
