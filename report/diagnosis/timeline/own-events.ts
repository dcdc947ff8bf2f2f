/** What the user's own roles did between the faults and the failure. The author knows the fault, but not the reaction. */

import { groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { OwnEvent } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { mayBeTruncated } from '../../../core/simulator/host/records/log-warnings.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { messageSignature } from '../../../core/timeline/workloads/error-messages.ts';
import { type SymptomSources, unusualEntries } from '../causes/symptoms.ts';
import { lastWarning } from '../errors/error-text.ts';
import { isFault } from '../events/disturbances.ts';
import type { Explainer } from '../events/explainer.ts';
import { countRepeats } from '../events/repeats.ts';
import type { HostProgram } from '../events/trace-index.ts';

/** An event that a daemon emits more often belongs to its routine. */
const MAX_RARE_TIMES = 3;
const MAX_OF_A_KIND = 20;

/** The faults that fired, and the rare events and the warnings since the first. Empty without roles of the user. */
export async function ownEvents(
  explainer: Explainer,
  sources: SymptomSources,
  timelineStartUs: number,
): Promise<OwnEvent[]> {
  const daemons = daemonsOfUser(explainer);
  if (daemons.length === 0) return [];

  const sinceUs = sources.traceIndex.sources.trace.find(isFault)?.time ?? timelineStartUs;
  const warnings: CauseLink[] = [];
  for (const daemon of daemons) warnings.push(...(await warningsOf(daemon, sinceUs, sources)));

  return [
    ...latestAs('fault', firedFaults(explainer)),
    ...latestAs('event', rareEvents(explainer, sinceUs, sources)),
    ...latestAs('warning', warnings),
  ].sort(byTime);
}

function daemonsOfUser(explainer: Explainer): HostProgram[] {
  return explainer.traceIndex.sources.cluster.hosts.flatMap(({ index: lane, roles }) =>
    unique(roles)
      .filter((role) => explainer.isUsersRole(role))
      .map((program) => ({ lane, program })),
  );
}

/** The step of each fault, at the time when the fault first took effect. */
function firedFaults(explainer: Explainer): CauseLink[] {
  const { sources, origins } = explainer.traceIndex;
  const faultStarts = uniqueBy(sources.trace.filter(isFault), ({ data }) => data.id);

  return faultStarts.flatMap(({ data, time }) => {
    const step = origins.stepOfFault(data.id);
    return step ? { ...explainer.linkTo(step), timeMs: time / 1_000 } : [];
  });
}

function latestAs(kind: OwnEvent['kind'], links: readonly CauseLink[]): OwnEvent[] {
  return links
    .toSorted(byTime)
    .slice(-MAX_OF_A_KIND)
    .map((link) => ({ ...link, kind }));
}

function rareEvents(explainer: Explainer, sinceUs: number, sources: SymptomSources): CauseLink[] {
  const { traceIndex, end } = sources;
  const isNotableUserEvent = (record: TraceRecord) =>
    record.time >= sinceUs &&
    record.time <= end &&
    explainer.isUsersRole(traceIndex.programOf(record)) &&
    traceIndex.sources.registry.events.get(record.kind)?.plugin === traceIndex.pluginOf(record) &&
    traceIndex.importanceOf(record) !== 'low';
  return groupBy(
    traceIndex.sources.trace.filter(isNotableUserEvent),
    ({ lane, kind }) => `${lane} ${kind}`,
  )
    .filter(({ length }) => length <= MAX_RARE_TIMES)
    .flat()
    .map((record) => explainer.linkTo(record));
}

/** Returns the last occurrence of each distinct warning that the daemon has logged, with a count. */
async function warningsOf(daemon: HostProgram, sinceUs: number, sources: SymptomSources) {
  const log = await sources.readLog(daemon);
  const entries = unusualEntries(log, sources)
    .filter(([time]) => time >= sinceUs && time <= sources.end)
    .map((entry) => ({ ...lastWarning([entry])!, logged: entry[1] }))
    .filter(({ logged }) => !logged.startsWith('\tat '));

  return groupBy(entries, ({ message }) => messageSignature(message)).map(
    (occurrences): CauseLink => {
      const { time, message, logged } = occurrences.at(-1)!;
      return {
        timeMs: time / 1_000,
        host: hostOfLane(sources.traceIndex.sources.cluster.hosts, daemon.lane)!.name,
        process: daemon.program,
        sentence: message,
        key: undefined,
        place: placeOf(daemon.lane, logged, time, sources),
        ...countRepeats(
          occurrences.map((entry) => entry.message),
          mayBeTruncated(log),
        ),
      };
    },
  );
}

function placeOf(lane: number, loggedText: string, timeUs: number, sources: SymptomSources) {
  const sites = sources.usage.audits.get(lane)?.sites;
  const site = sites?.find((other) => other.what === loggedText && other.time === timeUs);
  return site && sources.placeOf(site.stack);
}

function byTime(a: CauseLink, b: CauseLink): number {
  return a.timeMs - b.timeMs;
}
