/** Carries the field filters of `before` and `after` to a host, which knows neither matchers nor the names of a scenario. */

import { type NameResolver, testMatcher } from '../../plugin/matchers/match.ts';
import type { Matcher } from '../../plugin/matchers/matcher.ts';
import { expandOptionPlaceholders } from '../../plugin/values/bound-options.ts';
import { expandPlaceholders } from '../../plugin/values/placeholders.ts';
import type { TraceData } from '../../simulator/host/system.ts';

type Fields = Readonly<Record<string, Matcher>>;

interface EventFilter {
  readonly fields: Fields;
  /** The values of the placeholders in the matchers. */
  readonly names: Record<string, string>;
}

export function encodeEventFilter(fields: Fields, resolve: NameResolver): string {
  const filter: EventFilter = { fields: expandOptionPlaceholders(fields, resolve), names: {} };
  expandPlaceholders(JSON.stringify(fields), (name, field) => {
    const value = resolve(name, field);
    filter.names[keyOf(name, field)] = value;
    return value;
  });
  // JSON has no infinity, which is the open end of `at least 2`.
  return JSON.stringify(filter, (_, value: unknown) =>
    typeof value === 'number' && !Number.isFinite(value)
      ? Math.sign(value) * Number.MAX_VALUE
      : value,
  );
}

export function passesEventFilter(encoded: string, data: TraceData): boolean {
  const { fields, names }: EventFilter = JSON.parse(encoded);
  return Object.entries(fields).every(([field, matcher]) =>
    testMatcher(matcher, data[field] ?? null, (name, part) => names[keyOf(name, part)] ?? ''),
  );
}

function keyOf(name: string, field = ''): string {
  return `${name}.${field}`;
}
