/** Collects the caveats that plugins find in the trace. Unlike invariants, a scenario cannot switch them off. */

import { render } from '../../base/errors/message.ts';
import type { TraceEvent } from '../../plugin/matchers/world.ts';
import type { CaveatResult } from '../../result/result.ts';
import {
  describeCaveat,
  doubtOfCaveat,
  type NotModelled,
} from '../../simulator/host/records/caveat.ts';
import type { RunContext } from '../run-context.ts';

/** Returns a list that gains each caveat at its first occurrence. */
export function monitorCaveats({ registry, timeline, view }: RunContext): readonly CaveatResult[] {
  const caveats: CaveatResult[] = [];

  const on = (kind: string, handle: (event: TraceEvent) => void) => {
    timeline.on(kind, (record) => handle(view.event(record)));
  };

  const report = (caveat: NotModelled, { host, process, time }: TraceEvent) => {
    const [, name, text] = describeCaveat(caveat);
    if (caveats.some((known) => known.name === name)) return;

    const place = { program: process, hosts: [host], atMs: time / 1_000 };
    const qualifiers = { isLenient: caveat.isLenient, doubt: doubtOfCaveat(caveat) };
    caveats.push(render({ kind: 'not-modelled' as const, name, text, ...place, ...qualifiers }));
  };

  for (const plugin of registry.plugins) plugin.watchCaveats?.(on, report);
  return caveats;
}
