/** Finds out by experiment which settings of a tuned cluster let a run pass that fails on the defaults. */

import type { ScenarioResult, TunedSetting } from '../../result/result.ts';
import { allSteps, type ScenarioModel } from '../../scenario/model.ts';
import type { Reconfigure, Replayer } from '../replay/replay.ts';
import { filesWith } from '../replay/with-key.ts';
import { hasFailedCheck } from './decisive-syncs.ts';

/**
 * Returns settings with which a replay has passed, or none. Most failures have nothing to do with tuning, and cost one
 * replay. Otherwise each setting that is named costs at most five more.
 */
export async function findHelpfulTuning(
  result: ScenarioResult,
  scenario: ScenarioModel,
  replay: Replayer,
): Promise<TunedSetting[]> {
  const { cluster, fails } = scenario;
  if (!cluster.tuning || fails || result.interrupted || !hasFailedCheck(result)) return [];
  // The report already names a mistake in the user's own configuration, which the tuned cluster would have too.
  if (result.failure?.warning?.at) return [];

  const passesWith = async (settings: readonly TunedSetting[]) =>
    (await replay(replayWith(settings))).passed;
  let candidates = cluster.tuning.filter((setting) => !isDecided(setting, scenario));
  if (candidates.length === 0 || !(await passesWith(candidates))) return [];

  // The run always passes with `needed` and `candidates` together. The last of the fewest candidates that do is needed.
  const needed: TunedSetting[] = [];
  do {
    const count = await fewestThatPass(candidates, (some) => passesWith([...some, ...needed]));
    needed.unshift(candidates[count - 1]!);
    candidates = candidates.slice(0, count - 1);
  } while (candidates.length > 0 && !(await passesWith(needed)));
  return needed;
}

/** Bisects for the length of the shortest passing prefix. All of `settings` are known to pass, and none to fail. */
async function fewestThatPass(
  settings: readonly TunedSetting[],
  passesWith: (some: readonly TunedSetting[]) => Promise<boolean>,
): Promise<number> {
  let [failing, passing] = [0, settings.length];
  while (passing - failing > 1) {
    const middle = Math.floor((failing + passing) / 2);
    if (await passesWith(settings.slice(0, middle))) passing = middle;
    else failing = middle;
  }
  return passing;
}

/** Whether the scenario has a value of its own, which would override that of the tuned cluster too. */
function isDecided(setting: TunedSetting, { cluster, timeline }: ScenarioModel): boolean {
  if ('unreachable' in setting) return cluster.network.unreachable === setting.unreachable;

  const { key } = setting;
  return (
    cluster.hosts.some((host) => filesWith(key, host).length > 0) ||
    allSteps(timeline).some((step) => step.verb === 'configure' && Object.hasOwn(step.set, key))
  );
}

function replayWith(settings: readonly TunedSetting[]): Reconfigure {
  const keys = settings.flatMap((setting) =>
    'key' in setting ? [[setting.key, setting.value]] : [],
  );
  const network = settings.find((setting) => 'unreachable' in setting);
  return {
    until: 'start',
    next: 'reconfigure',
    keys: Object.fromEntries(keys),
    ...(network && { network }),
  };
}
