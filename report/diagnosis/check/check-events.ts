/** Finds the event that a failed check has counted last. */

import { isRecord } from '../../../core/base/util/records.ts';
import { mayBeSecret, SECRET_MASK } from '../../../core/base/util/secret-names.ts';
import { textOf } from '../../../core/plugin/matchers/match.ts';
import type { OtherFailure } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { isSensitiveName } from '../../../core/simulator/host/records/call-values.ts';
import type { TraceValue } from '../../../core/simulator/host/system.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { hexId } from '../../../core/stdlib/java/index.ts';
import type { FailureContext } from '../context.ts';
import type { Explainer } from '../events/explainer.ts';

/** A longer value is left out rather than cut, since the mask would not recognize a part of a secret. */
const MAX_VALUE_LENGTH = 120;

export function findCheckEvents({ draft, evidence, explainer }: FailureContext): CauseLink[] {
  return lastOfEachKind(draft.countedKinds ?? [], evidence, explainer);
}

export function otherFailuresWithEvents({
  timelineRun,
  explainer,
}: FailureContext): OtherFailure[] {
  return timelineRun.otherFailures.map(({ failure, evidence, countedKinds }) => {
    const records = evidence.flatMap((ref) => explainer.traceIndex.origins.find(ref) ?? []);
    const checkEvents = lastOfEachKind(countedKinds, records, explainer);
    return checkEvents.length > 0 ? { ...failure, checkEvents } : failure;
  });
}

function lastOfEachKind(
  kinds: readonly string[],
  evidence: readonly TraceRecord[],
  explainer: Explainer,
): CauseLink[] {
  return kinds
    .flatMap((kind) => evidence.findLast((record) => record.kind === kind) ?? [])
    .filter(({ data }) => Object.keys(data).length > 0)
    .map((record) => linkWithFields(record, explainer));
}

/** Shows the fields under the names by which a check can filter. */
function linkWithFields(record: TraceRecord, explainer: Explainer): CauseLink {
  const { timeMs, host, process, key } = explainer.linkTo(record);
  return { timeMs, host, process, key, sentence: `${record.kind} ${formatFields(record.data)}` };
}

function formatFields(data: object): string {
  const fields = Object.entries(data).map(
    ([name, value]) => `${name}: ${formatField(name, value)}`,
  );
  return `{ ${fields.join(', ')} }`;
}

/** A program can make up a secret, which the mask of the user's input does not know. */
function formatField(name: string, value: TraceValue): string {
  if (isSensitiveName(name)) return SECRET_MASK;

  const text = formatValue(value);
  if (text.length > MAX_VALUE_LENGTH || text.includes('\n')) return '…';
  return mayBeSecret(name, text) ? SECRET_MASK : text;
}

function formatValue(value: TraceValue): string {
  if (typeof value === 'bigint') return hexId(value);
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (isRecord(value) && !(value instanceof Uint8Array)) return formatFields(value);
  return textOf(value) || "''";
}
