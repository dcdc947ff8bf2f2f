/**
 * Turns a history in Jepsen's JSON form into operations for the checkers.
 *
 * An operation has an `invoke` event, and is completed by `ok`, `fail` (it had no effect) or `info` (its effect is
 * unknown, as after a timeout). `isOurs` means that Quorate wrote the file, which it recognises by the fields that it
 * adds to every event.
 */

import type { BuiltInModel } from '../../workload/operations.ts';
import { isCollectionName } from '../collections/types.ts';
import type { HistoryOperation, Model } from '../model.ts';
import { isEqual } from '../value-key.ts';
import { type Call, decode, type Form, formOf, isTuple } from './calls.ts';
import { eventError, type JepsenEvent, readEvents } from './events.ts';
import { withFinalReads } from './final-reads.ts';

const NANOSECONDS_PER_MS = 1e6;

type Events = ReadonlyMap<number, JepsenEvent>;

interface HistoryFile {
  readonly events: Events;
  readonly form: Form;
  readonly isOurs: boolean;
  /** If not, an event's position stands for its time. */
  readonly hasTimes: boolean;
}

/**
 * Reads a [history file](docs/reference/histories.md#history-files) for `checkSet`, `checkAppend` or `checkLinearizable`.
 * Failed operations are omitted. @throws TypeError with the position, from 0, of an event that cannot be judged
 */
export function parseJepsenHistory<Input = unknown, Output = unknown>(
  text: string,
  model: BuiltInModel | Model<unknown, Input, Output>,
): HistoryOperation<Input, Output>[] {
  const form = formOf(model);
  const events = readEvents(text);
  const eventList = [...events.values()];
  const isOurs = eventList.every((event) => typeof event.client === 'string' && 'final?' in event);
  const file = { events, form, isOurs, hasTimes: timesAgreeWithOrder(eventList, isOurs) };

  const operations = [...pairsOf(events)].flatMap(
    ([start, end]) => operationOf(file, start, end) ?? [],
  );

  const needsFinalMarks = isCollectionName(form) && !eventList.some((event) => 'final?' in event);
  const history = needsFinalMarks ? withFinalReads(operations) : operations;
  return history as HistoryOperation<Input, Output>[];
}

/** Joins the invocation and the completion at these positions. Undefined if the operation had no effect. */
function operationOf(
  { events, form, isOurs, hasTimes }: HistoryFile,
  start: number,
  end: number | undefined,
): HistoryOperation | undefined {
  const invocation = events.get(start)!;
  const completion = end === undefined ? undefined : events.get(end);
  const sent = {
    client: isOurs ? invocation.client! : invocation.process,
    input: callOf(form, invocation, start, isOurs).input,
    startMs: hasTimes ? msOf(invocation) : start,
    server: invocation.node ?? completion?.node,
    isFinal: Boolean(invocation['final?'] || completion?.['final?']),
  };

  if (!completion || completion.type === 'info') return sent;
  if (completion.type === 'fail' && !(isOurs && completion.exact)) return undefined;

  const { input, output } = callOf(form, completion, end!, isOurs);
  if (!isOurs && form !== 'custom' && !isEqual(input, sent.input))
    throw eventError(end!, `differs in key or value from its invocation, event ${start}`);
  return { ...sent, output, endMs: hasTimes ? msOf(completion) : end };
}

/** Maps the position of each invocation to that of its completion. */
function pairsOf(events: Events): Map<number, number | undefined> {
  const pairs = new Map<number, number | undefined>();
  const pendingByProcess = new Map<unknown, number>();
  for (const [index, { type, process, f }] of events) {
    const start = pendingByProcess.get(process);
    if (type === 'invoke') {
      if (start !== undefined)
        throw eventError(
          index,
          `is an invocation, but process ${process} has not completed event ${start}`,
        );
      pendingByProcess.set(process, index);
      pairs.set(index, undefined);
    } else {
      if (start === undefined || events.get(start)!.f !== f)
        throw eventError(index, `completes an operation that process ${process} has not invoked`);
      pendingByProcess.delete(process);
      pairs.set(start, index);
    }
  }

  return pairs;
}

function callOf(form: Form, event: JepsenEvent, index: number, isOurs: boolean): Partial<Call> {
  if (isOurs && event.exact) return event.exact;
  const call = decode(form, event);
  if (typeof call === 'string') throw eventError(index, call);
  const isKeyedRead = event.type === 'invoke' && isTuple(call.output, 2) && call.output[1] === null;
  if (isKeyedRead && form !== 'custom')
    throw eventError(index, 'reads an independent key, which only the model `key-value` supports');
  if (!isOurs && hasRoundedInteger(event.value))
    throw eventError(index, 'has an integer that is too large to compare; write it as a string');
  return call;
}

function hasRoundedInteger(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER;
  return typeof value === 'object' && Object.values(value ?? {}).some(hasRoundedInteger);
}

/**
 * Whether the timestamps can be used. If not, the events' positions serve as their times. Ties are allowed only in
 * Quorate's files, where they mean concurrency; elsewhere, a coarse clock would hide the order of the events.
 */
function timesAgreeWithOrder(events: readonly JepsenEvent[], allowsTies: boolean): boolean {
  return events.every((event, index) => {
    const gapMs = index === 0 ? Infinity : msOf(event) - msOf(events[index - 1]!);
    return Number.isFinite(event.time) && (gapMs > 0 || (allowsTies && gapMs === 0));
  });
}

function msOf({ time }: JepsenEvent): number {
  return time! / NANOSECONDS_PER_MS;
}
