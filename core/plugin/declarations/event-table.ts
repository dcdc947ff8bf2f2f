/**
 * Types a built-in plugin's events from its declarations. `definePlugin` does that only for code inside its argument,
 * and a built-in plugin spans many files. Nothing here has an effect at run time.
 *
 * The types describe simulated events. With `--executor real`, an event has only the fields of its log line, and a
 * field of digits is a number (see `RealEvent`). Invariants do not run there, but checks and measures do.
 *
 * A user's plugin may also emit a built-in event, and nothing checks its fields. So a `String` or `Number` around a
 * typed field is not redundant: without it, `'10' < '9'` would satisfy a limit.
 */

import type { Text } from '../../base/errors/message.ts';
import type { RuntimeEvents } from '../../simulator/kernel/events.ts';
import type { HostPlan } from '../cluster-plan.ts';
import type { TraceEvent } from '../matchers/observed.ts';
import type { CheckWorld } from '../matchers/world.ts';
import type { Values } from '../values/types.ts';
import type { InvariantDefinition } from './define.ts';
import type { Membership } from './role.ts';
import type { Events } from './typed.ts';
import type { MeasureDefinition } from './workload.ts';

/** The trace cannot store `undefined`, so an optional field is absent instead. */
type WithOptionalFields<Data> = {
  [Field in keyof Data as undefined extends Data[Field] ? never : Field]: Data[Field];
} & {
  [Field in keyof Data as undefined extends Data[Field] ? Field : never]?: Exclude<
    Data[Field],
    undefined
  >;
};

/** Maps the full kind of each declared event, such as `hbase/region-opened`, to its data. */
export type EventTable<Plugin extends string, Declared extends Events> = {
  [Name in keyof Declared & string as Name extends `${string}/${string}`
    ? Name
    : `${Plugin}/${Name}`]: WithOptionalFields<Values<Declared[Name]['fields']>>;
};

/** Adds the names without a prefix, which a plugin may use for its own events. */
export type WithShortNames<Table> = Table & {
  [Kind in keyof Table as Kind extends `${string}/${infer Name}` ? Name : never]: Table[Kind];
};

/** Any event of the table that has these fields. */
export type EventWithFields<Table, Field extends string> = TraceEvent<
  Extract<Table[keyof Table], Record<Field, unknown>>
>;

type Handlers<Table, Before extends unknown[], After extends unknown[], Result = void> = {
  readonly [Kind in keyof Table]?: (
    ...parameters: [...Before, event: TraceEvent<Table[Kind]>, ...After]
  ) => Result;
};

export type InvariantHandlers<Table, State> = Handlers<
  Table & RuntimeEvents,
  [state: State],
  [fail: (why: Text, hint?: Text) => void]
>;

interface TypedInvariant<Table, State>
  extends Omit<InvariantDefinition<State>, 'on' | 'background'> {
  readonly on: InvariantHandlers<Table, NoInfer<State>>;
  readonly background?: InvariantHandlers<Table, NoInfer<State>>;
}

interface TypedMeasure<Table, State> extends Omit<MeasureDefinition<State>, 'on'> {
  readonly on: Handlers<Table & RuntimeEvents, [state: NoInfer<State>], []>;
}

interface TypedMembership<Table> extends Omit<Membership, 'on' | 'hostOf'> {
  readonly on: Handlers<Table & RuntimeEvents, [], [host: HostPlan], boolean | undefined>;
  readonly hostOf?: Handlers<Table & RuntimeEvents, [], [], string>;
}

type EventQuery<Table> = <Kind extends keyof Table>(
  kind: Kind,
) => readonly TraceEvent<Table[Kind]>[];

/** Each function returns its argument, and converts between the table's types and those of the public API. */
export interface EventReaders<Table> {
  defineInvariant<State>(invariant: TypedInvariant<Table, State>): InvariantDefinition<State>;
  defineMeasure<State>(measure: TypedMeasure<Table, State>): MeasureDefinition<State>;
  defineMembership(membership: TypedMembership<Table>): Membership;
  traceIn(
    world: Pick<CheckWorld, 'events' | 'eventsOfRun'>,
  ): Record<'events' | 'eventsOfRun', EventQuery<Table>>;
}

const unchanged = (value: unknown) => value as never;

/** `Table` has the plugin's own events, and those that it reads from other plugins. */
export function eventReaders<Table>(): EventReaders<Table> {
  return {
    defineInvariant: unchanged,
    defineMeasure: unchanged,
    defineMembership: unchanged,
    traceIn: unchanged,
  };
}
