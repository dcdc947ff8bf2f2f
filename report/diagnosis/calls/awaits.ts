/** Finds the line at which each stuck role of the user is waiting. */

import { compact, maxBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { RoleAwait } from '../../../core/result/call-log.ts';
import type { PendingAwait } from '../../../core/simulator/host/records/awaits.ts';
import type { HostInspector } from '../../../core/trace/calls/read-log.ts';
import type { SymptomSources } from '../symptoms.ts';
import type { Subject } from './subjects.ts';

const MAX_ROLES = 3;
const MAX_CALLERS = 2;

/** Returns the pending `await` of each stuck subject. @param subjects sorted, the most relevant to the check first */
export async function findAwaits(
  subjects: readonly Subject[],
  inspect: HostInspector,
  sources: SymptomSources,
): Promise<RoleAwait[]> {
  const found: RoleAwait[] = [];
  for (const { host, role, createdMs } of subjects.filter(({ isStuck }) => isStuck)) {
    const lane = sources.history.sources.cluster.hosts.find(({ name }) => name === host)?.index;
    if (lane === undefined) continue;

    const change = sources.history.changesOf({ lane, program: role }).at(-1);
    if (!change) continue;

    const pending = ((await inspect(lane, { kind: 'awaits', pid: change.pid })) ??
      []) as PendingAwait[];
    const located = pending.flatMap(({ sinceUs, stack }) => {
      const frames = compact(stack.split('\n').map((frame) => sources.placeOf(frame)));
      const [place, ...callers] = uniqueBy(frames, ({ file, line }) => `${file}:${line}`);
      return place ? { sinceUs, place, callers: callers.slice(0, MAX_CALLERS) } : [];
    });

    // Prefer the task that created the lost znode, if there is one. Next comes a wait that began after the role's last
    // state change, since older waits belong to its background tasks.
    const wait =
      located.find(({ sinceUs }) => sinceUs / 1_000 === createdMs) ??
      located.find(({ sinceUs }) => sinceUs >= change.time) ??
      maxBy(located, ({ sinceUs }) => sinceUs);
    if (!wait) continue;

    const { place, callers } = wait;
    const sinceMs = Math.min(wait.sinceUs, sources.end) / 1_000;
    found.push({
      host,
      role,
      pid: change.pid,
      sinceMs,
      place,
      ...(callers.length > 0 && { callers }),
    });
  }

  return uniqueBy(found, ({ role, place }) => `${role} ${place.file}:${place.line}`).slice(
    0,
    MAX_ROLES,
  );
}
