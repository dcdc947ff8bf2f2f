/** Watches checks in replays, one for each stretch of the timeline. */

import { groupBy } from '../../base/util/lists.ts';
import type { ScenarioModel } from '../../scenario/model.ts';
import type { Fall, WatchOutcome, WatchRequest } from '../../scenario/watches.ts';
import type { WatchSettings } from '../../timeline/assertions/watch/check-watch.ts';
import { LONG_WATCH_US } from '../../timeline/assertions/watch/watchable-checks.ts';
import type { Replayer } from '../replay/replay.ts';

/** Busy workloads make a watch expensive, so the second one ends this long after the time of the first one's failure. */
const CONFIRMATION_MARGIN_US = 120_000_000;

const UNFINISHED: WatchOutcome = {
  checks: [],
  isComplete: false,
  hasOtherFailure: false,
  error: undefined,
};

export interface Replayed {
  readonly request: WatchRequest;
  readonly outcome: WatchOutcome;
  readonly fall: Fall | undefined;
  /** Whether the check was true throughout, and nothing else went wrong either. */
  readonly isClean: boolean;
}

/** Watches with slow workloads first, which is cheap, and then again at their own pace whatever `wentWrong`. */
export async function watchInReplays(
  requests: readonly WatchRequest[],
  scenario: ScenarioModel,
  replay: Replayer,
  wentWrong: (replayed: Replayed) => boolean,
): Promise<Replayed[]> {
  const slowsWorkloads = scenario.workloads.length > 0;
  const first = await watchAtPace(requests, replay, { forUs: LONG_WATCH_US, slowsWorkloads });
  const doubtful = slowsWorkloads ? first.filter(wentWrong) : [];
  const forUs = Math.max(...doubtful.map(timeToConfirm));
  const again = await watchAtPace(
    doubtful.map(({ request }) => request),
    replay,
    { forUs, slowsWorkloads: false },
  );
  return [...first.filter((one) => !doubtful.includes(one)), ...again];
}

export async function watchAtPace(
  requests: readonly WatchRequest[],
  replay: Replayer,
  settings: WatchSettings,
): Promise<Replayed[]> {
  const watched: Replayed[] = [];
  for (const until of groupBy(requests, ({ stretch }) => String(stretch))) {
    const { watch, failure } = await replay({ until, next: 'watch', ...settings });
    const outcome = watch ?? { ...UNFINISHED, error: failure?.message };
    watched.push(...until.map((request) => partOf(outcome, request)));
  }
  return watched;
}

function partOf(outcome: WatchOutcome, request: WatchRequest): Replayed {
  const own = outcome.checks.find(({ id }) => id === request.id);
  const stayedTrue = own !== undefined && !own.wasUnknown && !own.fall;
  const isClean = stayedTrue && outcome.isComplete && !outcome.hasOtherFailure;
  return { request, outcome, fall: own?.fall, isClean };
}

function timeToConfirm({ fall }: Replayed): number {
  return Math.min(LONG_WATCH_US, (fall?.afterUs ?? LONG_WATCH_US) + CONFIRMATION_MARGIN_US);
}
