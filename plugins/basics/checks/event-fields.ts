/** Finds the events that have certain fields. Under `never` that is asked at each event, so each is tested only once. */

import type { CheckWorld, Matcher, TraceEvent } from '../../../core/plugin/index.ts';

type Fields = Readonly<Record<string, Matcher>>;

interface Scan {
  /** The first event of the list. It is another one in a new run, or once old events are dropped. */
  readonly first: TraceEvent | undefined;
  readonly found: TraceEvent[];
  count: number;
}

const scans = new WeakMap<object, Map<string, Scan>>();

export function hasFields({ data }: TraceEvent, fields: Fields, world: CheckWorld): boolean {
  return world.testAll(
    Object.entries(fields).map(([name, matcher]) => [matcher, data[name] ?? null]),
  );
}

/** Filters the events for the check with these `options`. `scope` names all else that `isWanted` depends on. */
export function findEvents(
  all: readonly TraceEvent[],
  options: { readonly fields?: Fields },
  scope: string,
  isWanted: (event: TraceEvent) => boolean,
): readonly TraceEvent[] {
  const byScope = scans.get(options) ?? new Map<string, Scan>();
  let scan = byScope.get(scope);
  if (!scan || scan.first !== all[0]) {
    // The value of a placeholder can change, and each evaluation must make its captures.
    if (/\$\{\{|\sas\s|\(\?</.test(JSON.stringify(options.fields ?? {})))
      return all.filter(isWanted);
    scan = { first: all[0], found: [], count: 0 };
    scans.set(options, byScope.set(scope, scan));
  }

  for (const event of all.slice(scan.count)) if (isWanted(event)) scan.found.push(event);
  scan.count = all.length;
  return scan.found;
}
