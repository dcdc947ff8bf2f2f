/** `uptime`: which value a seed gets, where it can be set, and what it leaves unchanged. */

import { describe, expect, test } from 'vitest';
import { definePlugin } from '../../../core/plugin/index.ts';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { pickUptimeUs } from '../../../core/scenario/uptime.ts';
import { play } from '../../support/play.ts';

const MINUTE_US = 60_000_000;
const cluster = { hosts: ['m1'] };
const timeline = [{ wait: '1s' }];

describe('uptime chosen by the seed', () => {
  const range = { min: MINUTE_US, max: 10 * MINUTE_US };

  test.each([0, 1, 77, 2 ** 32 - 3, 2 ** 50])(
    'consecutive seeds from %d spread uptimes without a large gap',
    (first) => {
      for (const count of [3, 6, 10, 100]) {
        const values = Array.from({ length: count }, (_, at) => pickUptimeUs(range, first + at));
        const points = [range.min, ...values.toSorted((a, b) => a - b), range.max];
        const gaps = points.slice(1).map((point, at) => point - points[at]!);
        expect(Math.min(...gaps)).toBeGreaterThanOrEqual(0);
        expect(Math.max(...gaps)).toBeLessThan((2 * (range.max - range.min)) / count);
      }
    },
  );

  test("a seed's uptime is stable across releases, so that runs replay", () => {
    const valuesMs = [1, 2, 3].map((seed) => pickUptimeUs(range, seed) / 1_000);
    expect(valuesMs).toEqual([60_000, 393_738, 187_476]);
  });
});

describe('uptime precedence', () => {
  const withUptime = { cluster: { ...cluster, uptime: '2m' } };

  test.each([
    ['the configuration file is the default', {}, false, 1],
    ['the cluster overrides that', withUptime, false, 2],
    ['the scenario overrides the cluster', { ...withUptime, uptime: '3m' }, false, 3],
    ['a scenario can opt out', { ...withUptime, uptime: '0s' }, false, 0],
    ['the flag overrides all', { ...withUptime, uptime: '3m' }, true, 1],
    ['none applies before `running`', { ...withUptime, start: 'formatted' }, true, 0],
  ])('uptime precedence: %s', async (_, keys, overrides, minutes) => {
    const texts = new Map([['s.yaml', JSON.stringify({ cluster, timeline, ...keys })]]);
    const uptime = { range: { min: MINUTE_US, max: MINUTE_US }, overrides };
    const { scenarios } = await loadScenarios(['s.yaml'], { texts, uptime });
    expect(pickUptimeUs(scenarios[0]!.uptime, 1)).toBe(minutes * MINUTE_US);
  });

  test.each([
    [{ uptime: '5m', start: 'bare' }, {}, 'needs a running cluster'],
    [{ uptime: '5m..1m' }, {}, '1m..5m'],
    [{ cluster: { ...cluster, uptime: 5 } }, {}, 'has no unit'],
    [{}, { uptime: '5' }, 'the uptime `5` has no unit'],
  ])('the uptime %j with the options %j is rejected', async (keys, options, message) => {
    await expect(play({ cluster, timeline, ...keys }, options)).rejects.toThrow(message);
  });
});

describe('runs with an uptime', () => {
  test('`at` is measured from the end of the uptime', async () => {
    const scenario = { cluster, timeline: [{ wait: '1s', at: '5s' }] };
    const { result } = await play(scenario, { uptime: '1m..10m', seed: 2 });
    expect(result).toMatchObject({ passed: true, uptimeMs: 393_738, uptimeRange: '1m..10m' });
    const [idle, first] = result.steps.slice(-2);
    expect(idle!.endMs - idle!.startMs).toBeCloseTo(393_738);
    expect(first!.startMs - idle!.endMs).toBeCloseTo(5_000);
  });

  test.each([
    ['8s', undefined],
    ['11s', 'kernel/too-long'],
  ])('a run with an uptime keeps its full time limit for a timeline of %s', async (wait, kind) => {
    const limited = { ...cluster, limits: { time: '10s' } };
    const { result } = await play({ cluster: limited, uptime: '5m', timeline: [{ wait }] });
    expect(result.failure?.kind).toBe(kind);
  });

  test('a zero uptime gives the same trace as no uptime', async () => {
    const hash = async (keys: object) =>
      (await play({ cluster, timeline, ...keys })).result.traceHash;
    expect(await hash({ uptime: '0s' })).toBe(await hash({}));
    expect(await hash({ uptime: '1s' })).not.toBe(await hash({}));
  });
});

describe('when the uptime runs', () => {
  test('the uptime comes before stages that build on `running`, so their faults stay active', async () => {
    const stages = { paused: [{ fault: 'pause', process: 'QuorumPeerMain', for: '20s' }] };
    const { steps } = (
      await play({
        cluster: { ...cluster, stages },
        start: 'paused',
        uptime: '30s',
        timeline: [{ expect: { not: { cluster: 'led' } } }],
      })
    ).expectPassed();
    const titles = steps.filter(({ setup }) => setup).map(({ title }) => title.split(':')[0]);
    expect(titles.slice(-2)).toEqual(['uptime', 'fault']);
  });

  test.each([
    [1, '2m', undefined, true],
    [1, '2m', 'on-failure', true],
    [0, '2m', undefined, true],
    [0, '2m', 'always', false],
    [1, '1m', undefined, false],
  ])(
    'a daemon that exits with %i after 90 s, with uptime %s and restart %s, fails the run: %s',
    async (code, uptime, restart, fails) => {
      const worker = definePlugin({
        name: 'worker',
        summary: 'A daemon that gives up',
        roles: {
          Worker: {
            summary: 'Exits after 90 s',
            states: ['up'],
            async main(sys) {
              sys.state('up');
              await sys.sleep(90_000);
              return code;
            },
          },
        },
      });
      const hosts = { h1: { roles: ['Worker'] } };
      const { failure } = await play(
        {
          cluster: { plugins: ['worker'], hosts, ...(restart && { systemd: { restart } }) },
          uptime,
          timeline: [{ wait: '1m' }],
        },
        { plugins: [worker] },
      );
      const message = `Worker on h1 exited with status ${code} during the uptime`;
      expect(failure?.message).toBe(fails ? message : undefined);
    },
  );
});
