/** When a real service with several leaders keeps its keys. No process starts: the runs are made up. */

import { expect, test, vi } from 'vitest';
import { prepareScenarioUnderTest } from '../../../../features/explore/open-subject.ts';
import { untestedShards } from '../../../../features/explore/real/clients.ts';
import type { TrialOutput } from '../../../../features/trials/runner.ts';
import { runnerInThisThread } from '../support.ts';

const SCENARIO = `cluster:
  programs:
    Db:
      command: "true"
      cwd: ..
      states: { leader: leading }
      standing: { leader: leads }
      workload:
        model: key-value
        operations: { get: { run: "echo \${{ key }}" }, put: { run: "echo \${{ key }} \${{ value }}" } }
  hosts: { "s[1:2]": { roles: Db } }
timeline: []`;

function observation(passed: boolean, by = 'expect'): TrialOutput {
  const states = Array(2).fill(['Db', 'leader']);
  const failure = passed ? undefined : { by, message: 'no such table' };
  return {
    result: { passed, failure, steps: [], measures: {}, sightings: [{ seenMs: 0 }], workloads: [] },
    coverage: { states, finalStates: states, sharedRoles: ['Db'], moments: [], footprints: [] },
    harms: [],
  } as unknown as TrialOutput;
}

test.each([
  ['the service knows no others', false, ''],
  ['a cause is accepted', true, 'nemesis: { accept: [{ cause: clients-lost, because: a cache }] }'],
])('the keys stay, with a note, if %s', async (_, takesAnyKey, rules) => {
  const runner = runnerInThisThread();
  vi.spyOn(runner, 'run').mockImplementation(async ({ workloads }) =>
    observation(takesAnyKey || workloads.length === 1),
  );
  const { loaded } = await runner.read([['a.yaml', `${SCENARIO}\n${rules}`]]);
  const scenario = loaded.find((one) => 'cluster' in one)!;

  const { workloads, notes } = await prepareScenarioUnderTest(scenario, 0, runner, false);
  expect(Object.keys(workloads)).toEqual(['clients']);
  expect(notes.map(({ code }) => code)).toContain('explore/few-keys');
});

test.each([
  ['linearizability', true],
  ['expect', false],
] as const)('if more keys fail by %s, the search is unknown: %s', async (by, isUnknown) => {
  const runner = runnerInThisThread();
  vi.spyOn(runner, 'run').mockImplementation(async ({ workloads }) =>
    observation(workloads.length === 1, by),
  );
  const { loaded } = await runner.read([['a.yaml', SCENARIO]]);
  const scenario = loaded.find((one) => 'cluster' in one)!;

  const subject = await prepareScenarioUnderTest(scenario, 0, runner, false);
  expect(untestedShards([subject]) !== undefined).toBe(isUnknown);
});
