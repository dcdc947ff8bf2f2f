/** Evaluates measures of a workload (`writer.p99`) or plugin (`zookeeper.without-leader`). */

import type { Measurement } from '../../../plugin/measurement.ts';
import { describeMeasure } from '../../../plugin/measurement.ts';
import type { Period } from '../../../plugin/workload.ts';
import type { MeasureResult, TakeoverResult } from '../../result.ts';
import type { RunContext } from '../run-context.ts';
import type { Names } from '../view/names.ts';
import type { Within } from '../view/step-world.ts';
import type { Cut, Workloads } from './workloads.ts';

export class Measures {
  private readonly states = new Map<string, unknown>();

  constructor(
    private readonly context: RunContext,
    private readonly workloads: Workloads,
  ) {
    const { registry, timeline, view } = context;
    for (const [name, { plugin, definition }] of registry.measures) {
      const state = definition.start();
      this.states.set(name, state);
      for (const [key, handler] of Object.entries(definition.on)) {
        const kind = key.includes('/') ? key : `${plugin}/${key}`;
        timeline.on(kind, (record) => handler(state, view.event(record)));
      }
    }
  }

  read(name: string, within: Within, names: Names): Measurement {
    const { context } = this;
    const parts = periodsOf(within, names, context.timeline.now);
    const own = context.registry.measures.get(name);
    if (!own) {
      const dot = name.indexOf('.');
      return this.workloads.measure(name.slice(0, dot), name.slice(dot + 1), parts);
    }
    const whole = { from: context.startedAt, to: context.timeline.now };
    const periods = parts ? parts.periods(whole) : [whole];
    const { unit } = own.definition;
    return { value: own.definition.value(this.states.get(name), periods), unit };
  }

  get results(): Readonly<Record<string, MeasureResult>> {
    const found = [...this.states.keys()].map((name) => {
      const read = this.read(name, {}, this.context.names);
      if ('missing' in read) return undefined;
      const { value, unit } = read;
      return [name, { value, unit, text: describeMeasure(value, unit) }] as const;
    });
    return Object.fromEntries(found.filter((one) => one !== undefined));
  }

  /** The last takeover of each role during the timeline. */
  get takeovers(): readonly TakeoverResult[] {
    const { registry, startedAt } = this.context;
    return [...registry.measures].flatMap(([name, { definition }]) => {
      const { takeover } = definition;
      const last = takeover?.last(this.states.get(name));
      if (!takeover || !last || last.from < startedAt) return [];
      const { from, to, before, after } = last;
      return { of: takeover.of, before, after, fromMs: from / 1_000, toMs: to / 1_000 };
    });
  }
}

/** Returns the periods that count, or undefined for the whole timeline. */
function periodsOf({ during, outside }: Within, names: Names, now: number): Cut | undefined {
  const handle = during ?? outside;
  if (handle === undefined) return undefined;
  const fault = names.handle(handle);
  const from = fault?.beganAt ?? Number.POSITIVE_INFINITY;
  const to = fault?.endedAt ?? Math.max(from, now);
  const clip = (whole: Period, start: number, end: number): readonly Period[] => {
    const part = { from: Math.max(whole.from, start), to: Math.min(whole.to, end) };
    return part.from < part.to ? [part] : [];
  };
  if (during !== undefined) {
    return { counted: 'touching', periods: (whole) => clip(whole, from, to) };
  }
  return {
    counted: 'inside',
    periods: (whole) => [...clip(whole, whole.from, from), ...clip(whole, to, whole.to)],
  };
}
