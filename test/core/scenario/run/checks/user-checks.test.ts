/** A user's check is skipped while nothing that it reads changes, and is evaluated if it may have other state. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { play } from '../../../../../core/play/index.ts';
import { definePlugin, t } from '../../../../../core/plugin/index.ts';
import { mayHaveSideEffects } from '../../../../../core/scenario/run/checks/side-effects.ts';
import { resultWith } from '../../../../../tools/combinations/plain-evaluation.ts';
import { writeInto } from '../../../../../tools/combinations/try-combination.ts';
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
  const checks = {
    quiet(_, world) {
      let down = 0;
      for (const { name } of world.cluster.hosts) if (!world.isPowered(name)) down++;
      return { holds: down > 0, saw: '' };
    },
    handled: (_, world) => ({ holds: world.isPowered('m1') && seen.beats === 77, saw: '' }),
    counting: (_, world) => ({ holds: world.isPowered('m1') && ++seen.calls === 77, saw: '' }),
    helped: (_, world) => ({ holds: world.isPowered('m1') && called() === 77, saw: '' }),
    hidden: (_, world) => ({ holds: world.isPowered('m1') && seen.next === 77, saw: String(seen.calls) }),
    blind: () => ({ holds: seen.next === 77, saw: '' }),
    kept: (_, world) => ({ holds: world.isPowered('m1') && seen.list.length === 77, saw: '' }),
    timed: (_, world) => ({ holds: world.isPowered('m1') && Math.floor((world.now - world.windowStart) / 1e4) === 77, saw: '' }),
    unforeseen: (_, world) => ({ holds: Math.floor((world.sources.timeline.now - world.windowStart) / 1e4) === 77, saw: '' }),
    looking: (_, world) => ({ holds: look(world) < 0, saw: '' }),
    told: (_, world) => ({ holds: world.isPowered('m1') && seen.last === 77, saw: '' }),
  };
  const expectationOf = ([name, check]) => [
    name,
    { summary: name, options: { [name]: t.bool() }, example: { ['own/' + name]: true }, check, probes: name === 'kept' ? keep : undefined },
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

test('a check whose reads stay the same is evaluated for few of the events', async () => {
  const { failure, evaluations } = await watch(['quiet']);
  expect(failure).toBeUndefined();
  expect(evaluations).toBeLessThan(15);
});

test.each([
  ['reads what a handler of its plugin writes', ['handled'], 'counted'],
  ['counts its calls', ['counting']],
  ['counts its calls in a helper', ['helped']],
  ['counts its calls in a getter', ['hidden']],
  ['reads nothing of the view', ['blind']],
  ['keeps a list of events', ['kept']],
  ['reads the time', ['timed']],
  ['reads a member that the view does not declare', ['unforeseen']],
  ['reads what another check writes', ['looking', 'told']],
])('`never` sees the one moment of a check that %s', async (_, checks, kind?: string) => {
  const { failure } = await watch(checks, kind);
  expect(failure?.message).toContain(`it happened: own/${checks.at(-1)}`);
});

test('a plugin that is given as an object may share state between a program and a check', async () => {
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
  expect(failure?.message).toContain('it happened');
});

test.each([
  ['const { a } = b; return d.some((e) => e === a || e <= 1 || e !== 2)', false],
  ['let sum = 0; for (let i = 0; i < 9; ++i) sum += Math.max(i, world.count(a))', false],
  ['const found = []; const isUp = (p) => !p.stopped; found.push(...all.filter(isUp))', false],
  ['streak = ok ? streak + 1 : 0', true],
  ['const a = (seen.first ??= b)', true],
  ['let calls = 0; seen.calls++', true],
  ['let own = seen; ++own.calls', true],
  ['const own = seen; own.add(host)', true],
  ['return [...remember(host)]', true],
  ['streak.update(ok)', true],
  ['(0, _helpers.remember)(host)', true],
  ['hosts.filter(isNew)', true],
  ['[native code]', true],
])('whether `%s` may have side effects: %s', (body, may) => {
  expect(mayHaveSideEffects(`check(options, world) { ${body} }`, ['count'])).toBe(may);
});
