/** Names the guesses and substitutes on which the verdict of a run rests. */

import { unique, uniqueBy } from '../../core/base/util/lists.ts';
import { type CaveatResult, type RunAssumption, STOP_ORDER } from '../../core/result/result.ts';
import type { ScenarioReport } from '../reporter.ts';

const MAX_LABEL_LENGTH = 60;
const MAX_LIST_LENGTH = 130;

type Run = Pick<ScenarioReport, 'assumptions' | 'caveats'>;

export function isStopOrder({ name }: CaveatResult): boolean {
  return name === STOP_ORDER;
}

/** Returns one line for all assumptions of these runs, or with `isWhole`, one for each. */
export function formatAssumptions(runs: readonly Run[], isWhole = false): string[] {
  const distinct = uniqueBy(runs.flatMap(assumptionsOf), ({ id, text }) => id ?? text);
  if (isWhole) return distinct.map(({ id, text }) => `assumed: ${text}${id ? ` [${id}]` : ''}`);

  const summaries = unique(distinct.map(({ summary }) => summary));
  if (summaries.length === 0) return [];

  const labels = summaries.map(shorten);
  const fits = (count: number) => labels.slice(0, count).join('; ').length <= MAX_LIST_LENGTH;
  const shown = labels.filter((label, at) => fits(at + 1) || label === STOP_ORDER);
  const more =
    summaries.length > shown.length ? `; and ${summaries.length - shown.length} more` : '';
  return [`assumed: ${shown.join('; ')}${more} (details: -v)`];
}

/** Truncates a summary, between words if possible. It can be a whole sentence if the assumption declares none. */
function shorten(summary: string): string {
  if (summary.length <= MAX_LABEL_LENGTH) return summary;
  const lastSpace = summary.lastIndexOf(' ', MAX_LABEL_LENGTH);
  const end = lastSpace > MAX_LABEL_LENGTH / 2 ? lastSpace + 1 : MAX_LABEL_LENGTH;
  return `${summary.slice(0, end)}…`;
}

function assumptionsOf({ assumptions = [], caveats = [] }: Run): RunAssumption[] {
  const stopOrders = caveats.filter(isStopOrder).map(({ name, text }) => ({ summary: name, text }));
  return [...assumptions, ...stopOrders];
}
