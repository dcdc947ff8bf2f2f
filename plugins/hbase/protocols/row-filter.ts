/**
 * Filters of `get` and `scan`, written as in `ParseFilter`: `PrefixFilter('a') AND ValueFilter(=,
 * 'binary:x')`. A client sends this text, and a RegionServer applies it to each row.
 */

import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import { JAVA, JavaException } from '../../hadoop-common/api.ts';
import { type Bytes, textOfBytes } from './bytes.ts';
import type { Cell, Result } from './cells.ts';
import { compareRows } from './names.ts';

/** Returns the cells of a row that pass. */
type CellFilter = (row: Bytes, cells: readonly Cell[]) => readonly Cell[];
/** Builds a filter from its arguments. The filter calls `end` when no later row can pass. */
type FilterFactory = (args: readonly Bytes[], end: () => void) => CellFilter;

const byCell =
  (part: (row: Bytes, cell: Cell) => Bytes): FilterFactory =>
  ([operator, comparator]) => {
    const compares = comparison(operator, comparator);
    return (row, cells) => cells.filter((cell) => compares(part(row, cell)));
  };

const FILTERS: Readonly<Record<string, FilterFactory>> = {
  KeyOnlyFilter: () => (_row, cells) => cells.map((cell) => ({ ...cell, value: '' })),
  FirstKeyOnlyFilter: () => (_row, cells) => cells.slice(0, 1),
  ColumnCountGetFilter:
    ([limit]) =>
    (_row, cells) =>
      cells.slice(0, Number(limit)),
  ColumnPrefixFilter:
    ([prefix = '']) =>
    (_row, cells) =>
      cells.filter(({ qualifier }) => qualifier.startsWith(prefix)),
  PrefixFilter:
    ([prefix = ''], end) =>
    (row, cells) => {
      if (row.startsWith(prefix)) return cells;
      if (row > prefix) end();
      return [];
    },
  PageFilter: ([limit], end) => {
    let rows = 0;
    return (_row, cells) => {
      rows += 1;
      if (rows >= Number(limit)) end();
      return rows <= Number(limit) ? cells : [];
    };
  },
  RowFilter: byCell((row) => row),
  FamilyFilter: byCell((_row, { family }) => family),
  QualifierFilter: byCell((_row, { qualifier }) => qualifier),
  ValueFilter: byCell((_row, { value }) => value),
  SingleColumnValueFilter: ([family, qualifier, operator, comparator, ifMissing, latest]) => {
    const compares = comparison(operator, comparator);
    return (_row, cells) => {
      const found = cells.filter((cell) => cell.family === family && cell.qualifier === qualifier);
      if (found.length === 0) return ifMissing === 'true' ? [] : cells;
      const versions = latest === 'false' ? found : found.slice(0, 1);
      return versions.some(({ value }) => compares(value)) ? cells : [];
    };
  },
};

export class RowFilter {
  /** True once no later row of this region can pass the filter, so the scan can stop. */
  isDone = false;
  private readonly pass: CellFilter;

  /** @throws JavaException IllegalArgumentException */
  constructor(text: Bytes | undefined) {
    this.pass =
      text === undefined
        ? (_row, cells) => cells
        : new Reader(text).read(() => {
            this.isDone = true;
          });
  }

  /** The row with the cells that pass; undefined if none do. */
  apply({ row, cells }: Result): Result | undefined {
    const passed = this.pass(row, cells);
    return passed.length > 0 ? { row, cells: passed } : undefined;
  }
}

// --- comparisons -----------------------------------------------------------------------------

const OPERATORS: Readonly<Record<string, (order: number) => boolean>> = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '=': (order) => order === 0,
  '!=': (order) => order !== 0,
  '>=': (order) => order >= 0,
  '>': (order) => order > 0,
};

/** Each compares a cell's bytes with the filter's value. Pattern comparators return 0 for a match, otherwise 1. */
const COMPARATORS: Readonly<Record<string, (bytes: Bytes, value: Bytes) => number>> = {
  binary: compareRows,
  binaryprefix: (bytes, value) => compareRows(bytes.slice(0, value.length), value),
  regexstring: (bytes, value) =>
    new RegExp(textOfBytes(value), 's').test(textOfBytes(bytes)) ? 0 : 1,
  substring: (bytes, value) =>
    textOfBytes(bytes).toLowerCase().includes(textOfBytes(value).toLowerCase()) ? 0 : 1,
};

function comparison(operator = '', comparator = ''): (bytes: Bytes) => boolean {
  const colon = comparator.indexOf(':');
  const holds = OPERATORS[operator];
  const compare = COMPARATORS[comparator.slice(0, Math.max(colon, 0))];
  if (!holds || !compare) throw invalid(`${operator}, ${comparator}`);
  return (bytes) => holds(compare(bytes, comparator.slice(colon + 1)));
}

// --- parsing ---------------------------------------------------------------------------------

/** Filters and operators of the real `ParseFilter` that are refused here. */
const NOT_MODELLED =
  /^(?:SKIP|WHILE|(?:Timestamps|InclusiveStop|MultipleColumnPrefix|Column(?:Pagination|Range|Value)|SingleColumnValueExclude|DependentColumn)Filter)$/;
const TOKEN = /\s*(?:'((?:[^']|'')*)'|([A-Za-z_]\w*|-?\d+|<=|>=|!=|[<>=(),]))/y;

export class FilterNotModelled extends JavaException {
  constructor(readonly filter: string) {
    super(JAVA.illegalArgument, `${filter} is not modelled in filters`);
  }
}

class Reader {
  /** The tokens of the expression. `isSign` is false for quoted strings, so that `'('` is not a parenthesis. */
  private readonly tokens: { readonly text: Bytes; readonly isSign: boolean }[] = [];
  private at = 0;

  constructor(private readonly source: Bytes) {
    TOKEN.lastIndex = 0;
    while (source.slice(TOKEN.lastIndex).trim() !== '') {
      const [found, quoted, sign = ''] = TOKEN.exec(source) ?? [];
      if (found === undefined) throw invalid(source);
      const isSign = quoted === undefined;
      this.tokens.push({ text: isSign ? sign : quoted.replaceAll("''", "'"), isSign });
    }
  }

  read(end: () => void): CellFilter {
    const pass = this.either(end);
    if (this.at < this.tokens.length) throw invalid(this.source);
    return pass;
  }

  private either(end: () => void): CellFilter {
    const parts: CellFilter[] = [];
    // Let a filter stop the scan early only if it is not part of an OR, where another branch may still match.
    const endOfOne = () => parts.length === 1 && end();
    do parts.push(this.all(endOfOne));
    while (this.take('OR'));
    if (parts.length === 1) return parts[0]!;
    return (row, cells) => {
      const passed = parts.flatMap((pass) => pass(row, cells));
      return cells.filter((cell) => passed.some((candidate) => isSameCell(candidate, cell)));
    };
  }

  private all(end: () => void): CellFilter {
    const parts = [this.one(end)];
    while (this.take('AND')) parts.push(this.one(end));
    return (row, cells) =>
      parts.reduce((left, pass) => (left.length > 0 ? pass(row, left) : left), cells);
  }

  private one(end: () => void): CellFilter {
    if (this.take('(')) {
      const inside = this.either(end);
      if (!this.take(')')) throw invalid(this.source);
      return inside;
    }

    const name = this.tokens[this.at++]?.text ?? '';
    if (NOT_MODELLED.test(name)) throw new FilterNotModelled(name);
    if (!this.take('(')) throw invalid(this.source);

    const args: Bytes[] = [];
    while (!this.take(')')) {
      const token = this.tokens[this.at++];
      if (!token) throw invalid(this.source);
      args.push(token.text);
      this.take(',');
    }

    const build = Object.hasOwn(FILTERS, name) ? FILTERS[name] : undefined;
    if (build) return build(args, end);
    throw illegalArgument(`Filter Name ${name} not supported`);
  }

  private take(sign: string): boolean {
    const token = this.tokens[this.at];
    const isNext = token?.isSign === true && token.text === sign;
    if (isNext) this.at += 1;
    return isNext;
  }
}

function isSameCell(a: Cell, b: Cell): boolean {
  return a.family === b.family && a.qualifier === b.qualifier && a.timestamp === b.timestamp;
}

function invalid(text: Bytes): JavaException {
  return illegalArgument(`Incorrect filter string ${text}`);
}
