/** The data for one frame of the chart, and its layout constants. */

import type { Text } from '../../../core/base/errors/message.ts';
import type { ShortHostNames } from '../../../core/base/util/host-names.ts';
import type { ChartEvent, ChartPeriod, FaultBar, RunChart } from '../../../core/result/chart.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import type { Row } from './rows.ts';
import type { TimeScale } from './time-scale.ts';

/** A step of the timeline, drawn above the hosts. */
export interface StepBar extends ChartPeriod {
  readonly title: Text;
  /** The commands as they were typed, each after its host. */
  readonly typed?: string;
  readonly isFault: boolean;
  readonly path: string;
  readonly passed: boolean;
}

/** A labelled moment: a deadline, or the moment at which a check would have held. */
export interface TimeMarker {
  readonly timeMs: number;
  readonly label: string;
  readonly kind: 'good' | 'bad';
}

export interface ChartScene {
  readonly chart: RunChart;
  readonly names: ShortHostNames;
  readonly steps: readonly StepBar[];
  readonly rows: readonly Row[];
  readonly scale: TimeScale;
  /** Width of the names on the left. */
  readonly gutter: number;
  /** Width of the room to the right of the time axis. */
  readonly margin: number;
  readonly height: number;
  /** How far the rows are scrolled. */
  readonly top: number;
  readonly momentMs: number;
  /** The causes to draw, nearest first. */
  readonly chain: readonly CauseLink[];
  readonly flags: readonly TimeMarker[];
  /** The events in view. */
  readonly events: readonly ChartEvent[];
  /** The selected row. */
  readonly current: Row | undefined;
}

/** The right margin in pixels, so that marks at the end of the run are not clipped. */
export const RIGHT_MARGIN = 8;
export const AXIS_HEIGHT = 20;
export const STEPS_HEIGHT = 20;
/** The height of the time axis and the step bars, which stay fixed when the rows scroll. */
export const HEADER_HEIGHT = AXIS_HEIGHT + STEPS_HEIGHT + 2;

export function faultsOnHost(chart: RunChart, host: string): readonly FaultBar[] {
  return chart.faults.filter(({ hosts }) => hosts.length === 0 || hosts.includes(host));
}
