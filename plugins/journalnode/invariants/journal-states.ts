/** Keeps an invariant's state for each journal that has had a given ID, since an operator can swap them. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import type { EventWith } from '../trace.ts';
import { journalOf } from './journals.ts';

export class JournalStates<S> {
  private readonly states = new Map<string, S>();
  /** Name -> the latest event that declared which journal has that name. */
  private readonly declarations = new Map<string, EventWith<'journal'>>();

  /** @param fields the event fields that distinguish journals with the same name */
  constructor(
    private readonly nameOf: (event: EventWith<'journal'>) => string,
    private readonly fields: readonly ('namespaceId' | 'directory')[],
    private readonly fresh: (declaration: EventWith<'journal'>) => S,
  ) {}

  /** Later events that lack the fields belong to this event's journal. */
  select(event: EventWith<'journal'>): void {
    this.declarations.set(this.nameOf(event), event);
  }

  of(event: EventWith<'journal'>): S {
    const key = this.keyOf(event);
    const state =
      this.states.get(key) ?? this.fresh(this.declarations.get(this.nameOf(event)) ?? event);
    this.states.set(key, state);
    return state;
  }

  values(): Iterable<S> {
    return this.states.values();
  }

  reset(event: EventWith<'journal'>): void {
    this.states.delete(this.keyOf(event));
  }

  /** Keeps the declarations, because running daemons do not repeat them. */
  resetAll(): void {
    this.states.clear();
  }

  private keyOf(event: EventWith<'journal'>): string {
    const name = this.nameOf(event);
    const stated: TraceEvent['data'] = event.data;
    const declared: TraceEvent['data'] | undefined = this.declarations.get(name)?.data;
    return [name, ...this.fields.map((field) => stated[field] ?? declared?.[field])].join(' ');
  }
}

/** Edits belong to their writer's namespace: a JournalNode that has another one accepts them too. */
export const TRACK_WRITERS = {
  'writer-epoch': (states: JournalStates<unknown>, event: EventWith<'journal'>) =>
    states.select(event),
};

export function mapPerNamespace<V>(): JournalStates<Map<number, V>> {
  return new JournalStates(journalOf, ['namespaceId'], () => new Map());
}
