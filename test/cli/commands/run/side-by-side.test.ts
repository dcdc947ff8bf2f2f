/** Which runs overlap, and which verdicts count. The runs are stand-ins, and the machine is said to have room. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { noteOnDisturbance } from '../../../../cli/commands/run/disturbed-run.ts';
import { SideBySide } from '../../../../cli/commands/run/side-by-side.ts';
import type { PlannedRun } from '../../../../core/runner/planned-run.ts';
import { loadProject } from '../../../../features/project/load-project.ts';
import { OrderedScheduler } from '../../../../features/run/pool/ordered-scheduler.ts';
import { Capacity } from '../../../../features/services/sharing/capacity.ts';
import { scenario } from '../../../support/results.ts';
import { stub } from '../../../support/stub.ts';
import { tempProject } from '../../../support/temp-project.ts';

const REAL = { programs: { Db: { command: 'db ${{ data }}' } }, hosts: { s1: { roles: 'Db' } } };
const CLUSTERS: Record<string, object> = {
  real: REAL,
  stalling: REAL,
  slow: REAL,
  unisolated: { ...REAL, network: { isolated: false } },
  simulated: { plugins: [], hosts: ['s1'] },
};

test.each([
  ['real real real', '012'],
  ['real simulated real simulated', '02 1 3'],
  ['simulated simulated real real', '0 1 23'],
  ['real unisolated real real', '0 1 23'],
  ['stalling real', '010'],
  ['stalling slow', '010 0'],
])('the runs `%s` overlap as `%s`', async (kinds, expected) => {
  const admits = vi.spyOn(Capacity.prototype, 'admits').mockReturnValue(true);
  onTestFinished(() => admits.mockRestore());

  const { root } = tempProject();
  const files = kinds.split(' ').map((kind, index) => {
    const file = join(root, `${index}-${kind}.yaml`);
    writeFileSync(file, JSON.stringify({ cluster: CLUSTERS[kind], timeline: [] }));
    return file;
  });
  const { scenarios } = await loadProject(files, {});
  const runs = scenarios.map((model) => stub<PlannedRun>({ scenario: model }));

  const groups: string[] = [];
  let active = 0;
  const execute = async (index: number) => {
    if (active++ === 0) groups.push('');
    groups[groups.length - 1] += String(index);
    for (let turns = files[index]!.endsWith('slow.yaml') ? 20 : 1; turns > 0; turns--)
      await setImmediate();

    const isRepeatable = active-- > 1 && files[index]!.endsWith('stalling.yaml');
    return { report: scenario({ realProcesses: { lagMs: 0, isRepeatable } }) };
  };

  const settings = { jobs: undefined, keepLogs: undefined, stallRetries: 0, isStrict: true };
  using sideBySide = new SideBySide({ growTo() {} }, stub(settings));
  const scheduler = new OrderedScheduler({
    count: runs.length,
    jobs: sideBySide.jobs,
    isReady: (index) => sideBySide.isReady(runs[index]!),
    begin: (index) =>
      sideBySide.run(runs[index]!, { execute: () => execute(index), discard: async () => {} }),
  });
  for (const index of runs.keys()) await scheduler.take(index)!.report;

  expect(groups.join(' ')).toBe(expected);
});

const failed = (by: string, hasFailedByTiming = false) =>
  scenario({
    passed: false,
    failure: stub({ by }),
    realProcesses: { lagMs: 0, hasFailedByTiming },
  });
const REPORTS = {
  pass: scenario({}),
  'missed deadline': failed('expect', true),
  'long wait in vain': {
    ...failed('expect', true),
    failure: stub({ by: 'expect', step: '1' }),
    steps: [stub({ path: '1', startMs: 0, endMs: 30_000 })],
  },
  'wrong answer': failed('run'),
  'lost write': failed('lost-writes'),
};

test.each([
  ['missed deadline', 0, true],
  ['missed deadline', 1, false],
  ['long wait in vain', 2, true],
  ['wrong answer', 2, true],
  ['wrong answer', 3, false],
  ['pass', 9, true],
  ['pass', 10, false],
  ['lost write', 60, true],
] as const)('does a %s count after %i s of overload? %s', (outcome, overloadSeconds, counts) => {
  const settings = { isStrict: true };
  const note = noteOnDisturbance(
    REPORTS[outcome],
    { overloadSeconds },
    stub({ at: stub({}) }),
    stub(settings),
  );
  expect(note === undefined).toBe(counts);
});
