/** Which notes fail a strict run: over rounds, cells, seeds and shards, and with an excuse. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ScenarioResult, VacuousCheck } from '../../../../core/result/result.ts';
import { noteKey } from '../../../../core/rules/judge.ts';
import { NotesOfFile } from '../../../../core/runner/verdict/notes-of-file.ts';
import { applyNotes } from '../../../../core/runner/verdict/verdict.ts';
import { quorate } from '../../../support/cli.ts';
import { play, playAll, playAsFile } from '../../../support/play.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { ENSEMBLE, LINUX } from '../../../support/verdicts.ts';

const note = (code: string, line = 1): VacuousCheck => ({
  check: 'c',
  why: 'w',
  code,
  effect: 'doubts',
  at: { file: 'a.yaml', line, column: 1, length: 1 },
});
const EMPTY = note('check/never-triggered');
const run = (vacuous: VacuousCheck[], more: Partial<ScenarioResult> = {}) =>
  ({ passed: true, vacuous, ...more }) as ScenarioResult;

test.each<[string, ScenarioResult[], number[]]>([
  ['one run', [run([EMPTY])], [1]],
  ['all runs', [run([EMPTY]), run([EMPTY])], [0, 1]],
  ['the only cell that has the check', [run([EMPTY]), run([])], [0, 1]],
  ['a run that another refutes', [run([], { exercised: [noteKey(EMPTY)] }), run([EMPTY])], [0, 0]],
  ['another line', [run([note(EMPTY.code!, 2)]), run([], { exercised: [noteKey(EMPTY)] })], [0, 1]],
  ['a run beside a failed one', [run([], { passed: false }), run([EMPTY])], [0, 0]],
  ['another kind', [run([note('check/some-hosts')]), run([])], [1, 0]],
])('notes are settled across %s', (_, runs, counts) => {
  const notes = new NotesOfFile();
  // Twice, since one file must not affect the next.
  for (const _file of [1, 2]) {
    const settled = runs.map((one) => notes.settle(one, one === runs.at(-1)));
    expect(settled.map(({ vacuous }) => vacuous.length)).toEqual(counts);
  }
});

test('an informational note does not fail a strict run', () => {
  expect(applyNotes(run([{ ...EMPTY, effect: 'informs' }])).passed).toBe(true);
  expect(applyNotes(run([{ ...EMPTY, effect: 'informs' }, note('check/x')])).failure?.by).toBe(
    'check/x',
  );
});

const KILL = '{ fault: kill, process: leader QuorumPeerMain }';
const GOAL = 'exercise: { task: t }\neventually: { goal: g, holds: { file: /f, host: m1 } }';

/** A code, and a scenario in which `X` is replaced once so that it fails with it, and once so that it passes. */
test.each([
  [
    'nothing-to-check',
    '[{ host: m1, run: "touch /f; rm /f" }, { steps: [{ wait: 1s }], never: { file: X, host: m1 } }]',
    '/ff',
    '/f',
  ],
  [
    'nothing-to-check',
    '[]\nalways: { file: /f, host: m1, exists: falseX }',
    '',
    ', without: { warning: check/nothing-to-check, because: b }',
  ],
  [
    'matches-everything',
    '[{ expect: { not: { not: { count: all, is: at least 0 } }, without: { warning: X, because: b } } }]',
    'check/unknown',
    'check/matches-everything',
  ],
  [
    'no-checks',
    '[{ fault: power-off, host: m1 }, { host: m2, run: uname, X }]',
    'skip: later',
    'name: n',
  ],
  [
    'goal-already-met',
    `[{ host: m1, run: touch X }, { as: fix, host: m1, run: touch /f }]\n${GOAL}`,
    '/f',
    '/g',
  ],
  [
    'unknown',
    `[{ steps: [{ fault: kill, process: X QuorumPeerMain }, { wait: 9s }], never: { znode: /zookeeper, numChildren: 9 } }]`,
    'each',
    'leader',
  ],
  [
    'one-seed',
    `[${KILL}, { expect: { cluster: led }, within: 9s }]\nX`,
    'over-seeds: { measure: zookeeper.without-leader, most: at most 1ms }',
    '',
  ],
])('`strict` fails with %s for %s, given %s', async (code, text, wrong, right) => {
  const cluster = text.includes('QuorumPeerMain') ? ENSEMBLE : LINUX;
  const failureWith = async (value: string) =>
    (
      await playAsFile(
        `cluster: ${JSON.stringify(cluster)}\ntimeline: ${text.replace('X', value)}\n`,
      )
    ).failure;
  expect((await failureWith(wrong))?.by).toBe(`check/${code}`);
  expect(await failureWith(right)).toBeUndefined();
});

test.each([
  ['[/g]', 0],
  ['[/f]', 1],
  ['[/g, /f]', 1],
])(
  'a check on /f right after a fault, with %s deleted later, exits with %i',
  async (paths, code) => {
    const text = `cluster: ${JSON.stringify(LINUX)}
matrix: { path: ${paths} }
timeline:
  - { host: m2, run: "touch /f /g; nohup sh -c 'sleep 630; rm \${{ matrix.path }}' >/dev/null 2>&1 &" }
  - { fault: power-off, host: m1 }
  - expect: { file: /f, host: m2 }\n`;
    const { result } = (await playAll(text, { strict: true })).at(-1)!;
    expect(result.passed).toBe(code === 0);
    expect(result.vacuous.map((note) => note.code).sort()).toEqual(
      code ? ['check/false-later', 'check/harm-pending'] : [],
    );
    expect(result.traceHash).toBe((await playAll(text)).at(-1)?.traceHash);
    const file = join(scratchDirectory(), 's.yaml');
    writeFileSync(file, text);
    expect((await quorate(['run', file, '--strict', '--jobs', '1'])).code).toBe(code);
  },
);

test.each([
  ['{ file: /g, host: m2 }', '{ file: /f, host: m2 }', 6],
  ['{ file: /f, host: m2 }', '{ file: /g, host: m2 }', 5],
  ['{ file: /g, host: m2 }', '{ file: /etc/hosts, host: m2 }', undefined],
  ['{ file: /f, host: m2 }', '{ process: sshd, host: m1, is: gone }', 5],
])(
  'the final checks %s and %s are reported as too soon at line %s',
  async (first, second, line) => {
    const text = `cluster: ${JSON.stringify(LINUX)}
timeline:
  - { host: m2, run: "touch /f /g; nohup sh -c 'sleep 30; rm /f; sleep 5; touch /f' >/dev/null 2>&1 &" }
  - { fault: power-off, host: m1 }
  - expect: ${first}
  - expect: ${second}\n`;
    const [run] = await playAll(text, { strict: true });
    expect(run?.result.failure?.at.line).toBe(line);
  },
);

test('a short time limit does not fail a true check right after a fault', async () => {
  const text = `cluster: ${JSON.stringify({ ...LINUX, limits: { time: '1m' } })}
timeline: [{ fault: power-off, host: m1 }, { expect: { file: /etc/hosts, host: m2 } }]\n`;
  const [run] = await playAll(text, { strict: true });
  expect(run?.result).toMatchObject({ passed: true, vacuous: [] });
});

test('`without` on a check requires a reason and an existing code', async () => {
  const text = `timeline:
  - expect: { count: all, is: 3, without: { warning: check/unknwn, because: b } }
  - expect: { count: all, is: 3, without: { warning: check/unknown } }\n`;
  await expect(play(text, { cluster: LINUX })).rejects.toThrow(/`check\/unknown`[\s\S]*because/);
});

describe('matrices in which only some cells trigger a rule', () => {
  const text = (commands: string) => `cluster: ${JSON.stringify(LINUX)}
matrix: { command: ${commands} }
timeline: [{ host: m1, run: "\${{ matrix.command }}; sleep 1; id" }]
whenever: { when: { event: process/started, program: uname }, then: { event: process/started, program: id }, within: 2s }\n`;

  test.each([
    ['[uname, date]', 0],
    ['[hostname, date]', 1],
  ])('the matrix %s exits with %i, also in `playAll` and with shards', async (commands, code) => {
    const runs = await playAll(text(commands), { strict: true });
    expect(runs.map(({ passed }) => passed)).toEqual([true, code === 0]);
    const folder = scratchDirectory();
    const file = join(folder, 's.yaml');
    writeFileSync(file, text(commands));
    const flags = ['run', file, '--strict', '--seeds', '1..2', '--jobs', '1'];
    expect((await quorate(flags)).code).toBe(code);
    const shards = [1, 2].map((index) => join(folder, `${index}.json`));
    for (const [at, shard] of shards.entries())
      expect(
        (await quorate([...flags, '--shard', `${at + 1}/2`, '--reporter', `json=${shard}`])).code,
      ).toBe(0);
    expect(JSON.parse(readFileSync(shards[0]!, 'utf8')).scenarios).toHaveLength(2);
    expect((await quorate(['merge-reports', ...shards])).code).toBe(code);
  });
});

test('`grade` warns about a goal that an empty submission meets', async () => {
  const folder = scratchDirectory();
  const goal = (name: string) => `{ goal: ${name}, holds: { host: m1, run: test -f /${name} } }`;
  const text = `cluster: ${JSON.stringify(LINUX)}
exercise: { task: t }
timeline: [{ host: m1, run: touch /met }, { as: fix, host: m1, run: touch /open }]
eventually: [${goal('met')}, ${goal('open')}]\n`;
  writeFileSync(join(folder, 'e.yaml'), text);
  writeFileSync(join(folder, 'a.txt'), 'touch /open\n');
  const { stdout } = await quorate(['grade', 'e.yaml', 'a.txt', '--jobs', '1'], {}, folder);
  expect(stdout.match(/points of the goal .*/g)).toEqual(['points of the goal "met"']);
});
