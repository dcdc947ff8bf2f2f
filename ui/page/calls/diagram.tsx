/** The scrolling part of a sequence diagram. Only the rows in view exist as elements, so a long run costs no more. */

import type { RefObject } from 'preact';
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../language/language.ts';
import { useSize } from '../parts/hooks.ts';
import { DiagramHead, LifelineStripes } from './diagram-head.tsx';
import { DiagramLine } from './diagram-line.tsx';
import { type DiagramEntries, isAnswered, lifelinesOf, type StepSpan } from './entries.ts';
import {
  columnWidthPx,
  type DiagramGeometry,
  GUTTER_PX,
  HEAD_PX,
  MIN_COLUMN_PX,
  ROW_PX,
} from './geometry.ts';
import { type DiagramRow, type Fold, foldOf } from './rows.ts';
import { coversRow } from './step-span.ts';

interface DiagramProps {
  readonly entries: DiagramEntries;
  readonly rows: readonly DiagramRow[];
  /** The last row up to the selected time, or -1. The diagram keeps it in view. */
  readonly current: number;
  /** The selected row, or -1. */
  readonly selected: number;
  /** The selected step, whose rows are highlighted. */
  readonly step: StepSpan | undefined;
  /** Keeps the start of `step` in view, instead of `current`. */
  readonly isAtStep: boolean;
  onSelect(row: DiagramRow): void;
  onToggle(row: DiagramRow, fold: Fold): void;
  onActivate(row: DiagramRow): void;
  onClear(): void;
  /** Reports the index of the row in the middle of the view. */
  onView(middle: number): void;
}

/** After a jump, this share of the view lies above the current row, since causes come before it. */
const SHARE_ABOVE = 0.7;

export function Diagram(props: DiagramProps) {
  const { entries, rows, current, selected, step, onSelect, onToggle } = props;
  const id = useId();
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const viewPx = Math.max(ROW_PX, size.height - HEAD_PX);
  const { scroll, readScroll } = useScroll(frame, viewPx, props);

  const top = Math.max(0, Math.min(scroll.top, rows.length * ROW_PX - viewPx));
  const first = Math.floor(top / ROW_PX);
  const inView = rows.slice(first, Math.ceil((top + viewPx) / ROW_PX));
  useLayoutEffect(() => props.onView(first + Math.floor(inView.length / 2)));

  const columns = entries.lifelines;
  const { columnPx, wholePx, geometry } = layOutColumns(columns, size.width, scroll.left);

  const onKeyDown = (event: KeyboardEvent) => {
    const action = keyAction(event.key, props, Math.floor(viewPx / ROW_PX));
    if (!action || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    action();
  };

  const selectedRow = rows[selected];
  return (
    <div
      class="diagram"
      ref={frame}
      role="listbox"
      tabIndex={0}
      aria-label={t(
        'Calls. Up and down select a row, Space expands repeats, N goes to the next problem',
      )}
      aria-activedescendant={selectedRow && `${id}-${selected}`}
      onScroll={readScroll}
      onKeyDown={onKeyDown}
    >
      <div style={{ width: `${GUTTER_PX + wholePx}px` }}>
        <DiagramHead
          {...{ columns, columnPx }}
          marked={selectedRow ? lifelinesOf(selectedRow.entry) : []}
        />
        <div class="diagram-rows" style={{ height: `${rows.length * ROW_PX}px` }}>
          <LifelineStripes {...{ columns, first, geometry }} rows={inView} endMs={entries.endMs} />
          {inView.map((row, at) => (
            <DiagramLine
              key={first + at}
              id={`${id}-${first + at}`}
              {...{ row, geometry }}
              index={first + at}
              count={rows.length}
              isSelected={row === selectedRow}
              isRelated={row.entry === selectedRow?.entry}
              isInStep={step !== undefined && coversRow(step, row)}
              onSelect={() => onSelect(row)}
              onToggle={(fold) => onToggle(row, fold)}
            />
          ))}
          <span class="now" style={{ top: `${(current + 1) * ROW_PX}px` }} />
        </div>
      </div>
    </div>
  );
}

/** Tracks the frame's scroll position, and keeps the current row or the start of the step in view. */
function useScroll(
  frame: RefObject<HTMLElement | null>,
  viewPx: number,
  { rows, current, step, isAtStep }: DiagramProps,
) {
  const [scroll, setScroll] = useState({ top: 0, left: 0 });
  const readScroll = () =>
    setScroll({ top: frame.current!.scrollTop, left: frame.current!.scrollLeft });

  useLayoutEffect(() => {
    const element = frame.current!;
    const stepStart = step && isAtStep ? rows.findIndex((row) => coversRow(step, row)) : -1;
    if (stepStart >= 0) element.scrollTop = (stepStart - 1) * ROW_PX;
    else element.scrollTop = scrollTopFor(Math.max(0, current), element.scrollTop, viewPx);
    readScroll();
  }, [current, rows, viewPx, step, isAtStep]);

  return { scroll, readScroll };
}

function layOutColumns(columns: DiagramEntries['lifelines'], framePx: number, scrolledPx: number) {
  const width = Math.max(MIN_COLUMN_PX, framePx - GUTTER_PX);
  const columnPx = columnWidthPx(columns.length, width);
  const wholePx = Math.max(width, columns.length * columnPx);

  const geometry: DiagramGeometry = {
    xOf: (line) => Math.round((columns.indexOf(line) + 0.5) * columnPx),
    left: Math.min(scrolledPx, wholePx - width),
    width,
  };
  return { columnPx, wholePx, geometry };
}

/** A row just outside the view is scrolled in. For one further away, the view jumps. */
function scrollTopFor(index: number, top: number, viewPx: number): number {
  // Includes the row on either side, if there is room for them.
  const margin = viewPx >= 4 * ROW_PX ? ROW_PX : 0;
  const [rowTop, rowBottom] = [index * ROW_PX - margin, (index + 1) * ROW_PX + margin];
  const nearest = Math.min(rowTop, Math.max(top, rowBottom - viewPx));
  return Math.abs(nearest - top) <= 3 * ROW_PX ? nearest : rowBottom - viewPx * SHARE_ABOVE;
}

function keyAction(key: string, props: DiagramProps, pageRows: number): (() => void) | undefined {
  const { rows, current, selected, onSelect } = props;
  const moveTo = (index: number) => () =>
    onSelect(rows[Math.max(0, Math.min(rows.length - 1, index))]!);
  const moveToProblem = (index: number) => (index < 0 ? undefined : moveTo(index));

  // If the row at the selected time is not selected yet, a key press selects it instead of moving.
  const moveBy = (distance: number) => moveTo(selected === current ? current + distance : current);
  const row = rows[selected];
  const fold = row && foldOf(row);
  if (rows.length === 0) return undefined;

  switch (key) {
    case 'ArrowDown':
      return moveBy(1);
    case 'ArrowUp':
      return moveBy(-1);
    case 'PageDown':
      return moveBy(pageRows);
    case 'PageUp':
      return moveBy(-pageRows);
    case 'Home':
      return moveTo(0);
    case 'End':
      return moveTo(rows.length);
    case 'n':
      return moveToProblem(rows.findIndex((other, at) => at > current && isProblem(other)));
    case 'N':
      return moveToProblem(rows.findLastIndex((other, at) => at < current && isProblem(other)));
    case ' ':
      return row && (() => fold && props.onToggle(row, fold));
    case 'Enter':
      return row && (() => props.onActivate(row));
    case 'Escape':
      return props.onClear;
    default:
      return undefined;
  }
}

function isProblem({ entry }: DiagramRow): boolean {
  if (entry.kind === 'call') return !isAnswered(entry);
  return entry.kind === 'fault' || entry.kind === 'failure';
}
