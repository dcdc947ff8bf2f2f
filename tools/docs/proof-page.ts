/** The page on evidence, with its totals of the compared scenarios. */

import type { ScenarioModel } from '../../core/scenario/model.ts';
import { findFirstTry } from '../../test/real/first-tries.ts';
import { differsInResult, KNOWN_DIFFERENCES } from '../../test/real/known-differences.ts';
import { filledIn, table } from './markdown.ts';
import { savedEvidence } from './saved-evidence.ts';
import { scenarios } from './scenarios.ts';

/** A scenario belongs to the first of these that it has. */
const SYSTEMS = { hbase: 'HBase', 'yarn-ha': 'YARN', 'hdfs-ha': 'HDFS', zookeeper: 'ZooKeeper' };

interface Agreement {
  readonly inResult: boolean;
  readonly inEverything: boolean;
}

export function proofPage(): string {
  const groups = Object.values(SYSTEMS)
    .toReversed()
    .map((system) => [system, scenarios.filter((one) => systemOf(one) === system)] as const);
  const rows = [...groups, ['All', scenarios] as const].map(([system, some]) => [
    system,
    ...totals(some.flatMap(agreementAtFirstTry)),
    ...totals(some.flatMap(agreementToday)),
  ]);

  const head = [
    'First try: same result',
    'Nothing differs',
    'Today: same result',
    'Nothing differs',
  ];
  return filledIn('docs/evidence/proof.md', { 'real totals': table(['System', ...head], rows) });
}

function systemOf({ cluster }: ScenarioModel): string | undefined {
  return Object.entries(SYSTEMS).find(([plugin]) => cluster.plugins.includes(plugin))?.[1];
}

function agreementAtFirstTry(scenario: ScenarioModel): Agreement[] {
  const tried = findFirstTry(scenario);
  if (!tried || tried.verdict === 'cannot be played') return [];
  const inResult = !tried.differsIn?.includes('result');
  return [{ inResult, inEverything: tried.verdict !== 'differs' }];
}

function agreementToday(scenario: ScenarioModel): Agreement[] {
  if (!savedEvidence(scenario)) return [];
  const known = KNOWN_DIFFERENCES[scenario.name];
  return [{ inResult: !known || !differsInResult(known), inEverything: !known }];
}

function totals(agreements: readonly Agreement[]): string[] {
  const inResult = agreements.filter((agreement) => agreement.inResult).length;
  const inEverything = agreements.filter((agreement) => agreement.inEverything).length;
  const percent = Math.floor((100 * inResult) / agreements.length);
  return [`${inResult} of ${agreements.length} (${percent} %)`, `${inEverything}`];
}
