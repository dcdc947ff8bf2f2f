/**
 * Draws a frame of the chart.
 *
 * From left to right, the canvas has the gutter with the rows' names, the plot, and a margin. The header stays in place
 * while the rows scroll by `top`. Except in `paintName`, x = 0 is the plot's left edge, so the gutter has negative x.
 * Note that `pen.box` takes (left, top, right, height).
 *
 * A row with a `band` shows a role or a workload, and one without shows a host and its faults. A row's `fold` is a
 * group of similar hosts, whereas `scale.folds()` are periods that the time axis compresses.
 */

import { lookOf, type ShownSpan, shownSpans } from '../../../report/chart/defects.ts';
import { t, translate, translateField } from '../language/language.ts';
import { describePlace, listHosts } from '../parts/host-names.ts';
import { describeState } from '../picture/playback.ts';
import { layOutChain } from './chain.ts';
import { type Mark, visibleMarks } from './marks.ts';
import { paintFailureHeader, paintStateAtFailure } from './paint-failure.ts';
import type { CanvasPen } from './pen.ts';
import { eventsInRow, outageLabel } from './picking.ts';
import { bottomOf, HEADING_HEIGHT, type Row } from './rows.ts';
import {
  AXIS_HEIGHT,
  type ChartScene,
  faultsOnHost,
  HEADER_HEIGHT,
  RIGHT_MARGIN,
  STEPS_HEIGHT,
} from './scene.ts';
import { axisTicks } from './ticks.ts';

const TICK_ROOM = 72;
const MIN_LABEL_ROOM = 8;
const MIN_FAULT_WIDTH = 2;
const MAX_WIDTH_WITHOUT_GAP = 3;
/** Leaves room for the dot of a step, which is on the lower edge of its bar. */
const CHAIN_TOP = HEADER_HEIGHT - 7;
const CHAIN_WIDTH = 2;
const FILLS = {
  leads: 'accent',
  follows: 'follows',
  seeks: 'seeks',
  paused: 'sunken',
  defect: 'signalWash',
} as const;

export function paintChart(pen: CanvasPen, scene: ChartScene): void {
  const { context, theme } = pen;
  const { gutter, scale, height, top } = scene;
  const width = gutter + scale.width + scene.margin;
  context.clearRect(0, 0, width, height);

  pen.clipped(0, HEADER_HEIGHT, width, height - HEADER_HEIGHT, () => {
    context.translate(0, HEADER_HEIGHT - top);
    const visibleRows = scene.rows.filter(
      (row) => bottomOf(row) > top && row.y - HEADING_HEIGHT < top + height,
    );
    for (const row of visibleRows) paintName(pen, row, scene);
    context.translate(gutter, 0);

    pen.clipped(0, top, scale.width, height, () => {
      for (const { fromMs, toMs } of scale.folds())
        pen.box(scale.x(fromMs), top, scale.x(toMs), height, theme.sunken);
      for (const row of visibleRows) (row.band ? paintRole : paintFaults)(pen, row, scene);
    });
    for (const row of visibleRows) paintHeading(pen, row, scene);
    for (const row of visibleRows) paintStateAtFailure(pen, row, scene);
  });

  context.save();
  context.translate(gutter, 0);
  paintAxis(pen, scene);
  paintSteps(pen, scene);
  paintFailureHeader(pen, scene);
  pen.clipped(0, 0, scale.width + RIGHT_MARGIN, height, () => paintOverlay(pen, scene));
  context.restore();
}

function paintHeading(
  pen: CanvasPen,
  { heading, y }: Row,
  { gutter, scale, margin }: ChartScene,
): void {
  if (!heading) return;

  const right = scale.width + margin;
  const text = heading === 'clients' ? t('Clients') : describePlace(heading) || t('Hosts');
  pen.box(-gutter, y - HEADING_HEIGHT, right, HEADING_HEIGHT, pen.theme.sunken);
  pen.text(
    pen.fit(text, gutter + scale.width - 8),
    8 - gutter,
    y - HEADING_HEIGHT / 2,
    pen.theme.dim,
  );
}

function paintName(
  pen: CanvasPen,
  row: Row,
  { gutter, scale, margin, current, names }: ChartScene,
): void {
  const { host, band, fold, y, height } = row;
  const { theme } = pen;
  const middle = y + height / 2;
  if (!band) pen.box(0, y, gutter + scale.width + margin, 1, theme.line);
  if (current === row) pen.box(0, y + 2, 2, height - 3, theme.accent);
  pen.font(!band);

  const indent = band ? 16 : 8;
  const room = gutter - indent - 4;
  const name = fold
    ? `${fold.isOpen ? '▾' : '▸'} ${fold.hosts.length} × ${listHosts(fold.hosts, names)}`
    : names.of(host.name);
  const text = band ? pen.fit(band.role, room) : pen.fitEnds(name, room);
  pen.text(text, indent, middle + (band ? 0 : 1), band ? theme.dim : theme.text);
  pen.font(false);
}

function paintFaults(pen: CanvasPen, { host, y, height }: Row, scene: ChartScene): void {
  const { chart, scale, names } = scene;
  const { theme } = pen;
  const faults = faultsOnHost(chart, host.name);
  for (const fault of faults) {
    const [x0, x1] = [scale.x(fault.fromMs), scale.x(fault.toMs)];
    if (x0 > scale.width) continue;
    pen.box(x0, y + 3, x1, height - 5, theme.signalWash);
    pen.box(x0, y + height - 4, Math.max(x1, x0 + MIN_FAULT_WIDTH), 2, theme.signal);
    pen.box(x0, y + 3, x0 + MIN_FAULT_WIDTH, height - 5, theme.signal);
  }

  // Faults that begin close together share a label, which may extend up to the next one.
  const starts = faults.map(({ fromMs }) => Math.max(0, scale.x(fromMs)));
  let titles: string[] = [];
  for (const [at, fault] of faults.entries()) {
    if (scale.x(fault.toMs) >= 0) titles.push(names.inText(translateField(fault, 'title')));
    const [x0, end] = [starts[at]!, Math.min(scale.width, starts[at + 1] ?? scale.width)];
    if (end - x0 < MIN_LABEL_ROOM && at + 1 < faults.length) continue;
    const bar = { x0, x1: Math.min(end, scale.x(fault.toMs)), end };
    if (titles.length > 0) paintFaultLabel(pen, titles.join('; '), bar, y + height / 2);
    titles = [];
  }
}

/** Red text that ran past its bar would look like a longer fault, so a label without room points at the bar instead. */
function paintFaultLabel(
  pen: CanvasPen,
  label: string,
  { x0, x1, end }: { readonly x0: number; readonly x1: number; readonly end: number },
  y: number,
): void {
  const fitsInside = x1 - x0 > pen.widthOf(label) + MIN_LABEL_ROOM;
  if (fitsInside || x1 - x0 >= end - x1) pen.textIn(label, x0 + 2, x1, y, pen.theme.signal);
  else pen.textIn(`← ${label}`, x1, end, y, pen.theme.dim);
}

function paintRole(pen: CanvasPen, row: Row, { scale, events, names }: ChartScene): void {
  const { host, band, y, height } = row;
  const { theme } = pen;
  for (const { fromMs, toMs } of host.dark) {
    const [x0, x1] = [scale.x(fromMs), scale.x(toMs)];
    pen.box(x0, y, x1, height, theme.sunken);
    if (band === host.bands[0]) pen.textIn(t('powered off'), x0, x1, y + height / 2, theme.dim);
  }
  for (const mark of visibleMarks(shownSpans(band!), scale))
    paintState(pen, mark, y + 1, height - 2);

  if (row.outage) {
    const [x0, x1] = [scale.x(row.outage.fromMs), scale.x(row.outage.toMs)];
    pen.box(x0, y + 1, x1, height - 2, theme.signal);
    const label = names.inText(outageLabel(row.outage));
    const middle = y + height / 2 + 0.5;
    if (pen.widthOf(label) < x1 - x0) pen.textIn(label, x0, x1, middle, theme.surface);
    else if (scale.width - x1 > x0) pen.textIn(label, x1, scale.width, middle, theme.signal);
    else pen.textIn(label, x0 - pen.widthOf(label) - 8, x0, middle, theme.signal);
  }

  for (const { timeMs } of eventsInRow(events, row))
    pen.vertical(scale.x(timeMs), y + height - 5, y + height - 1, theme.dim);
}

function paintState(
  pen: CanvasPen,
  { x0, x1, of: span }: Mark<ShownSpan>,
  y: number,
  height: number,
): void {
  const { theme } = pen;
  // Leave a gap of one pixel between states, if there is room.
  const end = x1 - x0 > MAX_WIDTH_WITHOUT_GAP ? x1 - 1 : x1;
  const look = lookOf(span);
  const isSolid = look === 'leads';
  const isImpaired = look === 'paused' || look === 'defect';
  pen.box(x0, y, end, height, theme[FILLS[look]]);
  if (isImpaired) pen.outline(x0, y, end, height, theme.signal);
  const text = isImpaired || span.state !== '' ? describeState(span) : '';
  pen.textIn(text, x0, end, y + height / 2 + 0.5, isSolid ? theme.onAccent : theme.text);
}

function paintAxis(pen: CanvasPen, { scale }: ChartScene): void {
  const { theme } = pen;
  for (const { x, label } of axisTicks(scale, TICK_ROOM)) {
    pen.vertical(x, AXIS_HEIGHT - 4, AXIS_HEIGHT, theme.line);
    const fits = x + 3 + pen.widthOf(label) <= scale.width + RIGHT_MARGIN;
    if (fits) pen.text(label, x + 3, AXIS_HEIGHT / 2, theme.dim);
  }

  for (const { fromMs, toMs } of scale.folds()) {
    const [x0, x1] = [scale.x(fromMs), scale.x(toMs)];
    pen.box(x0, 2, x1, AXIS_HEIGHT - 4, theme.sunken);
    pen.textIn(`${Math.round((toMs - fromMs) / 1_000)} s`, x0, x1, AXIS_HEIGHT / 2, theme.dim);
  }
}

function paintSteps(pen: CanvasPen, { scale, steps, gutter, names }: ChartScene): void {
  const { theme } = pen;
  pen.text(t('steps'), 8 - gutter, AXIS_HEIGHT + STEPS_HEIGHT / 2, theme.dim);
  pen.clipped(0, AXIS_HEIGHT, scale.width, STEPS_HEIGHT, () => {
    for (const { x0, x1, of: step } of visibleMarks(steps, scale)) {
      const end = x1 - x0 > MAX_WIDTH_WITHOUT_GAP ? x1 - 1 : x1;

      const passedColour = step.isFault ? theme.signalWash : theme.sunken;
      const colour = step.passed ? passedColour : theme.signal;
      pen.box(x0, AXIS_HEIGHT + 1, end, STEPS_HEIGHT - 3, colour);
      if (x1 - x0 > MAX_WIDTH_WITHOUT_GAP)
        pen.box(x0, AXIS_HEIGHT + 1, x0 + 1, STEPS_HEIGHT - 3, theme.dim);
      const ink = step.passed ? theme.text : theme.surface;
      pen.textIn(names.inText(translate(step.title)), x0, end, AXIS_HEIGHT + STEPS_HEIGHT / 2, ink);
    }
  });
}

/** Draws the chain of causes, the flags and the cursor on top of the rows. Their lines leave out the texts. */
function paintOverlay(pen: CanvasPen, scene: ChartScene): void {
  // The chain scrolls with the rows, and must not run over the texts of the header.
  const { scale, height } = scene;
  pen.clipped(0, CHAIN_TOP, scale.width + RIGHT_MARGIN, height, () => paintChain(pen, scene));
  paintFlags(pen, scene);
  pen.verticalAroundTexts(scale.x(scene.momentMs), 0, height, pen.theme.text);
}

function paintChain(pen: CanvasPen, { scale, rows, top, chain }: ChartScene): void {
  const { theme, context } = pen;
  const shift = HEADER_HEIGHT - top;
  const timelineY = HEADER_HEIGHT - 3 - shift;
  const { lines, points } = layOutChain(chain, rows, scale, timelineY);
  context.save();
  context.translate(0, shift);
  // Only the vertical parts need a border. The horizontal ones run in the gap between two rows.
  for (const [, corner, effect] of lines)
    pen.verticalAroundTexts(corner.x, corner.y, effect.y, theme.surface, CHAIN_WIDTH + 2);
  for (const [cause, corner, effect] of lines) {
    const [x0, x1] = [Math.min(cause.x, corner.x), Math.max(cause.x, corner.x)];
    pen.box(x0, cause.y, x1, CHAIN_WIDTH, theme.text);
    pen.verticalAroundTexts(corner.x, corner.y, effect.y, theme.text, CHAIN_WIDTH);
  }
  for (const [at, { x, y }] of points.entries()) {
    pen.dot(x, y, at === 0 ? 5.5 : 4, theme.surface);
    pen.dot(x, y, at === 0 ? 4 : 2.5, theme.text);
  }
  context.restore();
}

function paintFlags(pen: CanvasPen, { scale, height, flags }: ChartScene): void {
  const { theme } = pen;
  for (const { timeMs, label, kind } of flags) {
    const x = scale.x(timeMs);
    const colour = kind === 'bad' ? theme.signal : theme.accent;
    const width = pen.widthOf(label) + 10;
    // Put a deadline's label left of its line and other labels right of theirs, unless they would not fit.
    const isBefore = kind === 'bad' ? x >= width : x + width > scale.width;
    const left = isBefore ? x - width : x;
    pen.verticalAroundTexts(x, 0, height, colour, 2);
    pen.box(left, 0, left + width, AXIS_HEIGHT - 2, colour);
    pen.text(label, left + 5, AXIS_HEIGHT / 2, theme.surface);
  }
}
