/** The tables of the shipped scenarios that the real software has not fully confirmed, with the reasons. */

import { isPlan, planComparison } from '../../cli/commands/compare/plan.ts';
import { groupBy, unique } from '../../core/base/util/lists.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { findPlayablePart } from '../../features/apache/prepare.ts';
import { RunPool } from '../../features/run/pool/run-pool.ts';
import { findFirstTry } from '../../test/real/first-tries.ts';
import { differsInResult, KNOWN_DIFFERENCES } from '../../test/real/known-differences.ts';
import { filledIn, table } from './markdown.ts';
import { savedEvidence } from './saved-evidence.ts';
import { scenarios } from './scenarios.ts';

/** The heading of the reasons in each table. Scenarios that are the `same` are not listed. */
const REASON_HEADINGS = {
  differs: 'Why',
  'same result': 'Why',
  'partly same': 'Real hosts lack',
  unsupported: 'Real hosts do not support',
  'not compared': 'Why',
} as const;

const UNSUPPORTED = 'real hosts do not support ';

interface Standing {
  readonly scenario: ScenarioModel;
  readonly verdict: keyof typeof REASON_HEADINGS | 'same';
  readonly why: string;
}

const pool = new RunPool(1, 'inline');

export async function scenariosPage(): Promise<string> {
  const standings = await Promise.all(scenarios.map(standingOf)).finally(() => pool.close());
  const tableOf = (verdict: keyof typeof REASON_HEADINGS): string => {
    const ofVerdict = standings.filter((standing) => standing.verdict === verdict);
    const rows = groupBy(ofVerdict, ({ why }) => why).map((group) => [
      group[0]!.why,
      linksTo(group.map(({ scenario }) => scenario)),
    ]);
    return rows.length === 0 ? '' : table([REASON_HEADINGS[verdict], 'Scenarios'], rows);
  };

  return filledIn('docs/evidence/scenarios.md', {
    differs: tableOf('differs'),
    'same result': tableOf('same result'),
    'partly same': tableOf('partly same'),
    'not compared': `${tableOf('unsupported')}\n\n${tableOf('not compared')}`,
  });
}

async function standingOf(scenario: ScenarioModel): Promise<Standing> {
  const saved = savedEvidence(scenario);
  if (!saved) return uncomparedStanding(scenario);

  const known = KNOWN_DIFFERENCES[scenario.name];
  if (known)
    return {
      scenario,
      verdict: differsInResult(known) ? 'differs' : 'same result',
      why: known.why,
    };

  const needs = unique(saved.leftOut?.flatMap((check) => check.needs) ?? []);
  if (needs.length === 0) return { scenario, verdict: 'same', why: '' };
  return { scenario, verdict: 'partly same', why: needs.join('; ') };
}

/** One reason is enough, and keeps the table short. Some reasons show only in a run. */
async function uncomparedStanding(scenario: ScenarioModel): Promise<Standing> {
  const [refusal] = (await findPlayablePart(scenario)).refusals;
  if (refusal) return { scenario, verdict: 'unsupported', why: refusal.what };
  const tried = findFirstTry(scenario);
  if (!tried) return { scenario, verdict: 'not compared', why: 'it has not run yet' };

  const plan = await planComparison(scenario, 'real', pool);
  const why = (isPlan(plan) ? tried.why : plan.why) ?? 'it must run again';
  return why.startsWith(UNSUPPORTED)
    ? { scenario, verdict: 'unsupported', why: why.slice(UNSUPPORTED.length) }
    : { scenario, verdict: 'not compared', why };
}

/** Links each file once, and names the cells of a matrix unless the group has them all. */
function linksTo(group: readonly ScenarioModel[]): string {
  const links = groupBy(group, ({ file }) => file).map((cells) => {
    const { file } = cells[0]!;
    const link = `[${file.replace(/^clusters\/|\.yaml$/g, '')}](../../${file})`;
    const isWholeFile = cells.length === scenarios.filter((other) => other.file === file).length;
    const names = cells.map(({ name, cell }) => Object.values(cell).join(', ') || name);
    return isWholeFile ? link : `${link} (${names.join('; ')})`;
  });
  return links.join(', ');
}
