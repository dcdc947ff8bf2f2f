/** Lays out a chain of causes on the chart: a point for each event, and the lines between them. */

import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { findProcessRow, type Row } from './rows.ts';
import type { TimeScale } from './time-scale.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

type ChainLine = readonly [cause: Point, corner: Point, effect: Point];

export interface ChainLayout {
  readonly points: readonly Point[];
  /** A polyline from each cause to its effect: first horizontal, then vertical. */
  readonly lines: readonly ChainLine[];
}

/** `links` starts with the nearest cause. Events of the timeline have no host, and are put at `timelineY`. */
export function layOutChain(
  links: readonly CauseLink[],
  rows: readonly Row[],
  scale: TimeScale,
  timelineY: number,
): ChainLayout {
  const points = links.map(({ host, process, timeMs }): Point => {
    const row = host === '' ? undefined : findProcessRow(rows, host, process);
    return { x: scale.x(timeMs), y: row ? row.y + row.height - 1 : timelineY };
  });
  const lines = points.slice(1).map((cause, at): ChainLine => {
    const effect = points[at]!;
    return [cause, { x: effect.x, y: cause.y }, effect];
  });
  return { points, lines };
}
