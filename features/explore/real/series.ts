/**
 * Joins storms of the opening into a series, so that one start of a real cluster serves them all. Each of them is an
 * "item". Between two items, everything is healed and the service must recover.
 */

import { unique } from '../../../core/base/util/lists.ts';
import { SHORT_WATCH_US } from '../../../core/timeline/watch/durations.ts';
import { unusedName } from '../../trials/handles.ts';
import { CHECK_NAMES } from '../../trials/identifiers.ts';
import { untilEvent } from '../storm/fault-generator.ts';
import { paceOf, untilFailover } from '../storm/pace.ts';
import {
  createWaitAction,
  HEAL_EVERYTHING_ACTION,
  isSeries,
  isUserAction,
  type OpeningStorm,
  type Storm,
  type StormAction,
} from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { Trial } from '../trial.ts';

/** The pause between the two checks of a recovery. Each of them waits for new answers by itself. */
const BETWEEN_CHECKS_MS = 100;

/** The series begins as its first item does. Only that item may need a watch of its restarted member. */
export function joinStorms(
  items: readonly OpeningStorm[],
  subject: ScenarioUnderTest,
): OpeningStorm {
  const first = items[0]!;
  if (items.length === 1) return first;

  const actions = first.actions.filter(isUserAction);
  for (const [item, storm] of items.entries()) {
    // The usual ending of a storm heals the last item, unless the watch has to come between.
    const isHealedHere = item < items.length - 1 || first.watchesRestart;
    const itemActions = [
      ...storm.actions.filter((action) => !isUserAction(action)),
      ...(isHealedHere ? recovery(subject) : []),
    ];
    actions.push(...itemActions.map((action) => inItem(action, item, subject)));
  }
  if (first.watchesRestart) actions.push(restOfWatch(subject));

  const opening = unique(items.map((storm) => storm.opening)).join(', ');
  return { ...first, actions, paced: items.at(-1)!.paced ?? {}, opening, items };
}

/** The second check notices a returning member that disrupts the service. `stormToScenario` fills in both. */
function recovery(subject: ScenarioUnderTest): StormAction[] {
  const { isWhole, targets } = subject;
  const pace = paceOf(subject);
  const hasClients = pace.answerMs !== undefined;
  const checkSince = (since: string): StormAction[] =>
    hasClients || isWhole
      ? [{ step: { name: CHECK_NAMES['after-healing'], since }, phase: 'after-healing' }]
      : [];

  // Among several leaders, no check can tell that a deposed one has yet to step down.
  const isObservable = hasClients && targets.roles.every(({ hasOneLeader }) => hasOneLeader);
  const wait = isObservable ? createWaitAction(BETWEEN_CHECKS_MS) : untilFailover(pace);

  return [
    { step: { ...HEAL_EVERYTHING_ACTION.step, as: 'healed' } },
    ...checkSince('healed'),
    { step: { ...wait.step, as: 'back' } },
    ...checkSince('back'),
  ];
}

/** The later items have used up a part of the watch, or all of it. */
function restOfWatch(subject: ScenarioUnderTest): StormAction {
  const step = untilEvent({ event: 'node/crashed' }, SHORT_WATCH_US / 1_000);
  return { step: { ...step, since: handleIn(0, 'back', subject) } };
}

function inItem(action: StormAction, item: number, subject: ScenarioUnderTest): StormAction {
  const step = { ...action.step };
  for (const key of ['as', 'since']) {
    if (key in step) step[key] = handleIn(item, String(step[key]), subject);
  }
  return { ...action, step, item };
}

function handleIn(item: number, handle: string, { takenNames }: ScenarioUnderTest): string {
  return unusedName(`part-${item + 1}-${handle}`, takenNames);
}

/** The names of the opening's storms that this run has begun. A failure can keep a series from its later items. */
export function begunOpenings({ storm, result }: Trial): string[] {
  if (storm.kind !== 'opening') return [];
  const { items, actions, opening } = storm;
  if (!items) return [opening];

  const ranSteps = result.steps.filter(({ skipped }) => !skipped);
  const begunItems = ranSteps.flatMap(({ path }) => actions[Number(path) - 1]?.item ?? []);
  const begunCount = result.passed ? items.length : Math.max(-1, ...begunItems) + 1;
  return items.slice(0, begunCount).map((item) => item.opening);
}

/** Returns a storm of the items that a failure has kept from running, without repetitions of those that ran. */
export function restOfSeries(trial: Trial, subject: ScenarioUnderTest): Storm | undefined {
  if (!isSeries(trial.storm)) return undefined;
  const begun = begunOpenings(trial);
  const rest = trial.storm.items.filter(({ opening }) => !begun.includes(opening));
  return begun.length > 0 && rest.length > 0 ? joinStorms(rest, subject) : undefined;
}
