/** The interactive chart of a run: the state of each role over virtual time. */

import type { RefObject } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { unique } from '../../../core/base/util/lists.ts';
import type { ChartPeriod, RunChart } from '../../../core/result/chart.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { groupByHistory } from '../../../report/chart/host-groups.ts';
import { t } from '../language/language.ts';
import { useDarkMode, useSize } from '../parts/hooks.ts';
import { useHostNames } from '../parts/host-names.ts';
import { Legend, type LegendEntry } from '../parts/legend.tsx';
import { useRealProcesses } from '../real/real-run.ts';
import { ChartTools } from './chart-tools.tsx';
import { type ReadEvents, useEvents } from './events.ts';
import { useGestures } from './gestures.ts';
import { useChartKeys } from './keys.ts';
import { paintChart } from './paint.ts';
import { CanvasPen } from './pen.ts';
import { describeRow, eventAt, type SelectedEvent } from './picking.ts';
import { layOutRows, ROW_HEIGHT, type Row, rowAt, totalRowHeight } from './rows.ts';
import {
  type ChartScene,
  HEADER_HEIGHT,
  RIGHT_MARGIN,
  type StepBar,
  type TimeMarker,
} from './scene.ts';
import { readTheme } from './theme.ts';
import { TimeScale } from './time-scale.ts';
import { useChartView } from './view-state.ts';

export interface ChartProps {
  readonly chart: RunChart;
  readonly steps: readonly StepBar[];
  /** Hosts that differ only before this time count as alike. */
  readonly setupEndMs: number;
  readonly momentMs: number;
  readonly chain?: readonly CauseLink[];
  readonly flags?: readonly TimeMarker[];
  /** The period that is visible at first. Default: the whole run. */
  readonly start?: ChartPeriod | undefined;
  /** The chart scrolls to this period whenever the prop changes. */
  readonly scrollTo?: ChartPeriod | undefined;
  /** Loads the events in view. If omitted, only state changes can be selected. */
  readonly readEvents?: ReadEvents | undefined;
  onMoment(timeMs: number): void;
  /** Called when the user selects an event, to show its causes. */
  onPick(pick: SelectedEvent): void;
  /** Called when the user selects a host or a role. */
  onRow?(row: { readonly host: string; readonly role: string | undefined }): void;
}

/** A click selects an event within this distance. */
const REACH_PX = 5;
const GUTTER_SHARE = 0.27;
const MAX_GUTTER_PX = 220;
const FAILURE_MARGIN_SHARE = 0.2;
const MAX_FAILURE_MARGIN_PX = 104;

const LEGEND: readonly LegendEntry[] = [
  ['leads', 'leader or active'],
  ['follows', 'follower or serving'],
  ['seeks', 'not ready'],
  ['defect', 'defect'],
  ['down', 'not running'],
  ['paused', 'paused'],
  ['fault', 'active fault'],
  ['outage', 'outage or failed step'],
  ['cause', 'causal chain'],
  ['event', 'events'],
  ['moment', 'selected time'],
];

export function Chart(props: ChartProps) {
  const { chart, steps, momentMs, chain = [], flags = [], onMoment, onPick } = props;
  const frame = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(frame);
  const [top, setTop] = useState(0);
  const names = useHostNames();
  const { rows, current, select, toggle } = useRows(chart, props.setupEndMs);
  const viewport = useChartView(chart, steps, props.start);

  const gutter = Math.round(Math.min(MAX_GUTTER_PX, width * GUTTER_SHARE));
  const margin = rightMarginPx(chart, width);
  const plotWidth = Math.max(1, width - gutter - margin);
  const scale = new TimeScale(viewport.folding, viewport.view, plotWidth);
  const periodInView = { fromMs: scale.timeAt(0), toMs: scale.timeAt(scale.width) };
  const events = useEvents(props.readEvents, hostsInView(rows, top, height), periodInView);

  const scene: ChartScene = {
    chart,
    names,
    steps,
    rows,
    scale,
    gutter,
    margin,
    height,
    top,
    momentMs,
    chain,
    flags,
    events,
    current,
  };
  const canvas = usePaintedCanvas(frame, width, scene);

  useLayoutEffect(() => {
    if (props.scrollTo) viewport.show(props.scrollTo);
  }, [props.scrollTo]);

  const onClick = (x: number, y: number) => {
    const row = y < HEADER_HEIGHT ? undefined : rowAt(rows, y - HEADER_HEIGHT + top);
    select(row);

    const isOnName = x < gutter;
    if (row?.fold && isOnName) return toggle(row);
    if (row) props.onRow?.({ host: row.host.name, role: row.band?.role });

    const { timeMs, event } = clickTarget(scene, row, x);
    onMoment(timeMs);
    if (event) onPick(event);
  };

  const gestures = useGestures({ viewport, scale, gutter, onClick });
  const setCurrent = (index: number) => select(rows[index]);
  const keys = useChartKeys({ scene, viewport, setCurrent, toggle, onMoment, onPick });
  const hint = useRealProcesses() ? '' : t('Click a state to see its causes.');
  const readout = names.inText(describeRow(scene, current ?? rows[0]!, momentMs));

  return (
    <section class="chart" aria-label={t('Chart')}>
      <ChartTools viewport={viewport} momentMs={momentMs} readout={current ? readout : hint} />
      <div
        class="chart-frame"
        ref={frame}
        onScroll={({ currentTarget }) => setTop(currentTarget.scrollTop)}
        role="slider"
        tabIndex={0}
        aria-label={t(
          'Time. Left and right move between changes, up and down between roles, Enter shows the causes',
        )}
        aria-valuemin={0}
        aria-valuemax={chart.endMs / 1_000}
        aria-valuenow={momentMs / 1_000}
        aria-valuetext={`${(momentMs / 1_000).toFixed(3)} s. ${readout}`}
        {...gestures}
        {...keys}
      >
        <canvas ref={canvas} style={{ width: `${width}px`, height: `${height}px` }} />
        <div
          style={{ height: `${Math.max(0, totalRowHeight(rows) + HEADER_HEIGHT + 8 - height)}px` }}
        />
      </div>
      <Legend entries={LEGEND} />
    </section>
  );
}

function useRows(chart: RunChart, setupEndMs: number) {
  // Tracks the selected row by name, because row indexes shift in an interactive run when a role starts.
  const [currentName, setCurrentName] = useState<string>();
  const [openFolds, setOpenFolds] = useState<readonly string[]>([]);
  const groups = useMemo(() => groupByHistory(chart, setupEndMs), [chart]);
  const rows = useMemo(() => layOutRows(chart, groups, openFolds), [groups, openFolds]);

  return {
    rows,
    current: rows.find(({ name }) => name === currentName),
    select: (row: Row | undefined) => setCurrentName(row?.name),
    toggle({ fold, host }: Row) {
      if (!fold) return;
      if (fold.isOpen) setOpenFolds(openFolds.filter((name) => name !== host.name));
      else setOpenFolds([...openFolds, host.name]);
    },
  };
}

/** Returns the ref for a canvas, on which it paints the scene after every render. */
function usePaintedCanvas(frame: RefObject<HTMLElement | null>, width: number, scene: ChartScene) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const isDark = useDarkMode();
  const theme = useMemo(() => frame.current && readTheme(frame.current), [isDark, width > 0]);

  useLayoutEffect(() => {
    const element = canvas.current;
    const context = element?.getContext('2d');
    if (!element || !context || !theme || width === 0) return;

    const ratio = devicePixelRatio;
    element.width = Math.round(width * ratio);
    element.height = Math.round(scene.height * ratio);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    paintChart(new CanvasPen(context, theme), scene);
  });

  return canvas;
}

function rightMarginPx({ failedAtMs }: RunChart, width: number): number {
  if (failedAtMs === undefined) return RIGHT_MARGIN;
  return Math.round(Math.min(MAX_FAILURE_MARGIN_PX, width * FAILURE_MARGIN_SHARE));
}

/** Skips a row that stands for several hosts (a fold), since their events differ. */
function hostsInView(rows: readonly Row[], top: number, height: number): string[] {
  const visible = rows.filter(({ y, fold }) => !fold && y + ROW_HEIGHT > top && y < top + height);
  return unique(visible.map(({ host }) => host.name));
}

/** The margin on the right stands for the time of the failure. The time snaps to an event within `REACH_PX`. */
function clickTarget(
  scene: ChartScene,
  row: Row | undefined,
  x: number,
): { timeMs: number; event: SelectedEvent | undefined } {
  const { chart, scale, gutter } = scene;
  const pointedMs = scale.timeAt(x - gutter);
  const failureMs = x > gutter + scale.width ? chart.failedAtMs : undefined;
  const timeMs = failureMs ?? Math.max(0, Math.min(chart.endMs, pointedMs));

  const reachMs = scale.timeAt(x - gutter + REACH_PX) - pointedMs;
  const event = row && eventAt(scene, row, timeMs, reachMs);
  const isNear = event && Math.abs(event.timeMs - timeMs) <= reachMs;
  return { timeMs: isNear ? event.timeMs : timeMs, event };
}
