/**
 * Common failures and their expected chains of causes: the first link, the last one, and for some a
 * required link in between.
 */

import { describe, expect, test } from 'vitest';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { ProgressBoard } from '../../../core/workers/progress-board.ts';
import { runScenario } from '../../../features/run/run.ts';
import { ROWS, type Row } from './usual-failures.ts';

/** `m1 NameNode is active`, with the key behind it. */
function said({ host, process, sentence, key = '' }: CauseLink): string {
  return [host, process, sentence, key].filter(Boolean).join(' ');
}

/** What `:why` says at the end of the timeline, or, where the last step fails, its failure. */
async function explained({
  cluster,
  steps,
  start,
  why,
  workloads,
}: Row): Promise<readonly string[]> {
  const text = JSON.stringify({
    name: 'a usual failure',
    cluster,
    start,
    workloads,
    timeline: steps,
  });
  const file = 'usual-failure.yaml';
  const { scenarios, problems } = await loadScenarios([file], { texts: new Map([[file, text]]) });
  expect(problems).toEqual([]);
  let links: readonly CauseLink[] = [];
  let isAsked = false;
  const { result } = await runScenario(scenarios[0]!, {
    seed: 1,
    executor: 'inline',
    perThread: 1,
    windows: 'reach',
    progressMemory: ProgressBoard.forLanes(scenarios[0]!.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
    client:
      why === undefined
        ? undefined
        : {
            stops: { end: true },
            ask: async () => {
              if (isAsked) return { kind: 'continue' };
              isAsked = true;
              return { kind: 'why', host: why };
            },
            notify: (news) => {
              if (news.kind === 'why') links = news.links;
            },
          },
  });
  if (why !== undefined) {
    expect(result.failure?.message).toBeUndefined();
    return links.map(said);
  }
  expect(result.failure).toBeDefined();
  const { said: answers = [], causes, log } = result.failure!;
  const told = [...answers, ...causes].map(said);
  // The log belongs to the last link.
  return log ? [...told.slice(0, -1), [told.at(-1), ...log.lines].join('\n')] : told;
}

describe('common failures', () => {
  test.each(ROWS)('the causal chain explains a common failure: $name', async (row) => {
    const links = await explained(row);
    const shown = links.join('\n');
    expect(links[0] ?? '', shown).toMatch(row.first);
    expect(links.at(-1) ?? '', shown).toMatch(row.last);
    for (const link of row.through ?? []) expect(shown).toMatch(link);
  });
});
