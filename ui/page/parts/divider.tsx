/**
 * A handle that resizes a panel, by dragging or with the arrow keys. It must directly follow its panel in
 * a grid, and sets the size as a CSS variable of that grid. A double click resets it.
 */

import type { RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../language/language.ts';
import { readStored, writeStored } from '../storage.ts';

interface DividerProps {
  /** The name of the CSS variable, without `--`. Also the key under which the size is stored. */
  readonly name: string;
  readonly edge: 'left' | 'right' | 'bottom';
  /** The grid area of the panel. */
  readonly area: string;
}

const KEY_PX = 24;
/** Limits on a panel's share of the grid, so that no panel disappears. */
const [MIN_PERCENT, MAX_PERCENT] = [6, 80];

export function Divider({ name, edge, area }: DividerProps) {
  const handle = useRef<HTMLHRElement>(null);
  const dimension = edge === 'bottom' ? 'height' : 'width';
  const { measuredPercent, resize, reset } = usePanelSize(handle, name, dimension);

  const onPointerMove = ({ clientX, clientY, pointerId }: PointerEvent) => {
    if (!handle.current!.hasPointerCapture(pointerId)) return;

    const { left, right, top } = panelBounds(handle);
    const sizeByEdge = { left: right - clientX, right: clientX - left, bottom: clientY - top };
    resize(sizeByEdge[edge]);
  };

  const onKeyDown = (event: KeyboardEvent) => {
    const direction = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    if (direction === undefined) return;

    event.preventDefault();
    const growthPx = (edge === 'left' ? -direction : direction) * KEY_PX;
    resize(panelBounds(handle)[dimension] + growthPx);
  };

  return (
    <hr
      ref={handle}
      class={`divider ${edge}`}
      style={{ gridArea: area }}
      tabIndex={0}
      aria-label={t('Size of the panel')}
      aria-orientation={edge === 'bottom' ? 'horizontal' : 'vertical'}
      aria-valuenow={measuredPercent}
      onPointerDown={({ pointerId }) => handle.current!.setPointerCapture(pointerId)}
      onPointerMove={onPointerMove}
      onDblClick={reset}
      onKeyDown={onKeyDown}
    />
  );
}

/** Stores the share of the grid that the user has given the panel, and applies it. */
function usePanelSize(
  handle: RefObject<HTMLElement | null>,
  name: string,
  dimension: 'width' | 'height',
) {
  const storageKey = `size ${name}`;
  const [chosenPercent, setChosenPercent] = useState(
    () => Number(readStored(storageKey)) || undefined,
  );
  const [measuredPercent, setMeasuredPercent] = useState(0);
  const percentOfGrid = (px: number) =>
    (100 * px) / handle.current!.parentElement!.getBoundingClientRect()[dimension];

  useLayoutEffect(() => {
    const { style } = handle.current!.parentElement!;
    style.setProperty(`--${name}`, chosenPercent ? `${chosenPercent}%` : null);
    setMeasuredPercent(Math.round(percentOfGrid(panelBounds(handle)[dimension])));
    return () => void style.removeProperty(`--${name}`);
  }, [chosenPercent]);

  const choose = (percent: number | undefined) => {
    setChosenPercent(percent);
    writeStored(storageKey, percent ?? null);
  };

  return {
    measuredPercent,
    resize: (px: number) => choose(Math.min(MAX_PERCENT, Math.max(MIN_PERCENT, percentOfGrid(px)))),
    reset: () => choose(undefined),
  };
}

function panelBounds(handle: RefObject<HTMLElement | null>): DOMRect {
  return handle.current!.previousElementSibling!.getBoundingClientRect();
}
