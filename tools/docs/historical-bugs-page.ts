/** docs/reference/historical-bugs.md: every historical bug that can be switched on, with its scenario. */

import type { ScenarioModel } from '../../core/scenario/model.ts';
import { asSentence } from '../../core/scenario/schema/words.ts';
import { VERSION } from '../../plugins/hadoop-common/daemon/version.ts';
import type { HistoricalBug } from '../../plugins/hadoop-common/historical-bugs.ts';
import { BUGS as HBASE_BUGS } from '../../plugins/hbase/history/bugs.ts';
import { BUGS as HDFS_BUGS } from '../../plugins/hdfs-ha/history/bugs.ts';
import { BUGS as YARN_BUGS } from '../../plugins/yarn-ha/history/bugs.ts';
import { code, filledIn, table } from './markdown.ts';

export const BUGS: Readonly<Record<string, HistoricalBug>> = {
  ...HDFS_BUGS,
  ...YARN_BUGS,
  ...HBASE_BUGS,
};

const HEAD = ['Bug', 'What happened', 'Cause', 'Fix', 'Fixed in', 'Scenario'];

export async function historicalBugsPage(): Promise<string> {
  const { scenarios: all } = await import('./scenarios.ts');
  const scenarios = scenariosOf(all);
  const rows = Object.entries(BUGS).map(([name, bug]) => {
    const { code: javaClass, fixedIn, afterFix, story, usual, wrong } = bug;
    const still = usual === 'old' ? `; ${VERSION} still has it` : '';
    return [
      `[${name}](https://issues.apache.org/jira/browse/${name})<br>${code(shortened(javaClass))}`,
      asSentence(story),
      asSentence(wrong),
      asSentence(afterFix),
      `${fixedIn.join(' and ') || 'no release yet'}${still}`,
      scenarios.get(name)?.map(code).join('<br>') ?? '',
    ];
  });
  return filledIn('docs/reference/historical-bugs.md', { bugs: table(HEAD, rows) });
}

/** Bug -> the files of clusters/ that switch it on. */
export function scenariosOf(
  scenarios: readonly ScenarioModel[],
): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, string[]>();
  for (const { file, timeline } of scenarios) {
    for (const step of timeline) {
      if (step.verb !== 'fault' || !step.fault.endsWith('/behaviour')) continue;
      const bug = String((step.options as { of?: unknown }).of);
      const files = found.get(bug) ?? [];
      if (!files.includes(file)) found.set(bug, [...files, file]);
    }
  }
  return found;
}

function shortened(javaClass: string): string {
  return javaClass.slice(javaClass.lastIndexOf('.') + 1);
}
