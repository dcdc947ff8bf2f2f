/**
 * Every exercise: its goal is not reached when the learner takes over, and is after the cure is typed.
 * For known troubles, the message has appeared by then.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FileSteps } from '../../core/cli/shell/file-steps.ts';
import { WatchBoard } from '../../core/executor/watch.ts';
import { CURE } from '../../core/scenario/exercise.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import type { News, Request, Visitor } from '../../core/scenario/run/live/visitor.ts';
import { runScenario } from '../../core/scenario/run/run.ts';
import { INLINE } from '../support/ways.ts';
import { scenarios } from './scenarios.ts';

const exercises = scenarios.filter(({ exercise }) => exercise !== undefined);

/** Asks for the goal where the learner takes over, and then plays the cure. */
class Examiner implements Visitor {
  readonly goals: boolean[] = [];
  private readonly requests: Request[] = [{ kind: 'goal' }, { kind: 'continue' }];

  constructor(readonly stops: Visitor['stops']) {}

  async ask(): Promise<Request> {
    return this.requests.shift()!;
  }

  tell(news: News): void {
    if (news.kind === 'goal') this.goals.push(news.holds);
  }
}

test('there are twenty known troubles, each with a message, a reason and a cure in two languages', () => {
  const known = exercises.filter(({ exercise }) => exercise!.message);
  expect(known.length).toBeGreaterThanOrEqual(20);
  for (const { exercise } of known) {
    for (const lesson of [exercise!, exercise!.zh!]) {
      expect(lesson).toMatchObject({ reason: expect.any(String), cure: expect.any(String) });
    }
    expect(exercise!.zh!.task).toMatch(/\p{Script=Han}/u);
  }
});

test.each(exercises.map((one) => [one.file, one] as const))('%s', async (file, scenario) => {
  const text = readFileSync(file, 'utf8');
  const { message } = scenario.exercise!;
  const steps = text.slice(text.indexOf('timeline:'), text.search(/- as: cure|as: cure/));
  if (message !== undefined) expect(steps).toContain(message.split('\n')[0]);
  const examiner = new Examiner({ at: new FileSteps(scenario, text).stopAt(lineOfCure(scenario)) });
  const { result } = await runScenario(scenario, {
    ...INLINE,
    seed: 1,
    keepTrace: false,
    visitor: examiner,
    watch: WatchBoard.forLanes(scenario.cluster.hosts.length + 1).shared,
    interrupted: () => false,
    onStep: () => {},
    onProgress: () => {},
  });
  expect([examiner.goals, result.failure?.message, result.passed]).toEqual([
    [false],
    undefined,
    true,
  ]);
});

function lineOfCure({ timeline }: ScenarioModel): number {
  return timeline.find(({ as }) => as === CURE)!.at.line;
}
