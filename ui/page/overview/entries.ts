/** Builds the rows of the overview: one for each scenario, with its runs of all seeds. */

import { groupBy } from '../../../core/base/util/lists.ts';
import { knownBugsOfPass } from '../../../core/result/caveats.ts';
import type { Course, ScenarioLocation } from '../../../report/web/embedded.ts';
import type { ScenarioInfo } from '../../engine/protocol.ts';
import { displayName, findLessonByFile } from '../course/lessons.ts';
import { hasFailed, isUnknown, type Run, worstFirst } from '../finished-run.ts';
import { t } from '../language/language.ts';

export interface OverviewEntry extends ScenarioLocation {
  readonly name: string;
  readonly line: number;
  readonly kind: 'scenario' | 'cluster' | 'exercise';
  /** Sorted with failed runs first. */
  readonly runs: readonly Run[];
}

export interface EntryGroup {
  readonly title: string;
  readonly entries: readonly OverviewEntry[];
  /** The group always starts expanded. */
  readonly isExpanded?: boolean;
}

const byName = new Intl.Collator('en', { numeric: true });

export function buildOverviewEntries(
  scenarios: readonly ScenarioInfo[],
  runs: readonly Run[],
  course?: Course,
): OverviewEntry[] {
  const entries = new Map<string, OverviewEntry>();
  const keyOf = ({ file, index }: ScenarioLocation) => `${index} ${file}`;

  const countByFile = new Map<string, number>();
  for (const info of scenarios) {
    const { file, line } = info;
    const index = countByFile.get(file) ?? 0;
    countByFile.set(file, index + 1);
    const name = displayName(info, index === 0 ? findLessonByFile(course, file) : undefined);
    const kind = kindOf(info);
    entries.set(keyOf({ file, index }), { file, index, name, line, kind, runs: [] });
  }

  for (const run of runs) {
    const { file, index, result } = run;
    const { name, line } = result;
    const existing = entries.get(keyOf(run));
    const entry = existing ?? { file, index, name, line, kind: 'scenario', runs: [] };
    entries.set(keyOf(run), { ...entry, runs: worstFirst([...entry.runs, run]) });
  }

  return [...entries.values()].toSorted((a, b) => byName.compare(a.file, b.file));
}

function kindOf({ isCluster, exercise }: ScenarioInfo): OverviewEntry['kind'] {
  if (isCluster) return 'cluster';
  return exercise ? 'exercise' : 'scenario';
}

/** Filters the entries, and groups them in the order failed, not proved, not yet run, passed. */
export function groupEntries(entries: readonly OverviewEntry[], filter: string): EntryGroup[] {
  const words = filter.toLowerCase().split(/\s+/);
  const matching = entries.filter((entry) => {
    const text = `${entry.file} ${entry.name}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const failed = matching.filter(({ runs }) => runs.some(hasFailed));
  const skipped = matching.filter(isSkipped);
  const passed = matching.filter(
    (entry) => entry.runs[0]?.result.passed && !skipped.includes(entry),
  );

  const notRun = matching.filter(({ runs }) => runs.length === 0);
  const notRunOfKind = (kind: OverviewEntry['kind']) =>
    notRun.filter((entry) => entry.kind === kind);
  const groups: EntryGroup[] = [
    { title: t('Failed'), entries: failed, isExpanded: true },
    { title: t('Not proved'), entries: matching.filter(isUnproved), isExpanded: true },
    { title: t('Clusters to try interactively'), entries: notRunOfKind('cluster') },
    { title: t('Exercises'), entries: notRunOfKind('exercise') },
    ...byFolder(notRunOfKind('scenario')),
    { title: t('Skipped'), entries: skipped },
    {
      title: t('Passed, but met a known bug'),
      entries: passed.filter(metKnownBug),
      isExpanded: true,
    },
    { title: t('Passed'), entries: passed.filter((entry) => !metKnownBug(entry)) },
  ];
  return groups.filter(({ entries }) => entries.length > 0);
}

function isUnproved({ runs: [worst] }: OverviewEntry): boolean {
  return worst !== undefined && isUnknown(worst);
}

function isSkipped({ runs }: OverviewEntry): boolean {
  return runs[0]?.result.skipped !== undefined;
}

function metKnownBug({ runs }: OverviewEntry): boolean {
  return runs.some(({ result }) => knownBugsOfPass(result).length > 0);
}

function byFolder(entries: readonly OverviewEntry[]): EntryGroup[] {
  const folderOf = ({ file }: OverviewEntry) => file.slice(0, Math.max(0, file.lastIndexOf('/')));
  return groupBy(entries, folderOf).map((group) => {
    const folder = folderOf(group[0]!);
    return {
      title: t(folder === '' ? 'Scenarios' : 'Scenarios in {folder}', { folder }),
      entries: group,
    };
  });
}

/** `2 of 40 failed`, `all 40 passed`, `40 scenarios`. */
export function summarizeEntries(entries: readonly OverviewEntry[]): string {
  const finished = entries.filter(({ runs }) => runs.length > 0);
  const failed = finished.filter(({ runs }) => runs.some(hasFailed));
  const total = finished.length || entries.filter(({ kind }) => kind !== 'cluster').length;
  if (finished.length === 0)
    return t(total === 1 ? '1 scenario' : '{all} scenarios', { all: total });

  const unknown = finished.filter(isUnproved).length;
  if (unknown > 0) {
    if (total === 1) return t('The scenario was not proved');
    const counts = { failed: failed.length, unknown, all: total };
    return failed.length > 0
      ? t('{failed} of {all} scenarios failed, {unknown} not proved', counts)
      : t('{unknown} of {all} scenarios not proved', counts);
  }

  const skipped = finished.filter(isSkipped).length;
  if (skipped > 0 && failed.length === 0) {
    if (total === 1) return t('The scenario was skipped');
    const passed = total - skipped;
    return t('{passed} of {all} scenarios passed, {skipped} skipped', {
      passed,
      all: total,
      skipped,
    });
  }
  if (total === 1) return t(failed.length > 0 ? 'The scenario failed' : 'The scenario passed');

  const text =
    failed.length > 0 ? '{failed} of {all} scenarios failed' : 'All {all} scenarios passed';
  return t(text, { failed: failed.length, all: total });
}
