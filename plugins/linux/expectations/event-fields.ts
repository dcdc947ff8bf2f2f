/** Finds the events that have certain fields. Under `never` that is asked at each event, so each is tested only once. */

import type { CheckWorld, Matcher, TraceEvent } from '../../../core/plugin/index.ts';

type Fields = Readonly<Record<string, Matcher>>;

interface Scan {
  /** The first event of the list. It is another one in a new run, or once old events are dropped. */
  readonly first: TraceEvent | undefined;
  readonly found: TraceEvent[];
  count: number;
}

const scans = new WeakMap<Fields, Scan>();

export function hasFields({ data }: TraceEvent, fields: Fields, world: CheckWorld): boolean {
  return world.testAll(
    Object.entries(fields).map(([name, matcher]) => [matcher, data[name] ?? null]),
  );
}

/** Returns a part of `all` that includes each event with these fields. */
export function narrowByFields(
  all: readonly TraceEvent[],
  fields: Fields,
  world: CheckWorld,
): readonly TraceEvent[] {
  if (Object.keys(fields).length === 0) return all;
  let scan = scans.get(fields);
  if (!scan || scan.first !== all[0]) {
    // The value of a placeholder can change, and a test that captures must not come before the others.
    if (/\$\{\{|\sas\s|\(\?</.test(JSON.stringify(fields))) return all;
    scan = { first: all[0], found: [], count: 0 };
    scans.set(fields, scan);
  }
  for (const event of all.slice(scan.count))
    if (hasFields(event, fields, world)) scan.found.push(event);
  scan.count = all.length;
  return scan.found;
}
