/** Converts steps, faults and role states to the labelled bars of a run's chart. */

import { english } from '../../core/base/errors/message.ts';
import type { Band, ChartPeriod, FaultBar, OutageBar } from '../../core/result/chart.ts';
import type { StepResult } from '../../core/result/step.ts';
import { chartTitle } from '../../core/scenario/step-title.ts';
import { humanDuration } from '../text/units.ts';
import type { ColourName } from './chart-colours.ts';
import { lookOf, shownSpans, withDefect } from './defects.ts';

export interface Bar extends ChartPeriod {
  readonly text: string;
  readonly colour: ColourName;
  readonly tooltip?: string;
}

/** Returns the executed steps that have no child steps, sorted by start time. */
export function leafSteps(steps: readonly StepResult[]): StepResult[] {
  const groups = new Set(
    steps.map(({ path }) => path.slice(0, Math.max(0, path.lastIndexOf('.')))),
  );
  return steps
    .filter(({ path, skipped }) => !groups.has(path) && skipped === undefined)
    .sort((a, b) => a.startMs - b.startMs);
}

/** When the steps that lead to the `start` stage had ended; 0 if there are none. */
export function setupEndOf(steps: readonly StepResult[]): number {
  return Math.max(0, ...steps.filter(({ setup }) => setup).map(({ endMs }) => endMs));
}

export function sectionBar({ startMs, endMs, name = '' }: StepResult): Bar {
  return { fromMs: startMs, toMs: endMs, text: name, colour: 'part' };
}

export function stepBar(step: StepResult): Bar {
  const { startMs, endMs, passed } = step;
  const text = (passed ? '' : '✗ ') + english(chartTitle(step));
  return { fromMs: startMs, toMs: endMs, text, colour: passed ? 'step' : 'failed' };
}

export function faultBar({ fromMs, toMs, title }: FaultBar): Bar {
  return { fromMs, toMs, text: title, colour: 'fault' };
}

export function outageBar({ fromMs, toMs, subject }: OutageBar): Bar {
  const text = `${subject} waited ${humanDuration(toMs - fromMs)}`;
  return { fromMs, toMs, text, colour: 'fault' };
}

export function stateBars(band: Band, { toMs }: ChartPeriod): Bar[] {
  return shownSpans(band).map((span) => {
    const text = withDefect(span.state || 'running', span.defect);
    const until = Math.min(span.toMs, toMs);
    const tooltip = `${text}, ${humanDuration(until - span.fromMs)}`;
    const label = span.paused ? `${text} (paused)` : text;
    return { ...span, text: label, colour: lookOf(span), tooltip };
  });
}
