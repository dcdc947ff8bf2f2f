/**
 * A state machine with a table of the handler for each event in each state. The compiler rejects an
 * empty cell and a missing handler, so no event is dropped by accident.
 */

/** The event is obsolete in this state, and is ignored on purpose. */
const IGNORE = '-';
/** The event is deferred until the state changes. */
const LATER = 'later';

type Columns = readonly (readonly string[])[];
type Rows<C extends Columns> = Readonly<Record<string, { readonly [K in keyof C]: string }>>;

export interface Table<C extends Columns = Columns, R extends Rows<C> = Rows<C>> {
  /** States that behave alike share a column. */
  readonly columns: C;
  /** Event -> the name of its handler in each column. */
  readonly rows: R;
}

export const transitionTable = <const C extends Columns, const R extends Rows<C>>(
  columns: C,
  rows: R,
): Table<C, R> => ({ columns, rows });

export type StateOf<T extends Table> = T['columns'][number][number];
type Reactions<T extends Table, E extends keyof T['rows']> = Readonly<
  Record<Exclude<T['rows'][E][number], typeof IGNORE | typeof LATER>, () => unknown>
>;

export class Lifecycle<T extends Table> {
  private readonly waiting: (() => void)[] = [];

  constructor(
    private readonly table: T,
    public state: StateOf<T>,
  ) {}

  on<E extends keyof T['rows'] & string>(event: E, reactions: Reactions<T, E>): void {
    const column = this.table.columns.findIndex((states) => states.includes(this.state));
    const cell = this.table.rows[event]![column]!;
    if (cell === LATER) this.waiting.push(() => this.on(event, reactions));
    else if (cell !== IGNORE) reactions[cell as keyof typeof reactions]();
  }

  /** Dispatches the deferred events in the current state. */
  dispatchDeferred(): void {
    for (const dispatch of this.waiting.splice(0)) dispatch();
  }
}
