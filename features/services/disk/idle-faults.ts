/** Notes the faults of an isolated disk that had nothing to act on. */

import { msg } from '../../../core/base/errors/message.ts';
import { noteTearAttempts } from '../../../core/runner/annotations/torn-writes.ts';
import { commandPrograms } from '../../../core/scenario/real-members.ts';
import type { TimelineRunner } from '../../../core/timeline/timeline-runner.ts';
import type { MemberDisks, MemberPowerCut } from './member-disks.ts';

export function noteIdleDiskFaults(disks: MemberDisks, runner: TimelineRunner): void {
  noteUnwrittenDisks(disks, runner);

  // On other hosts, a write to the simulated disk may have been torn.
  const { onlyReal } = hostsOfMembers(runner);
  const attempts = disks.powerCuts.flatMap(({ host, tearingFault, tears }) =>
    tearingFault !== undefined && onlyReal.includes(host)
      ? { fault: tearingFault, files: tears }
      : [],
  );
  // The usual advice is a trigger at a call, and those of a real process are not seen.
  const hint = msg`[hang-before-tear] First make an append wait for its fsync, by a \`disk\` fault with \`is: hung\`, and then cut the power. The size of the record must not divide 512.`;
  noteTearAttempts(attempts, runner, hint);
}

/** Returns the power cuts that a fault has caused. They happen when its command reaches the hosts. */
export function powerCutsOf(
  faultId: string,
  cuts: readonly MemberPowerCut[],
  { faultState, timeline }: TimelineRunner,
): MemberPowerCut[] {
  const { times } = faultState.injected.get(faultId)!;
  const hosts = faultState.powerVictimsOf.get(faultId) ?? [];
  const isAtStart = (atMs: number) =>
    Math.abs(Math.round(atMs * 1_000) - (times.beganAt ?? Infinity)) <= timeline.lane.lookahead;
  return cuts.filter(({ host, atMs }) => hosts.includes(host) && isAtStart(atMs));
}

/** A service that keeps its data elsewhere would survive any fault of the disk. */
function noteUnwrittenDisks({ powerCuts, mounts }: MemberDisks, runner: TimelineRunner): void {
  const { faultState, stepTracker, notes } = runner;
  const { anyReal } = hostsOfMembers(runner);

  for (const [id, { path, times }] of faultState.injected) {
    const step = stepTracker.stepAt(path);
    if (!step || times.beganAt === undefined) continue;

    const cuts = powerCutsOf(id, powerCuts, runner).filter(({ isSynced }) => !isSynced);
    const faultyHosts = faultState.diskVictimsOf.get(id) ?? [];
    const victims = [
      ...cuts,
      ...faultyHosts.map((host) => ({ host, hasWritten: mounts.writtenHosts.has(host) })),
    ];

    for (const { host, hasWritten } of victims.filter((victim) => anyReal.includes(victim.host))) {
      const outcome = msg`[wrote-no-data] has written nothing to its data directory since the timeline began, so the fault tests no data`;
      const fix = msg`[write-before-fault] Keep the service's files in ${'`${{ data }}`'} or in a volume of its image, and write in the timeline, before the fault. What a stage has written counts as written back.`;
      notes.addIfVacuous(!hasWritten, 'check/real-disk:in-step', { host, outcome, fix }, step, []);
    }
  }
}

function hostsOfMembers({ scenario: { cluster } }: TimelineRunner) {
  const programs = commandPrograms(cluster).map(({ name }) => name);
  const isReal = (role: string) => programs.includes(role);
  const hosts = cluster.hosts.filter(({ roles }) => roles.some(isReal));
  return {
    anyReal: hosts.map(({ name }) => name),
    onlyReal: hosts.filter(({ roles }) => roles.every(isReal)).map(({ name }) => name),
  };
}
