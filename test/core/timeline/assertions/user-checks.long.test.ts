/** A user's check or measure is skipped while nothing that it reads changes, but only if it has `tracked`. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { definePlugin, t } from '../../../../core/plugin/index.ts';
import { resultWith } from '../../../../tools/combinations/plain-evaluation.ts';
import { writeInto } from '../../../../tools/combinations/try-combination.ts';
import { play } from '../../../support/play.ts';
import { Counting } from '../view/trackers.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-user-checks-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** `beat` has 100 events, one each 10 ms. Each check but `quiet` becomes true while no read of the view changes. */
const PLUGIN = `
import { definePlugin, t } from 'quorate/plugin';

function create() {
  const seen = { beats: 0, calls: 0, last: 0, get next() { return ++this.calls; } };
  const called = () => ++seen.calls;
  const look = (world) => (seen.last = world.all('beat').length);
  const keep = (_, world) => ((seen.list = world.eventsOfRun('own/beat')), []);
  const streak = { length: 0, count(holds) { return (this.length = holds ? this.length + 1 : 0); } };
  const checks = {
    quiet(_, world) {
      let down = 0;
      for (const { name } of world.cluster.hosts) if (!world.isPowered(name)) down++;
      return { holds: down > 0, saw: '' };
    },
    heard: (_, world) => ({ holds: world.all('beat').length === 77, saw: '' }),
    handled: (_, world) => ({ holds: world.isPowered('m1') && seen.beats === 77, saw: '' }),
    counting: (_, world) => ({ holds: world.isPowered('m1') && ++seen.calls === 77, saw: '' }),
    helped: (_, world) => ({ holds: world.isPowered('m1') && called() === 77, saw: '' }),
    hidden: (_, world) => ({ holds: world.isPowered('m1') && seen.next === 77, saw: String(seen.calls) }),
    streak: (_, world) => ({ holds: streak.count(world.isPowered('m1')) === 77, saw: '' }),
    blind: () => ({ holds: seen.next === 77, saw: '' }),
    kept: (_, world) => ({ holds: world.isPowered('m1') && seen.list.length === 77, saw: '' }),
    timed: (_, world) => ({ holds: world.isPowered('m1') && Math.floor((world.now - world.windowStart) / 1e4) === 77, saw: '' }),
    unforeseen: (_, world) => ({ holds: Math.floor((world.sources.timeline.now - world.windowStart) / 1e4) === 77, saw: '' }),
    looking: (_, world) => ({ holds: look(world) < 0, saw: '' }),
    told: (_, world) => ({ holds: world.isPowered('m1') && seen.last === 77, saw: '' }),
  };
  const expectationOf = ([name, check]) => [
    name,
    { summary: name, options: { [name]: t.bool() }, example: { ['own/' + name]: true }, check, tracked: ['quiet', 'heard'].includes(name), probes: name === 'kept' ? keep : undefined },
  ];
  return definePlugin({
    name: 'own',
    summary: 'Checks that keep state',
    events: Object.fromEntries(['beat', 'counted'].map((kind) => [kind, t.event({}, () => kind)])),
    commands: {
      beat: {
        summary: 'Emits events',
        usage: 'beat KIND',
        async main(sys, [kind]) {
          for (let beat = 0; beat < 100; beat++) {
            sys.observe(kind, {});
            await sys.sleep(10);
          }
        },
      },
    },
    expectations: Object.fromEntries(Object.entries(checks).map(expectationOf)),
    invariants: { counts: { summary: 'Counts', start: () => 0, on: { counted: () => void seen.beats++ } } },
  });
}

export default create();
`;
writeFileSync(join(folder, 'own.js'), PLUGIN);

async function watch(checks: readonly string[], kind = 'beat') {
  const path = writeInto(folder, 'own.yaml', {
    cluster: { hosts: ['m1'], plugins: ['./own.js'] },
    never: checks.map((check) => ({ [`own/${check}`]: true })),
    timeline: [{ host: 'm1', run: `beat ${kind}` }],
  });
  const tracker = new Counting();
  const { failure } = await resultWith(path, tracker);
  return { failure, evaluations: tracker.evaluations };
}

test('a tracked check whose inputs do not change is evaluated for only a few events', async () => {
  const { failure, evaluations } = await watch(['quiet']);
  expect(failure).toBeUndefined();
  expect(evaluations).toBeLessThan(15);
});

test.each([
  ['reads what a handler of its plugin writes', ['handled'], 'counted'],
  ['counts its calls', ['counting']],
  ['counts its calls in a helper', ['helped']],
  ['counts its calls in a getter', ['hidden']],
  ['counts its calls in a method', ['streak']],
  ['is tracked, and reads events', ['heard']],
  ['reads nothing of the view', ['blind']],
  ['keeps a list of events', ['kept']],
  ['reads the time', ['timed']],
  ['reads a member that the view does not declare', ['unforeseen']],
  ['reads what another check writes', ['looking', 'told']],
])('`never` catches a momentary value of a check that %s', async (_, checks, kind?: string) => {
  const { failure } = await watch(checks, kind);
  expect(failure?.message).toContain(`a \`never\` check became true: own/${checks.at(-1)}`);
});

test('a tracked measure is not called for a fault that changes none of its inputs', async () => {
  const callsOf = async (tracked: boolean) => {
    let calls = 0;
    const counted = definePlugin({
      name: 'counted',
      summary: 'Counts calls',
      measures: {
        calls: {
          about: 'The calls',
          unit: 'count',
          start: () => 0,
          on: {},
          tracked,
          onChange(_, world) {
            if (world.isPowered('m1')) calls++;
          },
          value: () => calls,
        },
      },
    });
    const timeline = ['m2', 'm3', 'm1', 'm4'].flatMap((host) => [
      { fault: 'power-off', host, for: '1s' },
      { wait: '2s' },
    ]);
    await play({ cluster: { hosts: ['m1', 'm2', 'm3', 'm4'] }, timeline }, { plugins: [counted] });
    return calls;
  };
  // At the first fault, and at the first after m1 is back.
  expect(await callsOf(true)).toBe(2);
  expect(await callsOf(false)).toBeGreaterThan(4);
});

test('a plugin passed as an object can share state between a program and a check', async () => {
  const seen = { beats: 0 };
  const shared = definePlugin({
    name: 'shared',
    summary: 'Shares a counter',
    events: { beat: t.event({}, () => 'beats') },
    commands: {
      beat: {
        summary: 'Counts',
        usage: 'beat',
        async main(sys) {
          for (seen.beats = 0; seen.beats < 100; seen.beats++) {
            sys.observe('beat');
            await sys.sleep(10);
          }
        },
      },
    },
    expectations: {
      reached: {
        summary: 'The counter is at 77',
        options: { reached: t.bool() },
        example: { 'shared/reached': true },
        check: (_, world) => ({ holds: world.isPowered('m1') && seen.beats === 77, saw: '' }),
      },
    },
  });
  const scenario = {
    cluster: { hosts: ['m1'] },
    never: { 'shared/reached': true },
    timeline: [{ host: 'm1', run: 'beat' }],
  };
  // Sharing is what this test is about, and `play` warns of it.
  const warning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const { failure } = await play(scenario, { plugins: [shared] }).finally(() =>
    warning.mockRestore(),
  );
  expect(failure?.message).toContain('a `never` check became true');
});
