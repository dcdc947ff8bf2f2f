/** docs/reference/znodes.md lists every znode of a cluster, and the saved real runs have deleted each of them. */

import { expect, test } from 'vitest';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import type { ScenarioModel, Step } from '../../core/scenario/model.ts';
import { outcomeOf } from '../../features/compare/outcome.ts';
import { findSavedOutcome } from '../../features/compare/saved.ts';
import { ZNODES } from '../../tools/docs/znodes.ts';
import { play } from '../support/play.ts';

interface Deletion {
  readonly path: string;
  /** The real daemons before the step, such as `m1 HMaster active`. */
  readonly states: readonly string[];
}

/** Whether one path is the other, or lies below it. */
function overlaps(path: string, pattern: string): boolean {
  const names = pattern.split('/');
  return path.split('/').every((name, depth) => [name, '*', undefined].includes(names[depth]));
}

/** Each step by its position, such as `2.3`. */
function numbered(steps: readonly Step[], prefix = ''): (readonly [string, Step])[] {
  return steps.flatMap((step, index) => {
    const path = `${prefix}${index + 1}`;
    return step.verb === 'steps' ? numbered(step.steps, `${path}.`) : [[path, step] as const];
  });
}

function realDeletions(scenario: ScenarioModel): Deletion[] {
  const saved = findSavedOutcome(scenario);
  if (typeof saved === 'string') throw new Error(`the outcome of ${scenario.file}: ${saved}`);
  const steps = new Map(numbered(scenario.timeline));
  const deletions: Deletion[] = [];
  let states: readonly string[] = [];
  for (const outcome of saved.outcome.steps) {
    const step = steps.get(outcome.path);
    const typed = step?.verb === 'run' && outcome.passed ? `${step.text} ${step.stdin}` : '';
    for (const [, path = ''] of typed.matchAll(/deleteall ([\w/-]*\w)/g))
      deletions.push({ path, states });
    states = outcome.states ?? states;
  }
  return deletions;
}

const { scenarios } = await loadScenarios(['test/real/znodes']);
const deletions = scenarios.flatMap(realDeletions);

test.each(ZNODES)('$path was deleted with and without its readers', ({ path, daemons }) => {
  const running = deletions
    .filter((deletion) => overlaps(deletion.path, path))
    .map(({ states }) => daemons.filter((name) => states.some((state) => state.includes(name))));
  expect(running).toContainEqual(daemons);
  expect(running).toContainEqual([]);
});

test('a cluster has no znode that the page lacks', async () => {
  const shell = `create 't', { NAME => 'f', REPLICATION_SCOPE => 1 }
    add_peer '1', CLUSTER_KEY => 'm1:2181:/elsewhere'
    put 't', 'row', 'f:q', 'value'
    balance_switch false; normalizer_switch false; snapshot_cleanup_switch false
    splitormerge_switch 'SPLIT', false`;
  const timeline = [
    { host: 'm1', run: 'hbase shell -n', stdin: shell },
    { host: 'm1', run: 'zkCli.sh ls -R / | grep ^/ | grep -v ^/zookeeper' },
  ];
  const cluster = 'clusters/full-stack/cluster.yaml';
  const run = await play({ cluster, timeline }, { executor: 'inline' });
  run.expectPassed();
  const paths = outcomeOf(run.result).steps.at(-1)?.commands?.[0]?.stdout ?? [];
  const isListed = (path: string) => ZNODES.some((znode) => overlaps(path, znode.path));
  expect(paths).toEqual(expect.arrayContaining(['/hadoop-ha', '/rmstore', '/hbase/normalizer']));
  expect(paths.filter((path) => path !== '/' && !isListed(path))).toEqual([]);
});
