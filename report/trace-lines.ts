/**
 * Formats the trace for `--trace`: one JSON object per event, with all hosts merged. Times are in
 * microseconds, 64-bit numbers are decimal strings and bytes are hexadecimal.
 */

import type { ScenarioModel } from '../core/scenario/model.ts';
import type { PlainValue } from '../core/simulator/kernel/codec.ts';
import type { TraceRecord } from '../core/simulator/kernel/trace.ts';

export interface TraceLine {
  readonly scenario: string;
  readonly time: number;
  readonly host: string;
  /** The event's position in its host's trace. `cause` refers to an event by host and sequence number. */
  readonly sequence: number;
  readonly pid: number;
  /** The program; empty for the host itself and the timeline. */
  readonly process: string;
  readonly kind: string;
  readonly data: unknown;
  readonly cause: { readonly host: string; readonly sequence: number } | null;
}

const TIMELINE = 'timeline';
/** The host name shown for external (not simulated) programs that take part in a run. */
const OUTSIDE = 'outside';

/** Converts trace records to lines. `programs` maps `lane/pid` to a program, and is updated as processes start. */
export function traceLines(
  scenario: ScenarioModel,
  trace: readonly TraceRecord[],
  programs = new Map<string, string>(),
): string[] {
  const hosts = [TIMELINE, ...scenario.cluster.hosts.map(({ name }) => name)];
  return trace.map(({ time, lane, sequence, pid, kind, data, cause }) => {
    const process = `${lane}/${pid}`;
    if (kind === 'process/started') programs.set(process, data.program);

    const line: TraceLine = {
      scenario: scenario.name,
      time,
      host: hosts[lane] ?? OUTSIDE,
      sequence,
      pid,
      process: programs.get(process) ?? '',
      kind,
      data: toJsonValue(data),
      cause: cause ? { host: hosts[cause.lane] ?? OUTSIDE, sequence: cause.sequence } : null,
    };
    return JSON.stringify(line);
  });
}

function toJsonValue(value: PlainValue): unknown {
  if (typeof value === 'bigint') return value.toString();
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex');
  if (Array.isArray(value)) return value.map(toJsonValue);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, toJsonValue(item)]));
}
