/** Finds the line at which each stuck role of the user is waiting. */

import { compact, maxBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { RoleAwait } from '../../../core/result/call-log.ts';
import type { PendingAwait } from '../../../core/simulator/host/records/awaits.ts';
import type { SourceLine } from '../../../core/simulator/host/system.ts';
import type { HostInspector } from '../../../core/trace/calls/read-log.ts';
import type { SymptomSources } from '../causes/symptoms.ts';
import type { Subject } from './subjects.ts';

interface LocatedAwait {
  readonly sinceUs: number;
  readonly place: SourceLine;
  readonly callers: readonly SourceLine[];
}

const MAX_ROLES = 3;
const MAX_CALLERS = 2;

/** Returns the pending `await` of each stuck subject. @param subjects sorted, the most relevant to the check first */
export async function findAwaits(
  subjects: readonly Subject[],
  inspect: HostInspector,
  sources: SymptomSources,
): Promise<RoleAwait[]> {
  const awaits: RoleAwait[] = [];
  for (const subject of subjects) {
    const wait = subject.isStuck && (await awaitOf(subject, inspect, sources));
    if (wait) awaits.push(wait);
  }

  const distinct = uniqueBy(awaits, ({ role, place }) => `${role} ${place.file}:${place.line}`);
  return distinct.slice(0, MAX_ROLES);
}

async function awaitOf(
  { host, role, createdMs }: Subject,
  inspect: HostInspector,
  sources: SymptomSources,
): Promise<RoleAwait | undefined> {
  const lane = sources.traceIndex.sources.cluster.hosts.find(({ name }) => name === host)?.index;
  if (lane === undefined) return undefined;

  const change = sources.traceIndex.changesOf({ lane, program: role }).at(-1);
  if (!change) return undefined;

  const { pid } = change;
  const pending = ((await inspect(lane, { kind: 'awaits', pid })) ?? []) as PendingAwait[];
  const located = pending.flatMap((candidate) => locateInUserCode(candidate, sources) ?? []);
  const wait = mostRelevant(located, createdMs, change.time);
  if (!wait) return undefined;

  const { place, callers } = wait;
  const sinceMs = Math.min(wait.sinceUs, sources.end) / 1_000;
  return { host, role, pid, sinceMs, place, ...(callers.length > 0 && { callers }) };
}

function locateInUserCode(
  { sinceUs, stack }: PendingAwait,
  sources: SymptomSources,
): LocatedAwait | undefined {
  const frames = compact(stack.split('\n').map((frame) => sources.placeOf(frame)));
  const [place, ...callers] = uniqueBy(frames, ({ file, line }) => `${file}:${line}`);
  return place && { sinceUs, place, callers: callers.slice(0, MAX_CALLERS) };
}

/**
 * Prefers the task that created the lost znode, if there is one. Next comes a wait that began after the role's last
 * state change, since older waits belong to its background tasks.
 */
function mostRelevant(
  awaits: readonly LocatedAwait[],
  znodeCreatedMs: number | undefined,
  lastChangeUs: number,
): LocatedAwait | undefined {
  return (
    awaits.find(({ sinceUs }) => sinceUs / 1_000 === znodeCreatedMs) ??
    awaits.find(({ sinceUs }) => sinceUs >= lastChangeUs) ??
    maxBy(awaits, ({ sinceUs }) => sinceUs)
  );
}
