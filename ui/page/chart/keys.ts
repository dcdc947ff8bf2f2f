/** Keyboard input of the chart: arrows move between events and rows, Enter shows causes, Space unfolds, + and - zoom. */

import type { SelectedEvent } from './picking.ts';
import { adjacentEventTime, eventAt } from './picking.ts';
import type { Row } from './rows.ts';
import type { ChartScene } from './scene.ts';
import type { ChartView } from './view-state.ts';

interface KeyOptions {
  readonly scene: ChartScene;
  readonly viewport: ChartView;
  setCurrent(row: number): void;
  /** Opens or closes the fold of a row. */
  toggle(row: Row): void;
  onMoment(timeMs: number): void;
  onPick(pick: SelectedEvent): void;
}

export function useChartKeys(options: KeyOptions) {
  const { scene, viewport, setCurrent, toggle, onMoment, onPick } = options;
  const { chart, rows, current, momentMs } = scene;
  const rowIndex = current ? rows.indexOf(current) : 0;

  const selectTime = (timeMs: number | undefined) => {
    if (timeMs === undefined) return;
    onMoment(timeMs);
    viewport.show({ fromMs: timeMs, toMs: timeMs });
  };

  const row = rows[rowIndex];
  const actions: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => selectTime(row && adjacentEventTime(scene, row, momentMs, -1)),
    ArrowRight: () => selectTime(row && adjacentEventTime(scene, row, momentMs, 1)),
    ArrowUp: () => setCurrent(Math.max(0, rowIndex - 1)),
    ArrowDown: () => setCurrent(Math.min(rows.length - 1, current ? rowIndex + 1 : 0)),
    Home: () => selectTime(0),
    End: () => selectTime(chart.endMs),
    '+': () => viewport.zoom(1 / 2, momentMs),
    '=': () => viewport.zoom(1 / 2, momentMs),
    '-': () => viewport.zoom(2, momentMs),
    '0': () => viewport.fit(),
    ...(row?.fold && { ' ': () => toggle(row) }),
    Enter: () => {
      const pick = row && eventAt(scene, row, momentMs);
      if (pick) onPick(pick);
    },
  };

  return {
    onKeyDown(event: KeyboardEvent) {
      const action = actions[event.key];
      if (!action || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      action();
    },
  };
}
