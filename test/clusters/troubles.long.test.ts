/** Every exercise shows its symptom, is solved by its cure, and is not solved by wrong answers. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { exerciseName } from '../../core/cli/exercise/answer.ts';
import { judge } from '../../core/cli/exercise/judge.ts';
import { settling, stopsOf } from '../../core/cli/exercise/rules.ts';
import type { PlainStep } from '../../core/cli/shell/plain-step.ts';
import { checkTyped } from '../../core/cli/shell/typed-step.ts';
import { WatchBoard } from '../../core/executor/watch.ts';
import { SYMPTOM } from '../../core/scenario/exercise.ts';
import { loadScenarios } from '../../core/scenario/load-scenarios.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { Visitor } from '../../core/scenario/run/live/visitor.ts';
import { runScenario } from '../../core/scenario/run/run.ts';
import { INLINE } from '../support/ways.ts';
import { TEMPTING, USUAL } from './wrong-answers.ts';

const { scenarios: exercises, registries } = await loadScenarios(['clusters/troubles']);

async function play(scenario: ScenarioModel, visitor: Visitor, signal: AbortSignal) {
  const { result } = await runScenario(scenario, {
    ...{ ...INLINE, seed: 1, keepTrace: false, visitor },
    watch: WatchBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => signal.aborted,
    onStep: () => {},
    onProgress: () => {},
  });
  return { result, lines: [] };
}

test('each known trouble has a symptom, hints, a reason, a cure and named goals, in two languages', () => {
  expect(exercises.length).toBeGreaterThanOrEqual(79);
  const lacking = exercises.filter(({ exercise, eventually, timeline, file }) => {
    const text = readFileSync(file, 'utf8');
    const before = text.slice(text.indexOf('timeline:'), text.indexOf('as: cure'));
    const { message, zh } = exercise!;
    const chinese = [
      zh?.task,
      zh?.hints[0],
      zh?.reason,
      zh?.cure,
      ...eventually.map((one) => one.zh),
    ];
    const english = [exercise!.hints[0], exercise!.reason, exercise!.cure];
    return !(
      before.includes(message!.split('\n')[0]!) &&
      timeline.some(({ as }) => as === SYMPTOM) &&
      chinese.every((one) => /\p{Script=Han}/u.test(one ?? '')) &&
      [...english, ...eventually.map(({ name }) => name)].every(Boolean)
    );
  });
  expect(lacking.map(({ file }) => file)).toEqual([]);
  const names = exercises.map(({ file }) => exerciseName(file));
  expect(names).toEqual(expect.arrayContaining(Object.keys(TEMPTING)));
});

describe.each(exercises.map((one) => [exerciseName(one.file), one] as const))(
  '%s',
  (name, scenario) => {
    const registry = registries.get(scenario.cluster)!;

    test('is solved by its cure', async () => {
      const visitor: Visitor = { stops: {}, ask: async () => ({ kind: 'continue' }), tell() {} };
      const { result } = await play(scenario, visitor, new AbortController().signal);
      expect([result.failure?.message, result.passed]).toEqual([undefined, true]);
    });

    // One after the other in one run: starting the cluster takes most of the time.
    test('is not solved by nothing, an unrelated write, silence, or deleting the data', async () => {
      const host = scenario.cluster.hosts.find((one) => one.name !== 'kdc')!.name;
      const usual = Object.entries(USUAL).find(([start]) => name.startsWith(start))![1];
      const answers = Object.entries({ nothing: 'true', ...usual });
      const wait = settling(scenario);
      const acts = answers.flatMap(([, run]) => [run, ...(wait ? [wait] : []), undefined]);
      const hold: boolean[] = [];
      const over = new AbortController();
      const visitor: Visitor = {
        stops: stopsOf(scenario),
        async ask(place) {
          if (acts.length === 0) over.abort();
          if (over.signal.aborted) return { kind: 'leave' };
          const act = acts.shift();
          if (typeof act !== 'string') return act ? { kind: 'step', step: act } : { kind: 'goals' };
          const plain = { host: place.dark.includes(host) ? 'm3' : host, run: act };
          return { kind: 'step', step: checkTyped(plain, place, scenario.cluster, registry) };
        },
        tell: (news) => void (news.kind === 'goal' && hold.push(news.holds)),
      };
      await play(scenario, visitor, over.signal);
      // Deleting may break an invariant, which ends the run; the answers before it were judged.
      const { length } = scenario.eventually;
      expect(hold.length).toBeGreaterThanOrEqual((answers.length - 1) * length);
      const solving = answers.filter((_, at) => {
        const own = hold.slice(at * length, (at + 1) * length);
        return own.length === length && own.every(Boolean);
      });
      expect(solving).toEqual([]);
    });

    test.each((TEMPTING[name] ?? []).map((lines) => [lines]))(
      'is not solved by %j',
      async (lines) => {
        const steps = lines.map((line): PlainStep => {
          const [host, run] = line.split(/: (.*)/s);
          return { host: host!, run: run! };
        });
        const verdict = await judge({ scenario, registry }, steps, (...how) =>
          play(scenario, ...how),
        );
        expect(verdict.problem ?? '').not.toMatch(/^step /);
        expect(verdict.solved).toBe(false);
      },
    );
  },
);
