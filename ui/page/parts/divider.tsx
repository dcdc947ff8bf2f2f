/**
 * A handle that resizes a panel, by dragging or with the arrow keys. It must directly follow its panel in
 * a grid, and sets the size as a CSS variable of that grid. A double click resets it.
 */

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
  const own = useRef<HTMLHRElement>(null);
  const [percent, setPercent] = useState(() => Number(readStored(`size ${name}`)) || undefined);
  const [shown, setShown] = useState(0);
  const side = edge === 'bottom' ? 'height' : 'width';
  const panel = () => own.current!.previousElementSibling!.getBoundingClientRect();
  const whole = () => own.current!.parentElement!.getBoundingClientRect()[side];
  useLayoutEffect(() => {
    const { style } = own.current!.parentElement!;
    style.setProperty(`--${name}`, percent ? `${percent}%` : null);
    setShown(Math.round((100 * panel()[side]) / whole()));
    return () => void style.removeProperty(`--${name}`);
  }, [percent]);

  const set = (px: number | undefined) => {
    const share = px === undefined ? undefined : (100 * px) / whole();
    const next = share === undefined ? share : Math.min(MAX_PERCENT, Math.max(MIN_PERCENT, share));
    setPercent(next);
    writeStored(`size ${name}`, next ?? null);
  };

  const onPointerMove = ({ clientX, clientY, pointerId }: PointerEvent) => {
    if (!own.current!.hasPointerCapture(pointerId)) return;
    const { left, right, top } = panel();
    set({ left: right - clientX, right: clientX - left, bottom: clientY - top }[edge]);
  };

  const onKeyDown = (event: KeyboardEvent) => {
    const by = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    set(panel()[side] + (edge === 'left' ? -by : by) * KEY_PX);
  };

  return (
    <hr
      ref={own}
      class={`divider ${edge}`}
      style={{ gridArea: area }}
      tabIndex={0}
      aria-label={t('Size of the panel')}
      aria-orientation={edge === 'bottom' ? 'horizontal' : 'vertical'}
      aria-valuenow={shown}
      onPointerDown={({ pointerId }) => own.current!.setPointerCapture(pointerId)}
      onPointerMove={onPointerMove}
      onDblClick={() => set(undefined)}
      onKeyDown={onKeyDown}
    />
  );
}
