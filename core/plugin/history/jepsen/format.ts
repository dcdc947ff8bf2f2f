/** Writes a history in Jepsen's JSON form. */

import type { CollectionModel } from '../collections/types.ts';
import type { HistoryOperation, Model } from '../model.ts';
import { isEqual } from '../value-key.ts';
import { decode, encode, type Form, formOf } from './calls.ts';
import type { JepsenEvent } from './events.ts';

export interface SavedOperation extends Omit<HistoryOperation, 'endMs'> {
  readonly server?: string | undefined;
  /** Unset if the operation was still open when the run ended. */
  readonly completion?:
    | {
        readonly outcome: keyof typeof TYPES;
        readonly atMs: number;
        readonly error?: string | undefined;
      }
    | undefined;
}

interface SavedFault {
  readonly kind: string;
  readonly hosts: readonly string[];
  readonly effect: string;
  readonly startMs: number;
  readonly endMs?: number | undefined;
}

interface HistoryContext {
  readonly faults?: readonly SavedFault[];
  /** Gives the date and the time of day for a time of the run. */
  readonly timestampAt?: ((ms: number) => string) | undefined;
}

type ClientEvent = Omit<JepsenEvent, 'process'> & { readonly time: number };

const TYPES = { acknowledged: 'ok', failed: 'fail', unknown: 'info' } as const;

/** Returns a JSON array with one event on each line. */
export function formatJepsenHistory(
  operations: readonly SavedOperation[],
  model: Model | CollectionModel,
  { faults = [], timestampAt }: HistoryContext = {},
): string {
  const form = formOf(model);
  const assignProcess = createProcessAssigner();
  const clientEvents = operations
    .toSorted((a, b) => a.startMs - b.startMs)
    .flatMap((operation) => {
      const process = assignProcess(operation);
      return eventsOf(form, operation).map((event) => ({ process, ...event }));
    });

  const events = [...clientEvents, ...faults.flatMap(nemesisEventsOf)]
    .sort((a, b) => a.time - b.time)
    .map((event) => ({ ...event, timestamp: timestampAt?.(event.time / 1e6) }));
  const lines = events.map((event, index) => `\n${JSON.stringify({ index, ...event })}`);
  return `[${lines.join()}\n]\n`;
}

/** As in Jepsen, each action of the nemesis is two `info` events: its invocation and its completion. */
function nemesisEventsOf({ kind, hosts, effect, startMs, endMs }: SavedFault) {
  const actionAt = (ms: number, f: string, details: object = {}) => {
    const event = { process: 'nemesis', type: 'info', f, value: hosts, time: Math.round(ms * 1e6) };
    return [event, { ...event, ...details }];
  };

  const start = actionAt(startMs, `start-${kind}`, { effect });
  return endMs === undefined ? start : [...start, ...actionAt(endMs, `stop-${kind}`)];
}

function createProcessAssigner(): (operation: SavedOperation) => number {
  const latestByClient = new Map<unknown, { process: number; freeAtMs: number }>();
  let processCount = 0;

  return (operation) => {
    const { client, startMs, completion } = operation;
    // A process does one thing at a time, and an operation with an unknown outcome never ends.
    const last = latestByClient.get(client);
    const process = last && last.freeAtMs <= startMs ? last.process : processCount++;
    const freeAtMs = completion && completion.outcome !== 'unknown' ? completion.atMs : Infinity;
    latestByClient.set(client, { process, freeAtMs });
    return process;
  };
}

function eventsOf(form: Form, operation: SavedOperation): ClientEvent[] {
  const { client, input, output, startMs, server, isFinal = false, completion } = operation;

  const eventAt = (ms: number, type: ClientEvent['type'], answer?: unknown): ClientEvent => ({
    type,
    ...encode(form, { input, output: answer }),
    time: Math.round(ms * 1e6),
    node: server,
    client: String(client),
    'final?': isFinal,
  });

  const withExact = (event: ClientEvent, field: 'input' | 'output'): ClientEvent => {
    const call = decode(form, event);
    const isExact = typeof call !== 'string' && isEqual(call[field], operation[field]);
    return isExact ? event : { ...event, exact: { [field]: operation[field] } };
  };

  const invocation = withExact(eventAt(startMs, 'invoke'), 'input');
  if (!completion) return [invocation];

  const { outcome, atMs, error } = completion;
  if (outcome !== 'acknowledged') return [invocation, { ...eventAt(atMs, TYPES[outcome]), error }];

  // For Jepsen, a `cas` that finds another value has failed. Our checker also judges that answer, so `exact` keeps it.
  const isMismatch = form !== 'custom' && invocation.f === 'cas' && output === false;
  return [invocation, withExact(eventAt(atMs, isMismatch ? 'fail' : 'ok', output), 'output')];
}
