/** The table that says which shipped scenarios the real software has confirmed, and why not the others. */

import { isPlan, planComparison } from '../../cli/commands/compare/plan.ts';
import { groupBy, unique } from '../../core/base/util/lists.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { findPlayablePart } from '../../features/real/prepare.ts';
import { RunPool } from '../../features/run/pool/run-pool.ts';
import { findFirstTry } from '../../test/real/first-tries.ts';
import { differsInResult, KNOWN_DIFFERENCES } from '../../test/real/known-differences.ts';
import { filledIn, table } from './markdown.ts';
import { savedEvidence } from './saved-evidence.ts';
import { scenarios } from './scenarios.ts';

/** In the order of the table. */
const VERDICTS = ['differs', 'same result', 'partly same', 'same', 'not compared'] as const;

interface Standing {
  readonly scenario: ScenarioModel;
  readonly verdict: (typeof VERDICTS)[number];
  readonly why: string;
}

const pool = new RunPool(1, 'inline');

export async function scenariosPage(): Promise<string> {
  const standings = await Promise.all(scenarios.map(standingOf)).finally(() => pool.close());
  const rows = VERDICTS.flatMap((verdict) => {
    const ofVerdict = standings.filter((standing) => standing.verdict === verdict);
    return groupBy(ofVerdict, ({ why }) => why).map((group) => [
      verdict,
      group[0]!.why,
      linksTo(group.map(({ scenario }) => scenario)),
    ]);
  });
  return filledIn('docs/evidence/scenarios.md', {
    scenarios: table(['Real run', 'Why', 'Scenarios'], rows),
  });
}

async function standingOf(scenario: ScenarioModel): Promise<Standing> {
  const saved = savedEvidence(scenario);
  if (!saved) return { scenario, verdict: 'not compared', why: await whyNotCompared(scenario) };

  const known = KNOWN_DIFFERENCES[scenario.name];
  if (known)
    return {
      scenario,
      verdict: differsInResult(known) ? 'differs' : 'same result',
      why: known.why,
    };

  const needs = unique(saved.leftOut?.flatMap((check) => check.needs) ?? []);
  if (needs.length === 0) return { scenario, verdict: 'same', why: '' };
  return { scenario, verdict: 'partly same', why: `real hosts lack ${needs.join(' and ')}` };
}

/** One reason is enough, and keeps the table short. Some reasons show only in a run. */
async function whyNotCompared(scenario: ScenarioModel): Promise<string> {
  const [refusal] = (await findPlayablePart(scenario)).refusals;
  if (refusal) return `real hosts do not support ${refusal.what}`;
  const tried = findFirstTry(scenario);
  if (!tried) return 'it has not run yet';

  const plan = await planComparison(scenario, 'real', pool);
  return (isPlan(plan) ? tried.why : plan.why) ?? 'it must run again';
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
