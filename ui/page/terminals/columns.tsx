/** Shows as many 80-column terminals side by side as fit, with buttons or a list for the hidden terminals. */

import { type ComponentChildren, Fragment } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../language/language.ts';
import { Divider } from '../parts/divider.tsx';
import { useSize } from '../parts/hooks.ts';

export interface TerminalColumn {
  readonly key: string;
  readonly title: string;
  /** Shown next to the title: the states of the roles. */
  readonly remark?: string | undefined;
  readonly content: () => ComponentChildren;
}

interface ColumnsProps {
  readonly columns: readonly TerminalColumn[];
  /** The key of the column to bring into view. */
  readonly wanted: string | undefined;
  onWanted?(key: string): void;
}

/** 80 characters of 7.3 pixels, the padding, and a scroll bar. */
const MIN_WIDTH = 616;
/** More terminals than this are chosen from a list. */
const MAX_BUTTONS = 10;

export function TerminalColumns({ columns, wanted, onWanted }: ColumnsProps) {
  const frame = useRef<HTMLDivElement>(null);
  const { width } = useSize(frame);
  const [chosenKey, setChosen] = useState(wanted);
  useLayoutEffect(() => setChosen(wanted), [wanted]);

  const visibleCount = Math.max(1, Math.min(columns.length, Math.floor(width / MIN_WIDTH)));
  const chosenIndex = columns.findIndex(({ key }) => key === chosenKey);
  // Scroll only as far as needed to show the selected column.
  const firstVisible = useRef(0);
  const nearest = Math.min(
    Math.max(firstVisible.current, chosenIndex - visibleCount + 1),
    chosenIndex,
  );
  firstVisible.current = Math.max(0, Math.min(nearest, columns.length - visibleCount));

  const shown = columns.slice(firstVisible.current, firstVisible.current + visibleCount);
  const sizeVariableOf = (at: number) => `column-${at + 1}-of-${visibleCount}`;
  const sizes = shown.map((_, at) => `minmax(0, var(--${sizeVariableOf(at)}, 1fr))`);

  const choose = (key: string) => {
    setChosen(key);
    onWanted?.(key);
  };

  return (
    <div class="columns" ref={frame}>
      {visibleCount < columns.length && (
        <div class="column-choice" role="toolbar" aria-label={t('Terminals')}>
          {columns.length > MAX_BUTTONS && (
            <select
              aria-label={t('Host')}
              value={columns[Math.max(0, chosenIndex)]!.key}
              onChange={({ currentTarget }) => choose(currentTarget.value)}
            >
              {columns.map(({ key, title, remark }) => (
                <option key={key} value={key}>
                  {title} {remark}
                </option>
              ))}
            </select>
          )}
          {columns.length <= MAX_BUTTONS &&
            columns.map(({ key, title, remark }) => (
              <button
                key={key}
                type="button"
                aria-pressed={shown.some((column) => column.key === key)}
                onClick={() => choose(key)}
              >
                {title} <small>{remark}</small>
              </button>
            ))}
        </div>
      )}
      <div class="column-row" style={{ gridTemplateColumns: sizes.join(' ') }}>
        {shown.map(({ key, title, remark, content }, at) => (
          <Fragment key={key}>
            <section class="column" style={{ gridArea: `1 / ${at + 1}` }} aria-label={title}>
              {(visibleCount > 1 || columns.length === 1) && (
                <h3>
                  {title} <small>{remark}</small>
                </h3>
              )}
              {content()}
            </section>
            {at < visibleCount - 1 && (
              <Divider
                key={sizeVariableOf(at)}
                name={sizeVariableOf(at)}
                edge="right"
                area={`1 / ${at + 1}`}
              />
            )}
          </Fragment>
        ))}
      </div>
    </div>
  );
}
