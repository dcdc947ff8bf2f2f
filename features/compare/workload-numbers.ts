/**
 * Masks the numbers in a command's output that depend on how far a workload had got, such as a transaction ID or the
 * totals of `fsck`.
 *
 * A list of such lines would be wrong both ways: `Total size` depends on the workload for `fsck /`, but is data for
 * `fsck /restored`. So they are found by experiment. The simulation runs again with faster and slower workloads, and a
 * number is masked only if it changes. A 0 is masked only if one of those runs had it too, since "none" is rarely a
 * matter of speed.
 */

import { unique } from '../../core/base/util/lists.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';

/** Factors for the pause between two operations. */
const PAUSE_FACTORS = [1 / 2, 1 / 5, 3];
/** Includes the unit of a size, which changes with the number. */
const NUMBER = /\d+(?:\.\d+)?(?: (?:[KMGT]B?|B)\b)?/g;
const MASK = '<n>';

export function atOtherSpeeds(scenario: ScenarioModel): ScenarioModel[] {
  if (!scenario.workloads.some(({ options }) => typeof options.every === 'number')) return [];
  return PAUSE_FACTORS.map((factor) => ({
    ...scenario,
    workloads: scenario.workloads.map((workload) => {
      const { options } = workload;
      if (typeof options.every !== 'number') return workload;
      return { ...workload, options: { ...options, every: Math.ceil(options.every * factor) } };
    }),
  }));
}

/**
 * Compares each line with the samples' lines of the same shape, which is the line without its numbers. If they say
 * `12 files, 3 racks` and `40 files, 3 racks`, then `17 files, 3 racks` becomes `<n> files, 3 racks`. The result is
 * grouped by shape, so the order of the lines is lost.
 * @param samples the output of the same step at each simulated speed
 */
export function maskWorkloadNumbers(
  lines: readonly string[],
  samples: readonly (readonly string[])[],
): string[] {
  return unique(lines.map(shapeOf)).flatMap((shape) => {
    const linesWithShape = (output: readonly string[]) =>
      output.filter((line) => shapeOf(line) === shape);
    const similar = samples.map(linesWithShape).filter(({ length }) => length > 0);
    // A line that every sample has is data, even if its neighbours vary.
    const isConstant = (line: string) => similar.every((sample) => sample.includes(line));
    const varying = (sample: readonly string[]) => sample.filter((line) => !isConstant(line));
    const masked = varying(linesWithShape(lines)).map((line) =>
      maskLine(line, similar.map(varying)),
    );

    // A listing has one line for each file or job that the workload has created. Its length varies with the speed, so
    // lines that are equal after masking are merged.
    const isListing = unique(similar.map(({ length }) => length)).length > 1;
    const kept = [...linesWithShape(lines).filter(isConstant), ...masked];
    return isListing ? unique(kept) : kept;
  });
}

function shapeOf(line: string): string {
  return line.replace(NUMBER, MASK);
}

/** @param similar for each sample, its lines that differ from this one only in numbers */
function maskLine(line: string, similar: readonly (readonly string[])[]): string {
  const numbers = similar.map((lines) => lines.map((other) => other.match(NUMBER) ?? []));
  let column = -1;
  return line.replace(NUMBER, (number) => {
    column++;
    const values = numbers.map((rows) => unique(rows.map((row) => row[column]!)).sort());
    const varies = unique(values.map(String)).length > 1;
    return varies && (!isZero(number) || values.flat().some(isZero)) ? MASK : number;
  });
}

function isZero(number: string): boolean {
  return Number.parseFloat(number) === 0;
}
