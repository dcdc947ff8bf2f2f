/** Finds what the user's roles did between a write and the first read that lacked its value. */

import { groupBy, unique } from '../../core/base/util/lists.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { LostWriteDraft } from '../../core/timeline/outcome.ts';
import { withoutNumbers } from '../../core/trace/calls/fold.ts';
import type { Explainer } from './explainer.ts';
import { countRepeats } from './repeats.ts';

const MAX_EVENTS = 10;
/** Of the events that mention the value, this many are kept at either end: how it arrived, and where it was last seen. */
const MENTIONS_AT_EACH_END = 2;
/** A server may decide a write's fate just before it arrives, as by taking a snapshot that it installs later. */
const LEAD_US = 500_000;
const VALUE_FIELDS = ['value', 'values'];

/**
 * Oldest first. Events that differ only in numbers are folded into the first, however many there are, since the event
 * that loses a write may well be routine. If the rest do not fit, the acknowledging server goes before its peers, and
 * then the events nearest to the acknowledgement.
 */
export function eventsOfLoss(write: LostWriteDraft, explainer: Explainer): CauseLink[] {
  const { traceIndex } = explainer;
  const { trace, registry } = traceIndex.sources;
  const isOwn = (record: TraceRecord) =>
    record.kind === EVENT_KIND.state ||
    registry.events.get(record.kind)?.plugin === traceIndex.pluginOf(record);
  const events = trace
    .filter(({ time }) => time >= write.startUs - LEAD_US && time <= write.missedUs)
    .filter((record) => explainer.isUsersRole(traceIndex.programOf(record)) && isOwn(record))
    .map((record) => ({ record, link: explainer.linkTo(record) }));

  const mentions = events.filter(({ record }) => hasValue(record, write));
  const others = events.filter((event) => !hasValue(event.record, write));
  const folded = groupBy(
    others,
    ({ link }) => `${link.host === write.server} ${withoutNumbers(link.sentence)}`,
  ).map((alike) => ({
    ...(alike.find(({ record }) => record.time >= write.startUs) ?? alike.at(-1)!),
    repeats: countRepeats(
      alike.map(({ link }) => link.sentence),
      false,
    ),
  }));

  const rank = ({ record, link }: (typeof events)[number]) =>
    2 * Number(traceIndex.importanceOf(record) === 'low') + Number(link.host !== write.server);
  const distance = ({ record }: (typeof events)[number]) => Math.abs(record.time - write.endUs);
  const ranked = folded.toSorted((a, b) => rank(a) - rank(b) || distance(a) - distance(b));
  const ends = unique([
    ...mentions.slice(0, MENTIONS_AT_EACH_END),
    ...mentions.slice(-MENTIONS_AT_EACH_END),
  ]);

  return [
    ...ends.map(({ link }) => link),
    ...ranked.map(({ link, repeats }) => ({ ...link, ...repeats })),
  ]
    .slice(0, MAX_EVENTS)
    .sort((a, b) => a.timeMs - b.timeMs);
}

/** Values are small numbers, so `term: 7` need not be about the value 7. */
function hasValue({ data, time }: TraceRecord, { value, startUs }: LostWriteDraft): boolean {
  const items: unknown[] = VALUE_FIELDS.flatMap((name) => data[name] ?? []);
  return time >= startUs && items.some((item) => item === value || item === String(value));
}
