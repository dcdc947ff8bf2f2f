/** The interactive chart of a run: the state of each role over virtual time. */

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ChartPeriod, RunChart } from '../../../core/result/chart.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { groupByHistory } from '../../../report/chart/host-groups.ts';
import { t } from '../language/language.ts';
import { useDarkMode, useSize } from '../parts/hooks.ts';
import { useHostNames } from '../parts/host-names.ts';
import { Legend, type LegendEntry } from '../parts/legend.tsx';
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
const MAX_GUTTER_PX = 220;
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
  const canvas = useRef<HTMLCanvasElement>(null);
  const { width, height } = useSize(frame);
  const isDark = useDarkMode();
  const [top, setTop] = useState(0);
  // Tracks the selected row by name, because row indexes shift in an interactive run when a role starts.
  const [currentName, setCurrentName] = useState<string>();
  const names = useHostNames();
  const [opened, setOpened] = useState<readonly string[]>([]);
  const groups = useMemo(() => groupByHistory(chart, props.setupEndMs), [chart]);
  const rows = useMemo(() => layOutRows(chart, groups, opened), [groups, opened]);
  const toggle = ({ fold, host: { name } }: Row) => {
    if (fold) setOpened(fold.isOpen ? opened.filter((other) => other !== name) : [...opened, name]);
  };
  const viewport = useChartView(chart, steps, props.start);

  const gutter = Math.round(Math.min(MAX_GUTTER_PX, width * 0.27));
  const margin =
    chart.failedAtMs === undefined
      ? RIGHT_MARGIN
      : Math.round(Math.min(MAX_FAILURE_MARGIN_PX, width * 0.2));
  const plotWidth = Math.max(1, width - gutter - margin);
  const scale = new TimeScale(viewport.folding, viewport.view, plotWidth);
  const current = rows.find(({ name }) => name === currentName);
  const setCurrent = (at: number) => setCurrentName(rows[at]?.name);
  // Load events only for rows in view. Skip a row that stands for several hosts (a fold), since their events differ.
  const hosts = rows.filter(({ y, fold }) => !fold && y + ROW_HEIGHT > top && y < top + height);
  const events = useEvents(props.readEvents, [...new Set(hosts.map(({ host }) => host.name))], {
    fromMs: scale.timeAt(0),
    toMs: scale.timeAt(scale.width),
  });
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

  const theme = useMemo(() => frame.current && readTheme(frame.current), [isDark, width > 0]);
  useLayoutEffect(() => {
    const element = canvas.current;
    const context = element?.getContext('2d');
    if (!element || !context || !theme || width === 0) return;

    const ratio = devicePixelRatio;
    element.width = Math.round(width * ratio);
    element.height = Math.round(height * ratio);
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    paintChart(new CanvasPen(context, theme), scene);
  });

  useLayoutEffect(() => {
    if (props.scrollTo) viewport.show(props.scrollTo);
  }, [props.scrollTo]);

  // Handles a click. The gutter on the left has the rows' names, and the margin on the right stands for the time of the
  // failure. The selected time snaps to an event within `REACH_PX`.
  const choose = (x: number, y: number) => {
    const failureMs = x > gutter + plotWidth ? chart.failedAtMs : undefined;
    const timeMs = failureMs ?? Math.max(0, Math.min(chart.endMs, scale.timeAt(x - gutter)));
    const row = y < HEADER_HEIGHT ? undefined : rowAt(rows, y - HEADER_HEIGHT + top);
    setCurrentName(row?.name);
    if (row?.fold && x < gutter) return toggle(row);

    if (row) props.onRow?.({ host: row.host.name, role: row.band?.role });
    const reachMs = scale.timeAt(x - gutter + REACH_PX) - scale.timeAt(x - gutter);
    const pick = row && eventAt(scene, row, timeMs, reachMs);
    const isNear = pick && Math.abs(pick.timeMs - timeMs) <= reachMs;
    onMoment(isNear ? pick.timeMs : timeMs);
    if (pick) onPick(pick);
  };
  const gestures = useGestures({ viewport, scale, gutter, onClick: choose });
  const keys = useChartKeys({ scene, viewport, setCurrent, toggle, onMoment, onPick });
  const readout = names.inText(describeRow(scene, current ?? rows[0]!, momentMs));

  return (
    <section class="chart" aria-label={t('Chart')}>
      <ChartTools
        viewport={viewport}
        momentMs={momentMs}
        readout={current ? readout : t('Click a state to see its causes.')}
      />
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
