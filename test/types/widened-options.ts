/**
 * 0.1.9 widened `allow` and `strictLevel`. Its programs store the new values in the very types from which programs for
 * 0.1.8 read only the old ones, so no type suits both. These are the programs of each kind, and the upgrade steps.
 */

import { type ModelWorkload, modelWorkload } from 'quorate/plugin';
import {
  type Allowance,
  type AllowedAnomaly,
  type CollectionOptions,
  checkAppend,
  checkSet,
} from 'quorate/plugin/history';
import type { ReporterFactory } from 'quorate/reporter';
import { type PlayOptions, play } from 'quorate/test';

declare const options: CollectionOptions;
declare const workload: ModelWorkload;
declare const playOptions: PlayOptions;

const LABELS: Record<Allowance, string> = { duplicates: 'twice', 'stale-reads': 'late' };
const LEVELS: Record<1 | 2 | 3 | 4, string> = { 1: 'a', 2: 'b', 3: 'c', 4: 'd' };

function labelOf(allowance: Allowance): string {
  switch (allowance) {
    case 'duplicates':
      return 'twice';
    case 'stale-reads':
      return 'late';
  }
}

export function forBothReleases(allow: readonly Allowance[], strictLevel: 1 | 2 | 3 | 4) {
  checkSet([], { allow });
  checkAppend([], options);
  modelWorkload({ ...workload, allow });
  options.allow?.includes('stale-reads');
  allow.map(labelOf);
  return play('a.yaml', { strictLevel });
}

export function passingNewValues() {
  checkSet([], { allow: ['dirty-reads'] });
  modelWorkload({ ...workload, allow: ['dirty-reads'] });
  return play('a.yaml', { strictLevel: 5 });
}

export function storingNewValues(): [CollectionOptions, ModelWorkload, PlayOptions] {
  return [{ allow: ['dirty-reads'] }, { ...workload, allow: ['dirty-reads'] }, { strictLevel: 5 }];
}

export function readingNewValues(): ReporterFactory {
  options.allow?.includes('dirty-reads');
  workload.allow?.includes('dirty-reads');
  return () => ({
    onScenarioEnd: (report) => void (report.strictLevel === 5 || playOptions.strictLevel === 5),
  });
}

/** If one of these compiled, it could receive a value from `storingNewValues` that its type denies. */
export function readingOnlyOldValues(): ReporterFactory {
  // @ts-expect-error: it may have `dirty-reads`
  options.allow satisfies readonly Allowance[] | undefined;
  // @ts-expect-error: it may have `dirty-reads`
  workload.allow satisfies readonly Allowance[] | undefined;
  // @ts-expect-error: the table lacks `dirty-reads`
  options.allow?.map((name) => LABELS[name]);
  // @ts-expect-error: the switch lacks `dirty-reads`
  workload.allow?.map(labelOf);
  // @ts-expect-error: the table lacks level 5
  void LEVELS[playOptions.strictLevel ?? 1];
  // @ts-expect-error: the table lacks level 5
  return () => ({ onScenarioEnd: (report) => void LEVELS[report.strictLevel ?? 1] });
}

export function upgraded() {
  const allow: readonly AllowedAnomaly[] = options.allow ?? workload.allow ?? [];
  const labels: Record<AllowedAnomaly, string> = { ...LABELS, 'dirty-reads': 'undone' };
  const levels: Partial<Record<number, string>> = LEVELS;
  return [allow.map((name) => labels[name]), levels[playOptions.strictLevel ?? 1] ?? 'newer'];
}

export function keepingTheOldTypes() {
  const own = { allow: ['stale-reads'], strictLevel: 4 } satisfies CollectionOptions & PlayOptions;
  const allow: readonly Allowance[] = own.allow;
  return [allow.map(labelOf), LEVELS[own.strictLevel]];
}
