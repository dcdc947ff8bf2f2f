/**
 * A state, and a table that says what each event does in each state. The compiler refuses a table with an
 * empty cell, and a caller that lacks a reaction, so no event is dropped by accident.
 */

/** The event is out of date in this state, on purpose. */
const IGNORE = '-';
/** The event waits for the next state. */
const LATER = 'later';

type Columns = readonly (readonly string[])[];
type Rows<C extends Columns> = Readonly<Record<string, { readonly [K in keyof C]: string }>>;

export interface Table<C extends Columns = Columns, R extends Rows<C> = Rows<C>> {
  /** States that behave alike share a column. */
  readonly columns: C;
  /** Event -> the name of its reaction in each column. */
  readonly rows: R;
}

export const table = <const C extends Columns, const R extends Rows<C>>(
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

  /** Offers the events that have waited to the present state. */
  catchUp(): void {
    for (const offer of this.waiting.splice(0)) offer();
  }
}
