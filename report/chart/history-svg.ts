/**
 * Draws the operations of a linearizability violation as SVG, each as a bar from invocation to completion.
 * Timestamps are spaced evenly, since only their order matters.
 */

import type { ShownOperation } from '../../core/result/failure.ts';
import { formatOperation, formatPreciseSeconds } from '../failure/history.ts';
import { element, type XmlElement } from '../text/xml.ts';

export interface HistoryLabels {
  readonly title: string;
  readonly state: string;
  readonly impossible: string;
  readonly noAnswer: string;
}

const ENGLISH: HistoryLabels = {
  title: 'Operations that cannot be ordered; time is not to scale',
  state: 'state',
  impossible: 'impossible',
  noAnswer: 'no answer',
};

/** All sizes are in pixels. */
const MARGIN = 8;
const ROW_HEIGHT = 44;
const BAR_HEIGHT = 12;
const TICK_DISTANCE = 40;
/** Leaves room for half of the first time label. */
const LEFT = 36;
const CHARACTER_WIDTH = 7.3;

/** Readable on light and on dark backgrounds. */
const COLOURS = { ordered: '#3b82c4', impossible: '#e5484d' };

export function drawHistorySvg(operations: readonly ShownOperation[], words = ENGLISH): XmlElement {
  const all = operations.flatMap(({ startMs, endMs }) => [startMs, endMs ?? startMs]);
  const times = [...new Set(all)].sort((a, b) => a - b);
  // An operation without a response has no end time. Its bar extends one tick past the last timestamp.
  const xOf = (timeMs: number | undefined) =>
    LEFT + TICK_DISTANCE * (timeMs === undefined ? times.length : times.indexOf(timeMs));
  const bottom = ROW_HEIGHT * operations.length + MARGIN;
  const ticks = times.flatMap((timeMs, index) => {
    const x = xOf(timeMs);
    const y = bottom + (index % 2 === 0 ? 14 : 28);
    const label = { x, y, 'text-anchor': 'middle', 'font-size': 11, opacity: 0.75 };
    return [
      element('path', { d: `M${x} 0V${y - 12}`, stroke: 'currentColor', opacity: 0.15 }),
      element('text', label, formatPreciseSeconds(timeMs)),
    ];
  });

  let width = xOf(undefined);
  const rows = operations.flatMap((operation, index) => {
    const { client, startMs, endMs, state } = operation;
    const x = xOf(startMs);
    const y = ROW_HEIGHT * (index + 0.5);

    // Only the operation that cannot be ordered has no resulting state.
    const fill = state === undefined ? COLOURS.impossible : COLOURS.ordered;
    const call = `${client}: ${formatOperation(operation)}${endMs === undefined ? ` (${words.noAnswer})` : ''}`;
    const result = state === undefined ? words.impossible : `${words.state} ${state}`;
    const length = Math.max(xOf(endMs) - x, 2);

    // Put the result left of the bar if there is room, so that the picture fits a narrow panel.
    const leftOfBar = x - MARGIN - widthOf(result);
    const resultX = state === undefined && leftOfBar >= 0 ? leftOfBar : x + length + MARGIN;
    const callX = Math.max(0, Math.min(x, xOf(undefined) - widthOf(call)));
    width = Math.max(width, callX + widthOf(call), resultX + widthOf(result));
    const opacity = endMs === undefined ? 0.4 : 1;

    return [
      element('text', { x: callX, y: y - 6 }, call),
      element('rect', { x, y, width: length, height: BAR_HEIGHT, rx: 3, fill, opacity }),
      element('text', { x: resultX, y: y + BAR_HEIGHT - 2, fill, 'font-weight': 'bold' }, result),
    ];
  });

  const size = { width: Math.ceil(width + MARGIN), height: bottom + 36 };
  const attributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    ...size,
    viewBox: `0 0 ${size.width} ${size.height}`,
    role: 'img',
    style: 'max-width: 100%; height: auto',
    fill: 'currentColor',
    'font-family': 'ui-monospace, monospace',
    'font-size': 12,
  };
  return element('svg', attributes, element('title', {}, words.title), ...ticks, ...rows);
}

/** Estimates the width of a text in pixels. Chinese characters count double. */
function widthOf(text: string): number {
  return text.replace(/[\u2e80-\uffff]/g, '..').length * CHARACTER_WIDTH;
}
