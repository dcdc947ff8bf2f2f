/** What a user's reporter gets as `lost` for a workload that has not counted its losses. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { play } from '../../features/test-api/index.ts';
import type { ReporterOptions, RunSummary } from '../../report/reporter.ts';
import { importReporter } from '../../report/reporters/custom.ts';
import { scratchDirectory } from '../support/scratch.ts';

const { result } = await play({
  cluster: { hosts: { z1: { roles: 'QuorumPeerMain' }, c1: {} } },
  workloads: { users: { workload: 'zookeeper/sessions', host: 'c1' } },
  timeline: [{ wait: '1s' }],
});

/** Returns what a reporter writes that evaluates `expression` for the workload's `measures`, in both of its methods. */
async function writtenBy(expression: string): Promise<unknown[]> {
  const path = join(scratchDirectory(), 'reporter.mjs');
  writeFileSync(
    path,
    `class Metrics {
      #write;
      constructor(write) { this.#write = write; }
      onRunStart() { this.#write('start'); }
      onScenarioEnd({ workloads: [{ measures }] }) { this.#write(${expression}); }
      onRunEnd({ scenarios }) { this.onScenarioEnd(scenarios[0]); }
    }
    export default ({ write }) => new Metrics(write);`,
  );

  const written: unknown[] = [];
  const write = (value: unknown) => void written.push(value);
  const reporter = await importReporter(path, [], { write } as unknown as ReporterOptions);
  await reporter.onRunStart?.({} as never);
  await reporter.onScenarioEnd?.(result);
  await reporter.onRunEnd?.({ scenarios: [result] } as unknown as RunSummary);
  return written;
}

test.each([
  ['measures.lost.text', 'not measured'],
  ['measures.lost.value', null],
  ['(this.first ??= measures) === measures', true],
  ['1 + (measures.lost ? measures.lost.value : 0)', 1],
  ['Object.keys(measures).includes("lost")', false],
])('%s is %s', async (expression, value) => {
  expect(await writtenBy(expression)).toEqual(['start', value, value]);
  expect(result.workloads[0]!.measures.lost).toBeUndefined();
});
