/** Finds the events that mention a lost value, for the released field `checkEvents`. The screen shows loss-events.ts. */

import type { CauseLink } from '../../core/result/failure-facts.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import type { LostWriteDraft } from '../../core/timeline/failure-draft.ts';
import type { Explainer } from './explainer.ts';
import { VALUE_FIELDS } from './loss-events.ts';

/** This many are kept at either end: how the value arrived, and where it was last seen. */
const EVENTS_AT_EACH_END = 3;

/** The events of the first lost write that the user's roles have mentioned. */
export function mentionsOfLoss(
  writes: readonly LostWriteDraft[],
  explainer: Explainer,
): CauseLink[] {
  const { traceIndex } = explainer;
  const { trace, registry } = traceIndex.sources;
  const userEvents = trace.filter(
    (record) =>
      explainer.isUsersRole(traceIndex.programOf(record)) &&
      registry.events.get(record.kind)?.plugin === traceIndex.pluginOf(record),
  );

  const events =
    writes.map((write) => mentionsOf(write, userEvents)).find(({ length }) => length > 0) ?? [];
  return events
    .filter((_, at) => at < EVENTS_AT_EACH_END || at >= events.length - EVENTS_AT_EACH_END)
    .map((record) => explainer.linkTo(record));
}

/**
 * Values are small numbers, so `term: 7` need not be about the value 7. A field counts only if it is called `value` or
 * `values`, or if a field of its name first had the value while the client was writing it.
 */
function mentionsOf(
  { value, startUs, endUs }: LostWriteDraft,
  events: readonly TraceRecord[],
): TraceRecord[] {
  const isValue = (item: unknown) => item === value || item === String(value);
  const fieldsWithValue = ({ data }: TraceRecord) =>
    Object.entries(data).flatMap(([name, field]) => ([field].flat().some(isValue) ? name : []));

  const sinceWrite = events.filter(({ time }) => time >= startUs);
  const duringWrite = sinceWrite.filter(({ time }) => time <= endUs);
  const earlierFields = new Set(
    events.filter(({ time }) => time < startUs).flatMap(fieldsWithValue),
  );
  const newFields = duringWrite.flatMap(fieldsWithValue).filter((name) => !earlierFields.has(name));
  const valueFields = new Set([...VALUE_FIELDS, ...newFields]);

  return sinceWrite.filter((record) =>
    fieldsWithValue(record).some((name) => valueFields.has(name)),
  );
}
