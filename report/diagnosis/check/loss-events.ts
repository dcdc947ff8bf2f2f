/** Finds what the user's roles did between a write and the first read that lacked its value. */

import { groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { LostWriteDraft } from '../../../core/timeline/failure-draft.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import { withoutNumbers } from '../../../core/trace/calls/fold.ts';
import type { FailureContext } from '../context.ts';
import type { Explainer } from '../events/explainer.ts';
import { countRepeats } from '../events/repeats.ts';

const MAX_EVENTS = 10;
/** Of the events that mention the value, this many are kept at either end: how it arrived, and where it was last seen. */
const MENTIONS_AT_EACH_END = 2;
/** A server may decide a write's fate just before it arrives, as by taking a snapshot that it installs later. */
const LEAD_US = 500_000;
export const VALUE_FIELDS = ['value', 'values'];

interface LinkedEvent {
  readonly record: TraceRecord;
  readonly link: CauseLink;
}

/** A workload without a model names the operation with `countsAs`. Its last word is the value, as in `submit j19`. */
export function firstLostWrite({
  draft,
  evidence,
  explainer,
}: FailureContext): LostWriteDraft | undefined {
  if (draft.lostWrites) return draft.lostWrites[0];
  // A check of the event itself shows that event.
  if (draft.countedKinds?.length) return undefined;

  const { traceIndex } = explainer;
  const verified = evidence.find(({ kind }) => kind === WORKLOAD_KIND.verified);
  const end = verified && traceIndex.countedBy(verified);
  const begin = end && traceIndex.beginOf(end);
  if (!begin) return undefined;

  const value = String(begin.data.what).split(' ').at(-1);
  return {
    value,
    startUs: begin.time,
    endUs: end.time,
    server: undefined,
    missedUs: verified.time,
  };
}

/**
 * Oldest first. Events that differ only in numbers are folded into the first, however many there are, since the event
 * that loses a write may well be routine. If the rest do not fit, the acknowledging server goes before its peers, and
 * then the events nearest to the acknowledgement.
 */
export function eventsOfLoss(write: LostWriteDraft, explainer: Explainer): CauseLink[] {
  const events = eventsAround(write, explainer);
  const mentions = events.filter(({ record }) => hasValue(record, write));
  const ends = unique([
    ...mentions.slice(0, MENTIONS_AT_EACH_END),
    ...mentions.slice(-MENTIONS_AT_EACH_END),
  ]);

  const others = events.filter(({ record }) => !hasValue(record, write));
  const folded = groupBy(others, ({ link }) => `${link.host} ${withoutNumbers(link.sentence)}`).map(
    (alike) => fold(alike, write),
  );
  const isOfPeer = ({ link }: LinkedEvent) => link.host !== write.server;
  const rank = (event: LinkedEvent) =>
    2 * Number(explainer.traceIndex.importanceOf(event.record) === 'low') + Number(isOfPeer(event));
  const distanceUs = ({ record }: LinkedEvent) => Math.abs(record.time - write.endUs);
  const ranked = folded.sort((a, b) => rank(a) - rank(b) || distanceUs(a) - distanceUs(b));
  // One peer stands for all that do the same.
  const distinct = uniqueBy(
    ranked,
    (event) => `${isOfPeer(event)} ${withoutNumbers(event.link.sentence)}`,
  );

  return [...ends, ...distinct]
    .slice(0, MAX_EVENTS)
    .map(({ link }) => link)
    .sort((a, b) => a.timeMs - b.timeMs);
}

/** The plugins' own events, and the changes of state that no such event announces. */
function eventsAround(write: LostWriteDraft, explainer: Explainer): LinkedEvent[] {
  const { traceIndex } = explainer;
  const { trace, registry } = traceIndex.sources;
  const records = trace
    .filter(({ time }) => time >= write.startUs - LEAD_US && time <= write.missedUs)
    .filter((record) => explainer.isUsersRole(traceIndex.programOf(record)));

  const isOwn = (record: TraceRecord) =>
    registry.events.get(record.kind)?.plugin === traceIndex.pluginOf(record);
  const momentOf = ({ lane, time }: TraceRecord) => `${lane} ${time}`;
  const announced = new Set(records.filter(isOwn).map(momentOf));

  return records
    .filter(
      (record) =>
        isOwn(record) || (record.kind === EVENT_KIND.state && !announced.has(momentOf(record))),
    )
    .map((record) => ({ record, link: explainer.linkTo(record) }));
}

/** The first since the write, with the number of those from then on, or else the last before it. */
function fold(alike: readonly LinkedEvent[], { startUs }: LostWriteDraft): LinkedEvent {
  const since = alike.filter(({ record }) => record.time >= startUs);
  if (since.length === 0) return alike.at(-1)!;

  const { record, link } = since[0]!;
  return {
    record,
    link: {
      ...link,
      ...countRepeats(
        since.map((event) => event.link.sentence),
        false,
      ),
    },
  };
}

/** Values are small numbers, so `term: 7` need not be about the value 7. */
function hasValue({ data, time }: TraceRecord, { value, startUs }: LostWriteDraft): boolean {
  const items: unknown[] = VALUE_FIELDS.flatMap((name) => data[name] ?? []);
  return time >= startUs && items.some((item) => String(item) === String(value));
}
