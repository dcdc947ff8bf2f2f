/** Derives the types of a run's events from the plugins passed to `play`. */

import type { EventDefinition, TraceEvent } from '../../core/plugin/declarations/define.ts';
import type { Type, Values } from '../../core/plugin/values/types.ts';
import type { GivenPlugin } from './object-plugins.ts';

/** An event with typed data. */
export type PlayedEvent<D = TraceEvent['data']> = Omit<TraceEvent, 'data'> & {
  /** Typed as the plugin declares it. */
  readonly data: D;
};

/** The data type of a declared event. */
export type DataOf<E> = E extends {
  readonly fields: infer F extends Readonly<Record<string, Type<unknown>>>;
}
  ? Values<F>
  : TraceEvent['data'];

type EventDefinitions = Readonly<Record<string, EventDefinition>>;

/** Maps `job-run` and `scheduler/job-run` to the event's data. */
type PluginEvents<P> = P extends {
  readonly name: infer N extends string;
  readonly events?: infer E;
}
  ? {
      readonly [K in keyof DeclaredEvents<E> & string as K | FullName<N, K>]: DataOf<
        DeclaredEvents<E>[K]
      >;
    }
  : unknown;

type Created<P> = P extends () => infer Plugin ? Plugin : P;

type DeclaredEvents<E> = Extract<E, EventDefinitions>;

/** Prefixes an event key with its plugin's name, unless the key already contains a `/`. */
type FullName<N extends string, K extends string> = K extends `${string}/${string}`
  ? K
  : `${N}/${K}`;

type UnionToIntersection<U> = (U extends unknown ? (value: U) => void : never) extends (
  all: infer I,
) => void
  ? I
  : never;

/** The events of several plugins, by short and full name. */
export type EventsOf<P extends readonly GivenPlugin[]> = UnionToIntersection<
  P extends readonly [] ? unknown : PluginEvents<Created<P[number]>>
>;
