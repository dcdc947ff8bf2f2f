/** One explainer for each trace. It is built on first use, since it indexes every event. */

import type { TraceReader } from '../../../core/trace/trace-reader.ts';
import { Explainer } from './explainer.ts';

const explainers = new WeakMap<TraceReader, Explainer>();

export function explainerOf(reader: TraceReader): Explainer {
  const explainer =
    explainers.get(reader) ?? new Explainer({ ...reader.sources, trace: reader.trace });
  explainers.set(reader, explainer);
  return explainer;
}

/** Drops the events of a trace and their index, to free memory. Both come back on demand. */
export function releaseTrace(reader: TraceReader): void {
  explainers.delete(reader);
  reader.release();
}
