/** Mouse and touch input of the chart: click to select, drag to pan, wheel or pinch to zoom. */

import { useRef } from 'preact/hooks';
import type { TimeScale } from './time-scale.ts';
import type { ChartView } from './view-state.ts';

interface GestureOptions {
  readonly viewport: ChartView;
  readonly scale: TimeScale;
  readonly gutter: number;
  onClick(x: number, y: number): void;
}

/** A pointer that moves less than this counts as a click. */
const CLICK_PX = 4;
const MIN_PINCH_PX = 20;
const ZOOM_PER_WHEEL_UNIT = 1.0015;

export function useGestures({ viewport, scale, gutter, onClick }: GestureOptions) {
  // The pointers that are down. `startX` becomes infinite once a pointer drags, so that it can no longer click, even if
  // it returns to where it started.
  const pointers = useRef(new Map<number, { x: number; startX: number }>()).current;
  const pointerXs = () => [...pointers.values()].map(({ x }) => x) as [number, number];
  const pinchDistance = () => Math.max(MIN_PINCH_PX, Math.abs(pointerXs()[0] - pointerXs()[1]));

  return {
    onPointerDown(event: PointerEvent) {
      const { clientX } = event;
      pointers.set(event.pointerId, { x: clientX, startX: clientX });
    },
    onPointerMove(event: PointerEvent) {
      const pointer = pointers.get(event.pointerId);
      if (!pointer) return;

      const previousDistance = pointers.size === 2 ? pinchDistance() : 0;
      const movedPx = event.clientX - pointer.x;
      if (Math.abs(event.clientX - pointer.startX) < CLICK_PX && pointers.size === 1) return;

      // Capture only once dragging has started, because a captured pointer does not click its target.
      (event.currentTarget as Element).setPointerCapture(event.pointerId);
      pointers.set(event.pointerId, { x: event.clientX, startX: Number.POSITIVE_INFINITY });
      if (pointers.size === 1) return viewport.pan(-movedPx / scale.width);

      const middle = (pointerXs()[0] + pointerXs()[1]) / 2 - bounds(event).left - gutter;
      viewport.zoom(previousDistance / pinchDistance(), scale.timeAt(middle));
    },
    onPointerUp(event: PointerEvent) {
      const pointer = pointers.get(event.pointerId);
      pointers.delete(event.pointerId);
      if (!pointer || pointer.startX === Number.POSITIVE_INFINITY) return;
      onClick(event.clientX - bounds(event).left, event.clientY - bounds(event).top);
    },
    onPointerCancel(event: PointerEvent) {
      pointers.delete(event.pointerId);
    },
    onWheel(event: WheelEvent) {
      const frame = event.currentTarget as HTMLElement;
      const rowsOverflow = frame.scrollHeight > frame.clientHeight;
      const isSideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey;
      const timeMs = scale.timeAt(event.clientX - bounds(event).left - gutter);

      // If the rows overflow, the plain wheel is left to scroll them, and zooming needs Ctrl or Cmd.
      if (isSideways) viewport.pan((event.deltaX || event.deltaY) / scale.width);
      else if (rowsOverflow && !event.ctrlKey && !event.metaKey) return;
      else viewport.zoom(ZOOM_PER_WHEEL_UNIT ** event.deltaY, timeMs);
      event.preventDefault();
    },
  };
}

function bounds({ currentTarget }: Event): DOMRect {
  return (currentTarget as Element).getBoundingClientRect();
}
