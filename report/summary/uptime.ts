/** Formats a run's seed and uptime, and the note for a sweep that did not vary the uptime. */

import type { ScenarioResult } from '../../core/result/result.ts';
import { STAGES_BEFORE_RUNNING } from '../../core/scenario/uptime.ts';
import { formatNote, type Style } from '../text/style.ts';

/** One line for a sweep in which a scenario started from a running cluster without `uptime`. */
export function formatUnvariedUptime(runs: readonly ScenarioResult[], style: Style): string[] {
  const eligible = runs.filter(
    ({ start, skipped }) => skipped === undefined && !STAGES_BEFORE_RUNNING.includes(start),
  );
  const unvaried = eligible.filter(({ uptimeMs }) => uptimeMs === undefined);
  if (unvaried.length === 0) return [];
  const subject = unvaried.length < eligible.length ? 'some scenarios' : 'this sweep';
  return [formatNote(`${subject} did not vary the uptime; try \`--uptime 1m..10m\``, style)];
}
