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
  const timestamps = operations.flatMap(({ startMs, endMs }) => [startMs, endMs ?? startMs]);
  const times = [...new Set(timestamps)].sort((a, b) => a - b);
  const bottom = ROW_HEIGHT * operations.length + MARGIN;

  const ticks = times.flatMap((timeMs, index) => drawTick(timeMs, index, bottom));
  const rows = operations.map((operation, index) => drawRow(operation, index, times, words));

  const width = Math.max(xOfTick(times.length), ...rows.map(({ right }) => right));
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
  return element(
    'svg',
    attributes,
    element('title', {}, words.title),
    ...ticks,
    ...rows.flatMap(({ elements }) => elements),
  );
}

function xOfTick(index: number): number {
  return LEFT + TICK_DISTANCE * index;
}

/** The labels alternate between two lines, so that they do not overlap. */
function drawTick(timeMs: number, index: number, bottom: number): XmlElement[] {
  const x = xOfTick(index);
  const y = bottom + (index % 2 === 0 ? 14 : 28);
  const label = { x, y, 'text-anchor': 'middle', 'font-size': 11, opacity: 0.75 };
  return [
    element('path', { d: `M${x} 0V${y - 12}`, stroke: 'currentColor', opacity: 0.15 }),
    element('text', label, formatPreciseSeconds(timeMs)),
  ];
}

function drawRow(
  operation: ShownOperation,
  index: number,
  times: readonly number[],
  words: HistoryLabels,
): { elements: XmlElement[]; right: number } {
  const { startMs, endMs, state } = operation;
  const isAnswered = endMs !== undefined;
  const isImpossible = state === undefined;
  const { call, result } = labelsOf(operation, words);

  // Without an answer, the bar extends one tick past the last timestamp.
  const axisEnd = xOfTick(times.length);
  const x = xOfTick(times.indexOf(startMs));
  const endX = isAnswered ? xOfTick(times.indexOf(endMs)) : axisEnd;
  const length = Math.max(endX - x, 2);
  const y = ROW_HEIGHT * (index + 0.5);

  // Put the result left of the bar if there is room, so that the picture fits a narrow panel.
  const leftOfBar = x - MARGIN - widthOf(result);
  const resultX = isImpossible && leftOfBar >= 0 ? leftOfBar : x + length + MARGIN;
  const callX = Math.max(0, Math.min(x, axisEnd - widthOf(call)));

  const fill = isImpossible ? COLOURS.impossible : COLOURS.ordered;
  const opacity = isAnswered ? 1 : 0.4;
  const elements = [
    element('text', { x: callX, y: y - 6 }, call),
    element('rect', { x, y, width: length, height: BAR_HEIGHT, rx: 3, fill, opacity }),
    element('text', { x: resultX, y: y + BAR_HEIGHT - 2, fill, 'font-weight': 'bold' }, result),
  ];
  return { elements, right: Math.max(callX + widthOf(call), resultX + widthOf(result)) };
}

function labelsOf(
  operation: ShownOperation,
  words: HistoryLabels,
): { call: string; result: string } {
  const { client, endMs, state } = operation;
  const remark = endMs === undefined ? ` (${words.noAnswer})` : '';
  return {
    call: `${client}: ${formatOperation(operation)}${remark}`,
    result: state === undefined ? words.impossible : `${words.state} ${state}`,
  };
}

/** Estimates the width of a text in pixels. Chinese characters count double. */
function widthOf(text: string): number {
  return text.replace(/[\u2e80-\uffff]/g, '..').length * CHARACTER_WIDTH;
}
