/** `--watch` keeps its process between rounds, and yet each round has the result of a new one. */

import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { RandomStream } from '../../../../../core/simulator/kernel/random.ts';
import { start } from '../../../../support/cli.ts';
import { Watching } from './watching.ts';

let folder: string;
let watching: Watching | undefined;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-warm-'));
  mkdirSync(join(folder, 'etc'));
  write('package.json', '{}');
  write('counter.ts', COUNTER);
  write('tally.ts', PLUGIN);
  write('etc/zoo.cfg', zooCfg(2_000));
});

afterEach(async () => {
  watching?.kill('SIGKILL');
  await watching?.code;
  rmSync(folder, { recursive: true });
});

/** In one step, so that no round sees half of a file. */
function write(name: string, text: string): void {
  writeFileSync(join(folder, '.draft'), text);
  renameSync(join(folder, '.draft'), join(folder, name));
}

function zooCfg(tickMs: number): string {
  const servers = [1, 2, 3].map((id) => `server.${id}=m${id}:2888:3888\n`).join('');
  return `tickTime=${tickMs}\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${servers}`;
}

const COUNTER = 'let count = 0;\nexport const next = () => ++count;\n';
const PLUGIN = `import { definePlugin, programHeader } from 'quorate/plugin';
import { next } from './counter.ts';
globalThis.tallyLoads = (globalThis.tallyLoads ?? 0) + 1;
const program = (name) => ({ text: programHeader(name), executable: true });
export default definePlugin({
  name: 'tally',
  summary: 'Counts in its modules',
  image: { bare: () => ({ '/usr/bin/tally': program('tally'), '/usr/bin/hoard': program('hoard') }) },
  commands: {
    tally: { summary: 'counts', usage: 'tally', main(sys) { sys.print(next() + ' ' + globalThis.tallyLoads); return 0; } },
    hoard: { summary: 'ends its thread', usage: 'hoard', main() { for (const all = []; ; ) all.push(new Array(1e5).fill(0.5)); } },
  },
});
`;

const ZOOKEEPER = 'cluster: { extends: quorate/zookeeper, conf: ./etc }';
const TALLY = 'cluster: { hosts: [m1], plugins: [./tally.ts] }\nstart: bare';
const SCENARIOS = {
  failover: `${ZOOKEEPER}\ntimeline: [{ fault: kill, process: leader QuorumPeerMain }, { expect: { cluster: led }, within: 1m }]`,
  write: `${ZOOKEEPER}\ntimeline: [{ host: m1, run: zkCli.sh create /a }]`,
  missing: `${ZOOKEEPER}\ntimeline: [{ expect: { znode: /a, exists: true } }]`,
  invalid: `${ZOOKEEPER}\ntimeline: [{ wiat: 1s }]`,
  tally: `${TALLY}\ntimeline: [{ host: m1, run: tally; tally }]`,
  crash: `${TALLY}\ntimeline: [{ host: m1, run: hoard }]`,
  endless: `cluster: ${resolve('test/fixtures/scenarios/endless-cluster.yaml')}
start: bare\ntimeline: [{ host: m2, run: tick, within: 1000h }]`,
};
type Kind = keyof typeof SCENARIOS;

const REPORT = ['--reporter', 'pretty', '--reporter', 'json=report.json'];

/** The verdict and the trace hash in the report. Where a thread runs out of memory varies. */
function outcomeIn(report: string) {
  const { scenarios, problems } = JSON.parse(report);
  const [{ passed, failure, traceHash } = {}] = scenarios;
  const trace = failure?.kind === 'executor/thread-died' ? undefined : traceHash;
  return { passed, failure: failure?.kind, trace, problems: problems.length };
}

test.each([
  ['inline', 100],
  ['threads', 15],
])('%s: %i random edits have the results of new processes', async (executor, count) => {
  const random = new RandomStream(165, executor);
  const args = ['edited.yaml', '--executor', executor];
  const coldOutcomes = new Map<string, Promise<unknown>>();
  const coldOutcome = async () =>
    outcomeIn(
      (
        await start(['run', ...args, '--reporter', 'json'], { QUORATE_MEMORY_MB: '160' }, folder)
          .ended
      ).stdout,
    );

  let kind: Kind = 'write';
  let tickMs = 2_000;
  const editScenario = (next: Kind) => {
    kind = next;
    write('edited.yaml', `${SCENARIOS[kind]}\n`);
  };
  editScenario(kind);
  watching = new Watching(folder, ...args, ...REPORT);
  await watching.round();
  const { pid } = watching.roundProcess!;
  const memoryKb: number[] = [];

  for (let edit = 1; edit <= count; edit++) {
    if (edit % 40 === 5) editScenario('crash');
    else if (edit % 40 === 10) {
      editScenario('endless');
      await watching.shows(/ticking/);
      editScenario('tally');
    } else if (['failover', 'write'].includes(kind) && random.int(0, 2) === 0) {
      tickMs = 5_000 - tickMs;
      write('etc/zoo.cfg', zooCfg(tickMs));
    } else {
      const kinds = ['failover', 'write', 'missing', 'invalid', 'tally'] as const;
      editScenario(random.pick(kinds.filter((other) => other !== kind)));
    }
    await watching.round();

    const warm = outcomeIn(readFileSync(join(folder, 'report.json'), 'utf8'));
    const cold = await coldOutcomes.getOrInsertComputed(`${kind} ${tickMs}`, coldOutcome);
    expect(warm, `edit ${edit}: ${kind}`).toEqual(cold);
    expect(warm.passed === true).toBe(['failover', 'write', 'tally'].includes(kind));
    expect(watching.roundProcess?.pid).toBe(pid);
    memoryKb.push(watching.roundProcess!.memoryKb);
  }

  // A crash frees its thread's memory, so compare two equally long periods that each follow one.
  if (count === 100)
    expect(Math.max(...memoryKb.slice(45, 84))).toBeLessThan(
      1.3 * Math.max(...memoryKb.slice(5, 44)),
    );
});

const COUNTING_REPORTER = `let rounds = 0;
export default ({ write }) => ({ onRunEnd: () => write('round ' + ++rounds + '\\n') });\n`;
const AWAITING_PLUGIN = `import { definePlugin } from 'quorate/plugin';
await null;
export default definePlugin({ name: 'late', summary: 'Loads once' });\n`;

test.each([
  ['a custom reporter', 'count.mjs', COUNTING_REPORTER, ['--reporter', './count.mjs']],
  ['settings written as code', 'quorate.config.mjs', 'export default { seed: 2 };\n', []],
  ['a plugin with a top-level `await`', 'tally.ts', AWAITING_PLUGIN, []],
  ['a plugin that fails to load', 'tally.ts', 'throw new Error("no");\n', []],
])('no process stays after %s', async (_, file, text, flags) => {
  write(file, text);
  write('edited.yaml', `${TALLY}\ntimeline: [wait: 1s]\n`);
  watching = new Watching(folder, 'edited.yaml', ...flags);
  await watching.round();
  expect(watching.roundProcess).toBeUndefined();
});

test('an edit of a plugin that uses globals, new settings and `r` get a new process, and the other keys do not', async () => {
  write('edited.yaml', `${SCENARIOS.tally}\n`);
  watching = new Watching(folder, 'edited.yaml', '--executor', 'inline');
  await watching.round();

  const restartsAfter = async (act: () => void) => {
    const { pid } = watching!.roundProcess!;
    act();
    expect(await watching!.round()).toContain(' PASS ');
    return watching!.roundProcess!.pid !== pid;
  };
  for (const key of 'afs') expect(await restartsAfter(() => watching!.type(key))).toBe(false);
  expect(await restartsAfter(() => watching!.type('r'))).toBe(true);
  expect(await restartsAfter(() => write('counter.ts', `${COUNTER}\n`))).toBe(true);
  expect(await restartsAfter(() => write('quorate.config.yaml', 'bail: true\n'))).toBe(true);
});

const GREETER = `import { definePlugin, programHeader } from 'quorate/plugin';
import { first } from './first.ts';
import { second } from './second.mjs';
export default definePlugin({
  name: 'greeter',
  summary: 'Prints the words of its modules',
  image: { bare: () => ({ '/usr/bin/greet': { text: programHeader('greet'), executable: true } }) },
  commands: { greet: { summary: 'greets', usage: 'greet', main(sys) { sys.print(first + second); return 0; } } },
});
`;

test.each(['inline', 'threads'])(
  '%s: an edit of a plugin keeps the process, unless the old code may have changed it',
  async (executor) => {
    write('greeter.ts', GREETER);
    write('first.ts', 'export const first = "a";\n');
    write('second.mjs', 'export const second = "b";\n');
    write(
      'edited.yaml',
      `cluster: { hosts: [m1], plugins: [./greeter.ts] }\nstart: bare
timeline: [{ host: m1, run: greet, expect: nothing }]\n`,
    );
    watching = new Watching(folder, 'edited.yaml', '--executor', executor);
    await watching.round();

    const restartsAfter = async (file: string, text: string, printed: string) => {
      const { pid } = watching!.roundProcess!;
      write(file, text);
      expect(await watching!.round()).toContain(printed);
      return watching!.roundProcess!.pid !== pid;
    };
    expect(await restartsAfter('first.ts', 'export const first = "one-";', 'one-b')).toBe(false);
    expect(await restartsAfter('second.mjs', 'export const second = 2;', 'one-2')).toBe(false);

    const usesRound = 'export const first = "rounded-" + Math.round(1.4);';
    const patchesRound = `Math.round = Math.ceil; ${usesRound}`;
    expect(await restartsAfter('first.ts', patchesRound, 'rounded-22')).toBe(false);
    expect(await restartsAfter('first.ts', usesRound, 'rounded-12')).toBe(true);
    expect(await restartsAfter('added.ts', 'export {};', 'rounded-12')).toBe(true);

    const keepsWord = (word: string) =>
      `export const first = (Intl.NumberFormat.supportedLocalesOf.word ??= "${word}");`;
    await restartsAfter('first.ts', keepsWord('old-'), 'old-2');
    await restartsAfter('first.ts', keepsWord('new-'), 'new-2');

    write('word.json', '{ "first": "json-" }');
    await restartsAfter('first.ts', 'export { first } from "./word.json";', 'json-2');
    await restartsAfter('word.json', '{ "first": "edited-" }', 'edited-2');
  },
);
