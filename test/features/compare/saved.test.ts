/** Which edits make a saved outcome stale, and which leave a check unconfirmed. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import {
  findSavedOutcome,
  saveOutcome,
  unconfirmedChecks,
} from '../../../features/compare/saved.ts';
import { scenarioFingerprint } from '../../../features/compare/saved-fingerprint.ts';
import { fingerprintsWithSentences } from '../../../features/compare/upgrade/index.ts';
import { legacyFingerprints } from '../../../features/compare/upgrade/legacy-fingerprint.ts';
import { savedEvidence } from '../../../tools/docs/saved-evidence.ts';
import { tempProject } from '../../support/temp-project.ts';

const SCENARIO = `name: restarts
cluster:
  hosts: { m1: { roles: QuorumPeerMain }, m2: { rack: /r1 } }
  systemd: { restart: always }
let: { target: m1 }
timeline:
  - name: a group
    steps:
      - { fault: kill, process: QuorumPeerMain }
      - { expect: { znode: /a, exists: false }, within: 10s }
  - { host: target, run: echo a, expect: a }
  - transcript: |
      root@m1:~# echo first
      first
      root@m1:~# echo second
      second
whenever: { when: { znode: /c, exists: true }, then: { znode: /d, exists: true }, within: 7s }
`;
const START = { path: 'start', title: 'start', verb: 'start', passed: true, startMs: 0, endMs: 0 };

/** Returns the lines of the unconfirmed checks, or why there is no outcome. */
async function savedAfterEdit(from: string, to: string, { text = SCENARIO, failed = false } = {}) {
  const project = tempProject({ 'a.yaml': text });
  const load = async () => {
    const { scenarios, problems } = await loadScenarios([join(project.root, 'a.yaml')]);
    expect(problems).toEqual([]);
    return scenarios[0]!;
  };
  const failure = failed ? { step: '1.2', said: ['too late'] } : undefined;
  const outcome = {
    passed: !failed,
    ...(failure && { failure }),
    steps: [START],
    measures: {},
    wallTimeMs: 1,
  };
  saveOutcome(await load(), { versions: {}, slackMs: 0, simulationMs: 1, outcome });
  project.edit('a.yaml', from, to);
  const edited = await load();
  const saved = findSavedOutcome(edited);
  if (typeof saved === 'string') return saved;
  return unconfirmedChecks(saved, edited, edited).map(({ line }) => line);
}

test.each([
  ['a check on a group', '    steps:', '    never: { znode: /b, exists: true }\n    steps:'],
  ['`sometimes`', 'timeline:', 'sometimes: { znode: /b, exists: true }\ntimeline:'],
  ['the start time of a step', 'run: echo a', 'at: 10m, run: echo a'],
  ['the restart policy', 'restart: always', 'restart: on-failure'],
  ['a binding', 'target: m1', 'target: m2'],
  ['a rack', '/r1', '/r2'],
  ['a command in a transcript', 'echo second', 'echo  other'],
  [
    'a stage',
    '  systemd:',
    '  stages: { running: [{ host: m1, run: zkServer.sh start }] }\n  systemd:',
  ],
])('changing %s makes it stale', async (_, from, to) => {
  expect(await savedAfterEdit(from, to)).toBe('out of date');
});

test.each([
  ['a comment', 'cluster:', '# A comment.\ncluster:'],
  ['the name of a step', 'a group', 'the group'],
  ['a time limit to a wider one', '10s', '20s'],
])('changing %s has no effect', async (_, from, to) => {
  expect(await savedAfterEdit(from, to)).toEqual([]);
});

test.each([
  ['a lower deadline', '10s', '9s', 10],
  ['a minimum time', '10s', '1s..10s', 10],
  ['a new time limit', 'expect: a', 'expect: a, within: 1s', 11],
  ['other expected output', 'expect: a', 'expect: b', 11],
  ['a new `took`', 'expect: a', 'expect: { output: a, took: at most 1s }', 11],
  ['other output in a transcript', '      first\n', '      ...\n      first\n', 12],
  ['a lower deadline of `whenever`', '7s', '6s', 17],
])('%s is unconfirmed', async (_, from, to, line) => {
  expect(await savedAfterEdit(from, to)).toEqual([line]);
});

test('a wider time limit is unconfirmed if the real run failed', async () => {
  expect(await savedAfterEdit('10s', '20s', { failed: true })).toEqual([10]);
});

test("an edited expectation in the user's own stage is unconfirmed", async () => {
  const stages = '  stages: { running: [{ host: m1, run: echo x, expect: x }] }';
  const text = SCENARIO.replace('  systemd:', `${stages}\n  systemd:`);
  expect(await savedAfterEdit('expect: x', 'expect: z', { text })).toEqual([4]);
});

test('the wording of a warning about a `configure` step counts only in the fingerprint of 0.1.6', async () => {
  const step = '  - { configure: zoo.cfg, host: m1, set: { tickTimeMs: 1 } }\n';
  const { root } = tempProject({ 'a.yaml': `cluster: { hosts: [m1] }\ntimeline:\n${step}` });
  const scenario = (await loadScenarios([join(root, 'a.yaml')])).scenarios[0]!;
  const timeline = scenario.timeline.map((own) =>
    own.verb === 'configure'
      ? { ...own, warnings: own.warnings.map((warning) => ({ ...warning, message: 'reworded' })) }
      : own,
  );
  expect(scenarioFingerprint({ ...scenario, timeline })).toBe(scenarioFingerprint(scenario));
  expect(fingerprintsWithSentences(scenario)).toEqual(['7b795f7fadda1e30cc1e098785d11727']);
});

/** The fingerprints of a scenario whose fault, check and workload have these options. */
async function fingerprintsWithOptions(options: string, written = ''): Promise<string[]> {
  const { root } = tempProject({
    'own.js': `import { definePlugin, t } from 'quorate/plugin';
      const word = { summary: 'Does nothing', options: { ${options} } };
      export default definePlugin({
        name: 'own',
        summary: 'Has options',
        faults: { nudge: { ...word, example: { fault: 'nudge' }, begin() {} } },
        expectations: {
          calm: { ...word, options: { calm: t.text(), ...word.options }, example: { calm: 'a' }, check() {} },
        },
        workloads: { idle: { ...word, example: { workload: 'own/idle' }, main() {} } },
      });`,
    'a.yaml': `cluster: { plugins: [./own.js], hosts: [m1] }
workloads: { users: { workload: own/idle, host: m1 } }
timeline: [{ fault: own/nudge${written} }, { expect: { own/calm: a } }]`,
  });
  const { scenarios, problems } = await loadScenarios([join(root, 'a.yaml')]);
  expect(problems).toEqual([]);
  return [scenarioFingerprint(scenarios[0]!), ...legacyFingerprints(scenarios[0]!)];
}

test('a new option with a default counts only where a scenario sets it', async () => {
  const before = await fingerprintsWithOptions('');
  const option = "signal: t.text({ default: 'TERM' })";
  expect(await fingerprintsWithOptions(option)).toEqual(before);
  expect(await fingerprintsWithOptions(option, ', signal: INT')).not.toContain(before[0]);
});

test('the docs are not generated from a stale outcome', async () => {
  const scenario = (await loadScenarios(['clusters/zk-ensemble/leader-killed.yaml'])).scenarios[0]!;
  expect(savedEvidence(scenario)?.name).toBe(scenario.name);
  expect(() => savedEvidence({ ...scenario, timeline: [] })).toThrow('leader-killed.json is stale');
});
