/** The value of a measure and its format. */

import {
  concat,
  english,
  msg,
  type Text,
  type Translatable,
  term,
} from '../../base/errors/message.ts';

/** How the value of a measure is written in checks and reports. `ppm` (parts per million) is written as a percentage. */
export type MeasureUnit = 'count' | 'duration' | 'per second' | 'ppm';

/**
 * The value of a metric. Undefined means that nothing was measured, which differs from 0.
 * `atLeast` is a lower bound, for an interval that has not ended.
 */
export type MeasureValue = number | { readonly atLeast: number } | undefined;

/** The current value of a measure, or the reason why there is none. */
export type Measurement =
  | {
      readonly value: number;
      readonly unit: MeasureUnit;
      /** The value is the length of an interval that has not ended, so it may still grow. */
      readonly isOpen?: boolean;
      /** The value is meaningless, because the workload had no operations to count. */
      readonly isIdle?: boolean;
      /** Set if nothing was measured, and 0 stands in for the value. A check that passes on it gets this note. */
      readonly assumed?: { readonly message: Text; readonly hint: Text; readonly isMinor: boolean };
      /** The workload was dead for part of the period, and could not have noticed a problem. */
      readonly hadNoClient?: boolean;
      /** The workload writes too, but all successes in this part of the run were reads. */
      readonly hasOnlyReads?: boolean;
      /** The value covers the whole run, and nothing has been added to it since the last fault. */
      readonly isOld?: () => boolean;
      /** Finds the events that explain a bad value. The last one is the most relevant. */
      readonly evidence?: () => readonly {
        readonly hostIndex: number;
        readonly sequence: number;
      }[];
    }
  | ({ readonly missing: string } & Translatable);

export function toMeasurement(value: NonNullable<MeasureValue>, unit: MeasureUnit) {
  return typeof value === 'number' ? { value, unit } : { value: value.atLeast, unit, isOpen: true };
}

/** Formats a value with its unit: `612ms`, `3`, `9.7 a second`. */
export function describeMeasure(value: number, unit: MeasureUnit): string {
  return english(measureToMessage(value, unit));
}

/** Formats a value with its unit, prefixed with "at least" if `isOpen`. */
export function formatValueOrLowerBound(value: number, unit: MeasureUnit, isOpen = false): Text {
  return isOpen
    ? concat`${term('at least')} ${measureToMessage(value, unit)}`
    : measureToMessage(value, unit);
}

export function measureToMessage(value: number, unit: MeasureUnit): Text {
  if (unit === 'count') return String(value);
  if (unit === 'per second') return msg`[per-second] ${Number(value.toFixed(1))} per second`;
  if (unit === 'ppm') return `${Number((value / 10_000).toPrecision(4))}%`;
  if (value === 0) return '0 s';
  if (value < 1_000) return `${Math.round(value)} us`;
  if (value < 1_000_000) return `${Number((value / 1_000).toFixed(1))} ms`;
  return `${Number((value / 1_000_000).toFixed(2))} s`;
}
