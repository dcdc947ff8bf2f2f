/**
 * The law `watched`: `always`, `never`, `for` and `whenever` agree with spot checks of the same run. A run ends at its
 * first failure, so the watch must fail before any spot check does, and a new check at that moment must fail too.
 */

import type { ScenarioResult } from '../../../core/result/result.ts';
import type { Dice } from '../draw/dice.ts';
import type { YamlMap } from '../draw/model.ts';
import { drawTrouble } from '../draw/trouble.ts';
import { drawStateCheck, failedStep, type Subject, stepNamed } from './subject.ts';

const WATCH_MS = 60_000;
const SPOT_CHECKS = 12;
/** A watch samples a growing measure every 100 ms, and hosts need a round trip to answer. */
const SLACK_MS = 150;
const WORDS = ['always', 'never', 'for', 'whenever'] as const;
const STEP = { start: 'before the watch', watch: 'watch', spot: 'spot check' };

export async function tryWatched(dice: Dice, subject: Subject): Promise<string | undefined> {
  const word = dice.pick(WORDS);
  const check = drawStateCheck(dice.part('check'), subject);
  const { steps } = drawTrouble(dice.part('trouble'), subject.cluster);
  const runWith = (label: string, branches: readonly YamlMap[]) =>
    subject.run(label, [
      { name: STEP.start, wait: '1ms' },
      { parallel: [{ steps: [{ wait: '1s' }, ...steps] }, ...branches] },
      { heal: 'everything' },
    ]);
  const spots = Array.from({ length: SPOT_CHECKS }, () =>
    spotCheck(dice.int(1, WATCH_MS - 2 * SLACK_MS), { expect: check, within: `${SLACK_MS}ms` }),
  );

  const run = await runWith('watched', [watchOf(word, check), ...spots]);
  if (!run.failure) return undefined;
  const start = stepNamed(run, STEP.start);
  if (!start) return `start: ${run.failure.message}`;
  const beforeFailureMs = run.failure.atMs - start.endMs - SLACK_MS;
  // Repeats the run without the watch, and with a single spot check that starts `SLACK_MS` before the failure.
  const holdsThen = async (spot: YamlMap) => {
    const again = await runWith('spot-check', [spotCheck(beforeFailureMs, spot)]);
    return stepNamed(again, STEP.spot)?.passed === true;
  };
  const what = `${JSON.stringify(check)} at ${run.failure.atMs} ms`;

  // A spot check also fails if its result is unknown, whereas a continuous check does not.
  if (failedStep(run) === STEP.spot && (await holdsThen({ expect: { not: check } })))
    return `\`${word}\` missed a violation of ${what}`;
  if (hasWatchFailed(run) && (await holdsThen({ expect: check, for: `${SLACK_MS + 1}ms` })))
    return `\`${word}\` failed, but a spot check confirms ${what}`;
  return undefined;
}

/** Returns a step that fails as soon as the check is false. */
function watchOf(word: (typeof WORDS)[number], check: YamlMap): YamlMap {
  const steps = [{ wait: `${WATCH_MS}ms` }];
  // The subject has only one Broker, so `whenever` fails each time that its `when` triggers it.
  const impossible = { count: 'Broker', is: 2 };
  return {
    always: { steps, always: check },
    never: { steps, never: { not: check } },
    for: { name: STEP.watch, expect: check, for: `${WATCH_MS}ms` },
    // biome-ignore lint/suspicious/noThenProperty: a word of the language
    whenever: { steps, whenever: { when: { not: check }, then: impossible, within: '1ms' } },
  }[word];
}

function spotCheck(afterMs: number, step: YamlMap): YamlMap {
  const wait = `${Math.max(1, Math.round(afterMs * 1_000))}us`;
  return { steps: [{ wait }, { name: STEP.spot, ...step }] };
}

function hasWatchFailed(run: ScenarioResult): boolean {
  return failedStep(run) === STEP.watch || WORDS.some((word) => word === run.failure?.kind);
}
