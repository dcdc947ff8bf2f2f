/** A check that passes without proving anything gets a note, which makes a strict run unknown. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { quorate } from '../../../support/cli.ts';
import { play } from '../../../support/play.ts';
import { scratchDirectory } from '../../../support/scratch.ts';
import { ENSEMBLE, verdictOf } from '../../../support/verdicts.ts';

const CUT = '{ fault: partition, between: [old, rest], as: cut }';
const KILL = '{ fault: kill, process: any follower QuorumPeerMain, as: kill }';
const LEADER = 'count: leader QuorumPeerMain, is: 1';
const CREATE = '{ host: m1, run: zkCli.sh create /a }';

/** A code, and a scenario in which `X` is replaced once so that it gets the note, and once so that it does not. */
const TWINS = [
  [
    'random-hosts',
    '[]\nalways: { count: QuorumPeerMain, host: X QuorumPeerMain, is: at least 1 }',
    'any',
    'each',
  ],
  [
    'rest-without-fault',
    '[X, { expect: { count: QuorumPeerMain, host: rest, is: at least 2 } }]',
    '{ wait: 1s }',
    CUT,
  ],
  [
    'deposed-leader',
    `[${CUT}, { expect: { role: QuorumPeerMain, any-host: X, is: leader }, within: 15s }]`,
    'all',
    'rest',
  ],
  ['cannot-match', '[]\nnever: { event: zookeeper/serving, mode: X }', 'FOLLOWER', 'follower'],
  [
    'held-only-at-first',
    '[{ host: m1, run: touch /f, as: mark }, { wait: 1s }, { host: m1, run: X /f }, { expect: { file: /f, host: m1 }, within: 2s, since: mark }]',
    'rm',
    'ls',
  ],
  ['deposed-leader', `[${CUT}, { expect: { ${LEADER}, host: X } }]`, 'all', 'old'],
  [
    'deposed-leader',
    `[${CUT}, { expect: { ${LEADER}X }, within: 15s, since: cut }]`,
    '',
    ', except: old',
  ],
  [
    'deposed-leader',
    `[${CUT}, { wait: 1s }]\nalways: { count: leader QuorumPeerMain, is: X }`,
    'at least 1',
    'at most 1',
  ],
  ['some-hosts', `[X]\nnever: { process: QuorumPeerMain, is: gone }`, KILL, '{ wait: 1s }'],
  [
    'some-hosts',
    '[{ host: m1, run: touch X }, { expect: { not: { file: /f, host: all } } }]',
    '/f',
    '/g',
  ],
  [
    'unknown',
    '[{ fault: power-off, host: X, for: 1s }, { wait: 2s }]\nnever: { file: /f, host: m1 }',
    'm1',
    'm2',
  ],
  [
    'never-triggered',
    '[X]\nwhenever: { when: { event: process/exited, signal: KILL }, then: { cluster: led }, within: 5s }',
    '{ wait: 1s }',
    '{ fault: kill, process: leader QuorumPeerMain }',
  ],
  ['cannot-match', '[]\nnever: { event: process/exited, signal: X }', 'SIGKILL', 'KILL'],
  [
    'cannot-match',
    '[]\nnever: { event: process/exited, program: X }',
    'zookeeper',
    'QuorumPeerMain',
  ],
  ['cannot-match', '[]\nnever: { event: role/state, state: X }', 'LOOKING', 'looking'],
  ['cannot-match', '[]\nnever: { event: process/exited, signal: { not: X } }', 'SIGTERM', 'TERM'],
  ['matches-everything', '[{ host: m1, run: hostname, expect: { contains: X } }]', "''", 'm1'],
  ['matches-everything', '[{ host: m1, run: hostname, expect: { contains: X } }]', '[]', '[m1]'],
  ['matches-everything', '[{ host: m1, run: hostname, expect: { lines: X } }]', '{}', '[m1]'],
  ['matches-everything', '[{ expect: { file: /etc/hosts, host: m1, contains: X } }]', "''", 'm1'],
  ['matches-everything', '[{ expect: { count: QuorumPeerMain, is: at least X } }]', '0', '1'],
  [
    'no-operations',
    '[{ wait: X }]\nworkloads: { w: { workload: zookeeper/counters, host: m1 } }\neventually: { measure: w.lost, is: 0 }',
    '1us',
    '3s',
  ],
] as const;

const scenario = (timeline: string) => `let: { old: leader QuorumPeerMain }\ntimeline: ${timeline}`;

test.each(TWINS)('the note %s is added for %s, given %s', async (code, text, noted, proper) => {
  expect(await verdictOf(scenario(text.replace('X', noted)), ENSEMBLE)).toBe(
    `passed check/${code}`,
  );
  expect(await verdictOf(scenario(text.replace('X', proper)), ENSEMBLE)).toBe('passed');
});

async function strictVerdictOf(text: string, cluster: object = ENSEMBLE): Promise<string> {
  const { failure, vacuous } = (await play(`${text}\n`, { cluster: { ...cluster }, strict: true }))
    .result;
  return failure?.by ?? ['passed', ...vacuous.flatMap(({ code }) => code ?? [])].join(' ');
}

const TOUCH = '{ host: m1, run: touch /f }';
const OLD_FILE = 'file: /f, host: m1';

test.each([
  [`[${TOUCH}, ${KILL}, { expect: { ${OLD_FILE} }, X }]`, 'within: 5s', 'for: 5s'],
  [
    `[${CREATE}, { host: any follower QuorumPeerMain, run: zkServer.sh stop }, { expect: { event: X }, within: 9s }]`,
    'zookeeper/committed',
    'process/exited, program: QuorumPeerMain',
  ],
  [
    `[{ fault: kill, process: X QuorumPeerMain }, { expect: { ${LEADER}, except: m1 }, within: 5s }]`,
    'any follower',
    'leader',
  ],
  [
    `[${TOUCH}, ${KILL}, { wait: 1s }, { expect: { X }, within: 5s }]`,
    OLD_FILE,
    'count: follower QuorumPeerMain, is: 1',
  ],
  [
    `[${TOUCH}, ${KILL}, ${CREATE}, { expect: { X }, within: 5s, since: kill }]`,
    OLD_FILE,
    'znode: /a',
  ],
  [
    `[${CREATE}, ${KILL}, { expect: { event: X }, within: 5s }]`,
    'zookeeper/committed',
    'process/exited, signal: KILL',
  ],
])('what held before the fault proves no recovery in %s, given %s', async (text, noted, proper) => {
  expect(await strictVerdictOf(scenario(text.replace('X', noted)))).toBe('check/held-before-fault');
  expect(await strictVerdictOf(scenario(text.replace('X', proper)))).toBe('passed');
});

test.each([
  `[${KILL}, { expect: { ${LEADER} }, within: 5s }]`,
  `[${KILL}, { wait: 1s }, { expect: { ${LEADER} }, within: 5s }]`,
  `[${KILL}, ${CREATE}, { expect: { cluster: led }, within: 5s, since: kill }]`,
])('a state that the watch has seen survive the fault gets no note: %s', async (text) => {
  expect(await strictVerdictOf(scenario(text))).toBe('passed');
});

/** Expects a takeover, but kills only a follower. */
const IDLE = scenario(`\n  - ${KILL}\n  - { expect: { ${LEADER}, except: m1 }, within: 5s }\n`);

test("a strict `play` is unknown at the note's line", async () => {
  const run = await play(IDLE, { cluster: ENSEMBLE, strict: true });
  expect(run.failure).toMatchObject({
    by: 'check/held-before-fault',
    isUnknown: true,
    at: { line: 4 },
  });
});

test('a cluster can suppress a note, with a reason', async () => {
  const without = { warning: 'check/held-before-fault', because: 'it is the point of the lab' };
  expect(await strictVerdictOf(IDLE, { ...ENSEMBLE, without })).toBe('passed');
});

describe('the command line', () => {
  function project(files: Readonly<Record<string, string>>): string {
    const folder = scratchDirectory();
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return folder;
  }
  const folder = project({
    's.yaml': `${IDLE}cluster: ${JSON.stringify(ENSEMBLE)}\n`,
    'lenient.json': '{ "strict": false }',
  });
  const file = join(folder, 's.yaml');

  test.each(['pretty', 'dot', 'tap', 'junit', 'github-actions', 'json', 'pretty --seeds 1..2'])(
    '--reporter %s shows the note, its line and a better check',
    async (reporter) => {
      const { code, stdout } = await quorate(['run', file, '--reporter', ...reporter.split(' ')]);
      expect(code).toBe(1);
      expect(stdout).toContain('the check was already true before the fault');
      expect(stdout).toContain('aim the fault at what it checks');
      expect(stdout).toMatch(/s\.yaml:4|line=4|"line": ?4/);
    },
  );

  test.each([
    [[], 1],
    [['--no-strict'], 0],
    [['--config', join(folder, 'lenient.json')], 0],
    [['--config', join(folder, 'lenient.json'), '--strict'], 1],
  ])('a vacuous scenario run with %j exits with %i', async (flags, code) => {
    expect((await quorate(['run', file, ...flags])).code).toBe(code);
  });

  test('`validate` warns about a filter that cannot match', async () => {
    const text = `cluster: { hosts: [m1] }\ntimeline: []\nnever: { event: process/exited, signal: SIGKILL }\n`;
    const { stdout, stderr } = await quorate(['validate', project({ 's.yaml': text })]);
    expect(stdout + stderr).toMatch(/`signal: SIGKILL` can never match[\s\S]*`KILL`/);
  });

  test.each([
    [
      'as JSON',
      '{\n  "cluster": { "hosts": ["m1"] },\n  "timeline": [{ "host": "m1", "run": "false" }]\n}\n',
    ],
    ['on one line', '--- { cluster: { hosts: [m1] }, timeline: [{ host: m1, run: "false" }] }\n'],
    ['indented', '  cluster: { hosts: [m1] }\n  timeline: [{ host: m1, run: "false" }]\n'],
  ])('running a directory includes a scenario that is written %s', async (_, text) => {
    const files = { 'bad.yaml': text, 'other.yaml': 'chart:\n  timeline: !tag x\n' };
    const { code, stdout } = await quorate(['run', project(files)]);
    expect([code, stdout]).toEqual([1, expect.stringContaining('false exited with status 1')]);
  });
});
