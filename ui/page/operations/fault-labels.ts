/** Places the faults of a latency plot, with their names in rows above it. */

import type { FaultBar } from '../../../core/result/chart.ts';
import type { TimeScale } from '../chart/time-scale.ts';

const MAX_ROWS = 4;
const GAP_PX = 6;

export interface PlacedFault extends FaultBar {
  readonly fromPx: number;
  readonly toPx: number;
  /** Undefined if no row has room. */
  readonly label: { readonly row: number; readonly leftPx: number } | undefined;
}

export function placeFaults(faults: readonly FaultBar[], scale: TimeScale): PlacedFault[] {
  const pen = document.createElement('canvas').getContext('2d')!;
  pen.font = `11px ${getComputedStyle(document.body).fontFamily}`;
  const rowEndsPx = new Array<number>(MAX_ROWS).fill(0);

  return faults
    .filter(({ toMs }) => scale.x(toMs) >= 0)
    .sort((a, b) => a.fromMs - b.fromMs)
    .map((fault) => {
      const [fromPx, toPx] = [Math.max(0, scale.x(fault.fromMs)), scale.x(fault.toMs)];
      const widthPx = pen.measureText(fault.title).width + GAP_PX;
      const leftPx = Math.max(0, Math.min(fromPx, scale.width - widthPx));
      const row = rowEndsPx.findIndex((endPx) => endPx <= leftPx);
      if (row >= 0) rowEndsPx[row] = Math.max(toPx, leftPx + widthPx);
      return { ...fault, fromPx, toPx, label: row < 0 ? undefined : { row, leftPx } };
    });
}
