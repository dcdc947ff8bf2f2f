/** `quorate/test`, as the author of a plugin uses it. */

import { describe, expect, expectTypeOf, test } from 'vitest';
import { definePlugin } from '../../../core/plugin/index.ts';
import {
  play,
  playAll,
  UnexpectedResult,
  WrongScenario,
} from '../../../features/test-api/index.ts';
import { steady } from '../../support/cli.ts';
import { ticker } from './ticker.ts';

const CLUSTER = { plugins: [], hosts: { m1: {}, m2: {} } };
const TICKS = `
  name: three ticks
  start: bare
  timeline:
    - { host: m1, run: tick, expect: ticked 3 times }
`;

describe('sources', () => {
  test('YAML text, with plugins and a cluster as options', async () => {
    const run = await play(TICKS, { plugins: [ticker], cluster: CLUSTER });
    run.expectPassed();
    expect(run.events('tick').map(({ data }) => data.n)).toEqual([1, 2, 3]);
    expect(run.events('ticker/tick').map(({ time }) => Math.round(time / 1e6))).toEqual([0, 1, 2]);
    expect(run.events('process/started').at(-1)).toMatchObject({ host: 'm1', process: 'tick' });
  });

  test('an object is equivalent to YAML', async () => {
    const timeline = [{ host: 'm2', run: 'tick 2', expect: 'ticked 2 times' }];
    const scenario = { cluster: CLUSTER, start: 'bare', timeline };
    const run = await play(scenario, { plugins: [ticker] });
    expect(run.passed).toBe(true);
    expect(run.events('tick').every(({ host }) => host === 'm2')).toBe(true);
  });

  test('an integer that JavaScript has rounded is rejected, with its path', async () => {
    // biome-ignore lint/correctness/noPrecisionLoss: that is the mistake
    const owner = 12345678901234567890;
    const timeline = [{ expect: { znode: '/a', owner } }];
    const played = play({ cluster: CLUSTER, timeline }, { plugins: [ticker] });
    await expect(played).rejects.toThrow(
      '`timeline.0.expect.owner`: JavaScript rounds the number 12345678901234567000',
    );
  });

  test('a path, from a folder, in threads', async () => {
    const folder = 'test/fixtures/scenarios';
    const inline = await play('passes.yaml', { folder });
    const threads = await play('passes.yaml', { folder, executor: 'threads' });
    expect(threads.passed).toBe(true);
    expect(threads.traceHash).toBe(inline.traceHash);
    expect(threads.trace).toEqual(inline.trace);
    const url = await play(new URL('../../fixtures/scenarios/passes.yaml', import.meta.url));
    expect(url.traceHash).toBe(inline.traceHash);
  });

  test('a plugin object replaces the plugin of the same name in the cluster', async () => {
    const cluster = { plugins: ['quorate-plugin-ticker'], hosts: { m1: {} } };
    const run = await play(TICKS, { plugins: [ticker], cluster });
    expect(run.events('tick')).toHaveLength(3);
  });

  test('the same seed gives the same trace', async () => {
    const hash = async (seed: number) =>
      (await play(TICKS, { plugins: [ticker], cluster: CLUSTER, seed })).traceHash;
    expect(await hash(1)).toBe(await hash(1));
    expect(await hash(1)).not.toBe(await hash(2));
  });

  test('concurrent calls do not interfere', async () => {
    const options = { plugins: [ticker], cluster: CLUSTER } as const;
    const alone = await play(TICKS, options);
    const together = await Promise.all([1, 2, 3, 4].map(() => play(TICKS, options)));
    expect(together.map(({ traceHash }) => traceHash)).toEqual(Array(4).fill(alone.traceHash));
  });

  const TIMES = `
    name: ticks
    start: bare
    seed: 5
    params: { host: { type: text, default: m1 } }
    matrix: { times: [1, 2] }
    timeline:
      - host: \${{ params.host }}
        run: tick \${{ matrix.times }}
  `;

  test('all scenarios of a text, with their own seed and given parameters', async () => {
    const options = { plugins: [ticker], cluster: CLUSTER, params: { host: 'm2' } } as const;
    const runs = await playAll(TIMES, options);
    expect(runs.map((run) => run.events('tick').length)).toEqual([1, 2]);
    expect(runs.every(({ seed }) => seed === 5)).toBe(true);
    expect(runs[0]!.events('tick')[0]!.host).toBe('m2');
    const error = await caught(() => play(TIMES, options));
    expect(error.message).toContain('the source has several scenarios; select one with `name`');
    const playedRun = await play(TIMES, { ...options, name: runs[1]!.name, seed: 9 });
    expect({ seed: playedRun.seed, ticks: playedRun.events('tick').length }).toEqual({
      seed: 9,
      ticks: 2,
    });
  });

  test('a scenario with `skip` does not run, and does not count as passed', async () => {
    const skips = TICKS.replace('start: bare', 'start: bare\n  skip: not yet');
    const run = await play(skips, { plugins: [ticker], cluster: CLUSTER });
    expect(run.skipped).toBe('not yet');
    const error = await caught(() => run.expectPassed());
    expect(error.message).toBe('three ticks was skipped: not yet');
  });

  test('a group with `choose` runs a subset of its steps, chosen by the seed', async () => {
    const ticks = [0, 1, 2, 3].map((n) => ({ host: 'm1', run: `tick ${n}` }));
    const group = { repeat: 2, choose: 2, steps: ticks };
    const scenario = { cluster: CLUSTER, start: 'bare', timeline: [group] };
    const chosen = async (seed: number) => {
      const run = await play(scenario, { plugins: [ticker], seed });
      return run.steps.flatMap(({ title }) => (title.startsWith('run') ? title : []));
    };
    const seeds = await Promise.all([1, 2, 3, 4, 5].map(chosen));
    expect(seeds.map(({ length }) => length)).toEqual([4, 4, 4, 4, 4]);
    expect(new Set(seeds.map(String)).size).toBeGreaterThan(2);
    expect(await chosen(1)).toEqual(seeds[0]);
  });
});

describe('results', () => {
  const FAILS = `
    name: four ticks
    start: bare
    timeline:
      - { host: m1, run: tick 4, expect: ticked 5 times }
  `;

  test('expectPassed throws the formatted failure, at the line of the test', async () => {
    const run = await play(FAILS, { plugins: [ticker], cluster: CLUSTER });
    expect(run.failure).toMatchObject({ by: 'ticker/never-four' });
    const error = await caught(() => run.expectPassed());
    expect(error).toBeInstanceOf(UnexpectedResult);
    expect(error.stack).toMatch(/^ +at .*play\.test\.ts/m);
    await expect(error.message).toMatchFileSnapshot('../../golden/play/expect-passed.txt');
  });

  test('expectFailed takes no crash and no skip, and the report names skips and warnings', async () => {
    const main = () => {
      throw new Error('a bug');
    };
    const tool = {
      name: 'tool',
      summary: 'A tool',
      commands: { tool: { summary: 'Throws', usage: 'tool', main } },
    };
    const cluster = { hosts: ['m1'], plugins: ['zookeeper'], conf: { 'zoo.cfg': { tikTme: 1 } } };
    const scenario = { cluster, timeline: [{ host: 'm1', run: 'tool' }] };
    const crashed = await play(scenario, { plugins: [tool] });
    expect(() => crashed.expectFailed()).toThrow('ended without a verdict');
    expect(crashed.expectFailed('machine/program-threw').exit).toBe(3);
    expect(crashed.report()).toContain('`tikTme` is not a known property');
    const skipped = await play({ ...scenario, skip: 'later' }, { plugins: [tool] });
    expect(() => skipped.expectFailed()).toThrow('was skipped');
    expect(skipped.report()).toContain('skipped: later');
  });

  test('expectFailed returns the failure, and checks its cause', async () => {
    const run = await play(FAILS, { plugins: [ticker], cluster: CLUSTER });
    expect(run.expectFailed().by).toBe('ticker/never-four');
    expect(run.expectFailed('ticker/never-four').kind).toBe('invariant');
    const error = await caught(() => run.expectFailed('expectation'));
    expect(error.message).toContain('should have failed by `expectation`, but failed by `ticker');
    const passed = await play(TICKS, { plugins: [ticker], cluster: CLUSTER });
    const other = await caught(() => passed.expectFailed());
    expect(other.message).toContain('three ticks should have failed, but passed');
  });

  test('an asynchronous handler that throws ends the run, and is named', async () => {
    const broken = definePlugin({
      name: 'broken',
      summary: 'Throws in a handler',
      commands: {
        broken: {
          summary: 'Throws when it is called',
          usage: 'broken',
          main(sys) {
            sys.net.listen(7000, (client) => {
              client.onData = async () => {
                await sys.sleep(1);
                throw new TypeError('nobody thought of this');
              };
            });
            return sys.forever();
          },
        },
      },
    });
    const timeline = [
      { host: 'm1', terminal: 'server', run: 'broken & sleep 1; echo hi | nc -N m1 7000; sleep 1' },
    ];
    const cluster = { hosts: ['m1'], plugins: [] };
    const run = await play({ cluster, start: 'bare', timeline }, { plugins: [broken] });
    expect(run.failure?.message).toMatch(/^broken .*threw TypeError: nobody thought of this$/);
  });

  test('the report is the text that users see', async () => {
    const run = await play(TICKS, { plugins: [ticker], cluster: CLUSTER });
    const text = steady(run.report());
    await expect(text).toMatchFileSnapshot('../../golden/play/report.txt');
    expect(run.report({ colour: true })).toContain('\u001b[');
    const narrow = run.report({ columns: 40 }).split('\n');
    expect(Math.max(...narrow.map((line) => line.length))).toBeLessThanOrEqual(40);
  });

  test('all input errors are reported at once, with their positions', async () => {
    const wrong = TICKS.replace('m1', 'm9').replace('expect', 'expct');
    const error = await caught(() => play(wrong, { plugins: [ticker], cluster: CLUSTER }));
    expect(error).toBeInstanceOf(WrongScenario);
    expect((error as WrongScenario).problems).toHaveLength(2);
    await expect(error.message).toMatchFileSnapshot('../../golden/play/wrong-scenario.txt');
  });

  test.each([
    ['a file that is not there', () => play('nothing.yaml'), 'nothing.yaml'],
    ['a cluster', () => play('test/fixtures/scenarios/cluster.yaml'), 'is a cluster'],
    ['nothing', () => play('\n'), 'the scenario is empty'],
    [
      'a name that is not in the file',
      () => play(TICKS, { plugins: [ticker], cluster: CLUSTER, name: 'x' }),
      'there is no scenario `x`; the scenarios are `three ticks`',
    ],
    [
      'objects in threads',
      () => play(TICKS, { plugins: [ticker], cluster: CLUSTER, executor: 'threads' }),
      'plugin objects cannot be sent to other threads',
    ],
    [
      'something that is no plugin',
      () => play(TICKS, { plugins: [ticker, {} as typeof ticker], cluster: CLUSTER }),
      '`plugins[1]` is not a plugin',
    ],
    [
      'a plugin that is given twice',
      () => play(TICKS, { plugins: [ticker, { ...ticker }], cluster: CLUSTER }),
      '`ticker`',
    ],
  ])('%s gets a clear message', async (_, start, words) => {
    const error = await caught(start);
    expect(error).toBeInstanceOf(WrongScenario);
    expect(error.message).toContain(words);
  });

  test('an invalid seed or executor is rejected', async () => {
    const seed = await caught(() => play(TICKS, { seed: 1.5 }));
    expect(seed.message).toBe('`1.5` is not a valid seed; use an integer from 0');
    // @ts-expect-error no such executor
    const executor = await caught(() => play(TICKS, { executor: 'thread' }));
    expect(executor.message).toContain('`thread` is not a valid executor');
  });

  test('an undeclared event is rejected, with a suggestion', async () => {
    const run = await play(TICKS, { plugins: [ticker], cluster: CLUSTER });
    // @ts-expect-error the types know it too
    const error = await caught(() => run.events('tikc'));
    expect(error.message).toContain('did you mean `tick`?');
  });
});

test('events are typed by the plugins that were given', async () => {
  const run = await play(TICKS, { plugins: [ticker], cluster: CLUSTER });
  const [first] = run.events('tick');
  expectTypeOf(first!.data).toEqualTypeOf<{ readonly n: number; readonly odd: boolean }>();
  expectTypeOf(run.events('ticker/tick')[0]!.data.n).toEqualTypeOf<number>();
  // @ts-expect-error a field that the event has not
  expect(first!.data.m).toBeUndefined();
});

async function caught(run: () => unknown): Promise<Error> {
  try {
    await run();
  } catch (error) {
    return error as Error;
  }
  throw new Error('nothing was thrown');
}
