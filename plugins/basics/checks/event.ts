/** `{ event: zookeeper/elected, times: 1 }`: counts events by kind, data and host. */

import {
  type CheckWorld,
  defineExpectation,
  type Matcher,
  type Selector,
  type TraceEvent,
  t,
  textOf,
} from '../../../core/plugin/index.ts';
import {
  concat,
  matcherToMessage,
  msg,
  render,
  setOf,
  type Text,
} from '../../../core/plugin/internal.ts';
import { findEvents, hasFields } from './event-fields.ts';
import { candidates } from './hosts.ts';

interface EventFilter {
  readonly host: Selector | undefined;
  /** Matchers for the event's data fields, which a scenario writes next to the check's options. */
  readonly fields?: Readonly<Record<string, Matcher>>;
}

interface Occurrences {
  readonly inWindow: readonly TraceEvent[];
  /** Only looked up if the window has none. */
  readonly lastBeforeWindow?: TraceEvent | undefined;
}

/** The check runs after each event, so it cannot try every lower count. */
const MAX_TRIED_COUNTS = 20;

export const event = defineExpectation({
  summary: 'Counts how many times an event occurred',
  options: {
    event: t.text({ about: 'the kind of event, such as `process/exited`' }),
    host: t.selector({ about: 'applies only to these hosts', optional: true }),
    since: t.handle({
      about:
        'counts from the end of the named step or the start of the named fault, instead of from the start of the window',
      optional: true,
    }),
    times: t.quantity(t.int(), { about: 'the expected number', default: 'at least 1' }),
  },
  example: { event: 'process/exited', host: 'm1', times: '1' },
  noCommand: "No command shows events. They exist only in the simulator's trace.",
  kinds: ({ event }) => [event],
  selectors: ({ host }) => [host && filterOf(host)],
  subjects(options, world) {
    const { event: kind } = options;
    const { fields = {} } = options as EventFilter;
    const hosts = options.host && world.hosts(filterOf(options.host));
    const events = { kind: 'event', name: JSON.stringify([kind, fields]), ...(hosts && { hosts }) };
    const last = world
      .events(kind)
      .findLast((one) => (!hosts || setOf(hosts).has(one.host)) && hasFields(one, fields, world));
    if (!last) return [events];
    // A process is already gone at its own exit, whose data name it.
    const name = last.process || String(last.data.program);
    return [events, { kind: 'process', name, hosts: [last.host], aspect: events.name }];
  },
  check(options, world) {
    const { event: kind, times } = options;
    const { fields = {} } = options as EventFilter;
    const from = options.since === undefined ? world.windowStart : world.endOf(options.since);
    const eventsOfKind = world.events(kind);
    const occurrences = findOccurrences(eventsOfKind, options, from, world);
    const { inWindow } = occurrences;

    const holds = world.test(times, inWindow.length);
    const isTooHigh =
      !holds && inWindow.slice(0, MAX_TRIED_COUNTS).some((_, fewer) => world.test(times, fewer));
    const isFiltered = (options.host ?? options.since ?? Object.keys(fields)[0]) !== undefined;
    const isAbsent = isFiltered && eventsOfKind.length === 0;

    // Omits the expected count if the check holds. Such a result is reported only under `never`.
    const expected = holds ? '' : msg`[saw-expected]  (expected ${matcherToMessage(times)})`;
    const last = inWindow.at(-1);
    const values = last ? matchedFields(last, fields) : '';

    return render({
      evidence: inWindow.slice(-2),
      absent: isAbsent ? `no ${kind} event occurred on any host` : undefined,
      holds,
      // A count only grows.
      ...(isTooHigh && { isFinal: true }),
      saw: concat`${kind} ${howOften(inWindow.length)}${describeLatest(occurrences)}${expected}${values}`,
    });
  },
});

function findOccurrences(
  events: readonly TraceEvent[],
  filter: EventFilter,
  fromUs: number,
  world: CheckWorld,
): Occurrences {
  const { fields = {} } = filter;
  const hosts = filter.host && world.hosts(filterOf(filter.host));
  const matches = (event: TraceEvent) =>
    (!hosts || setOf(hosts).has(event.host)) && hasFields(event, fields, world);

  const isInWindow = (event: TraceEvent) => event.time >= fromUs && matches(event);
  const inWindow = findEvents(events, filter, `from ${fromUs} ${hosts}`, isInWindow);
  if (inWindow.length > 0) return { inWindow };

  const isEarlier = (event: TraceEvent) => event.time < fromUs && matches(event);
  const earlier = findEvents(events, filter, `before ${fromUs} ${hosts}`, isEarlier);
  return { inWindow, lastBeforeWindow: earlier.at(-1) };
}

function describeLatest({ inWindow, lastBeforeWindow }: Occurrences): Text {
  const last = inWindow.at(-1);
  if (last) return msg`[last] , most recently on ${last.host} at ${formatSeconds(last.time)} s`;
  if (!lastBeforeWindow) return '';
  return msg`[before-window] ; the one at ${formatSeconds(lastBeforeWindow.time)} s occurred before the window`;
}

function formatSeconds(timeUs: number): string {
  return (timeUs / 1e6).toFixed(3);
}

/** An event on `any` host of a role is one on whichever of them. */
function filterOf(host: Selector): Selector {
  return host.kind === 'role' && host.quantifier === 'any' ? candidates(host) : host;
}

/** The values that the filter has accepted, unless it spells them out itself. */
function matchedFields({ data }: TraceEvent, fields: Readonly<Record<string, Matcher>>): string {
  const values = Object.entries(fields).flatMap(([name, matcher]) => {
    const value = data[name] ?? null;
    const text =
      typeof value === 'bigint' ? `0x${BigInt.asUintN(64, value).toString(16)}` : textOf(value);
    return 'text' in matcher && matcher.text === text ? [] : `${name}: ${text}`;
  });
  return values.length > 0 ? ` (${values.join(', ')})` : '';
}

function howOften(times: number): Text {
  if (times === 0) return msg`[never] never occurred`;
  return times === 1 ? msg`[saw-once] occurred once` : msg`[saw-times] occurred ${times} times`;
}
