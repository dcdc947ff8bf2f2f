/** The page judges a run together with the same other runs as the command line, and by the same rules. */

import { expect, test } from 'vitest';
import type { ScenarioResult } from '../../../core/result/result.ts';
import { NO_SETTINGS } from '../../../core/scenario/deciding-settings.ts';
import { openEngine } from '../../../ui/engine/engine.ts';
import { loadFileSet, modelForLab } from '../../../ui/engine/open-files.ts';
import { selectionOf } from '../../../ui/page/reported-runs.ts';
import { tempProject } from '../../support/temp-project.ts';
import { embeddedIn } from '../../support/web-page.ts';

/** The check proves something only in a cell that powers off m1. */
const matrixOf = (hosts: string): string => `
name: "\${{ matrix.off }} is off"
matrix: { off: [${hosts}] }
cluster: { hosts: [m1, m2, m3] }
timeline:
  - { fault: power-off, host: "\${{ matrix.off }}" }
  - { wait: 1s }
whenever: { when: { count: m1, is: 0 }, then: { count: m1, is: 0 }, within: 1s }
`;

const FILES = {
  'refuted.yaml': matrixOf('m1, m2'),
  'vacuous.yaml': matrixOf('m2, m3'),
  'job.yaml': 'cluster: { hosts: [m1] }\ntimeline: [{ host: m1, run: "(sleep 90; reboot) &" }]\n',
  'harmless-job.yaml':
    'cluster: { hosts: [m1] }\ntimeline: [{ host: m1, run: "(sleep 90; true) &" }]\nwithout: { warning: check/no-checks, because: only the job matters }\n',
  'cut.yaml':
    'cluster: { hosts: [m1] }\ntimeline:\n  - { host: m1, run: "true" }\n  - { host: m1, run: "false" }\n',
  'never.yaml':
    'cluster: { hosts: [m1] }\ntimeline: [{ wait: 1s }]\nsometimes: { file: /x, host: m1, exists: true }\n',
};

function outcomeOf({ passed, failure, traceHash }: ScenarioResult) {
  return { passed, traceHash, by: failure?.by, replay: failure?.replay };
}

test.each<[string, boolean[]]>([
  ['refuted.yaml', [true, true]],
  ['refuted.yaml -t m2', [false]],
  ['vacuous.yaml', [false, true]],
  ['vacuous.yaml --seeds 4..5', [false, true, true, true]],
  ['vacuous.yaml --seeds 4..5 --shard 2/2', [true, true]],
  ['job.yaml --max-time 1h', [false]],
  ['harmless-job.yaml', [true]],
  ['cut.yaml:3', [true]],
  ['never.yaml --seeds 1..2', [false, true]],
])('a rerun in the report of `run %s` has its verdicts', async (line, verdicts) => {
  const { stdout } = await tempProject(FILES).run(`run ${line} --reporter html`);
  const embedded = embeddedIn(stdout);
  expect(embedded.runs.map(({ result }) => result.passed)).toEqual(verdicts);
  for (const { file, index, seed, result } of embedded.runs) {
    // A new engine knows none of the other runs.
    const engine = openEngine();
    await engine.open(embedded.files, { ...embedded, reported: selectionOf(embedded) }, [file]);
    const again = await engine.run({ scenario: index, seed });
    expect(outcomeOf(again.result)).toEqual(outcomeOf(result));
  }
});

test("an exercise ignores the project's settings, as `grade` does", async () => {
  const text = `cluster: quorate/zookeeper
exercise: { task: Wait., reason: It is early., fix: Wait. }
timeline: [{ wait: 1s, as: fix }]
eventually: { cluster: led }
`;
  const uptime = { range: { min: 1_000_000, max: 1_000_000 }, overrides: true };
  const set = {
    texts: { 'e.yaml': text },
    folder: '/',
    params: {},
    settings: { ...NO_SETTINGS, uptime },
  };
  const loaded = await loadFileSet(set);
  expect(loaded.problems).toEqual([]);
  expect(loaded.scenarios[0]!.uptime).toBeDefined();
  const { model } = await modelForLab({ files: { ...set, loaded }, model: loaded.scenarios[0]! });
  expect(model.uptime).toBeUndefined();
});

test('a lesson is judged by its steps alone', async () => {
  const engine = openEngine();
  await engine.open(FILES, {}, ['job.yaml']);
  expect((await engine.run({ scenario: 0 })).result.passed).toBe(false);
  expect((await engine.run({ scenario: 0, isLesson: true })).result.passed).toBe(true);
});
