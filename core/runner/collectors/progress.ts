/** How far a run got: the steps that began, and the limits that ran out. */

import type { TraceIndex } from '../../../report/diagnosis/trace-index.ts';
import { uniqueBy } from '../../base/util/lists.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { allSteps, type Step } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { RAN_OUT_TAG } from '../../simulator/host/records/timeout.ts';
import type { Annotation, TraceRecord } from '../../simulator/kernel/trace.ts';
import type { StepTracker } from '../../timeline/step-tracker.ts';
import type { TimelineRunner } from '../../timeline/timeline-runner.ts';

export interface TimelineProgress {
  readonly steps: readonly BegunStep[];
  readonly limits: readonly SpentLimit[];
}

export interface BegunStep {
  /** The path of its result. A step that was still running at the end has no result. */
  readonly path: string;
  /** Its position in `allSteps` of the timeline. */
  readonly index: number;
}

/** A time-out or a count of retries that ran out on a host. */
export interface SpentLimit {
  /** Not always a key of a file: a time-out may be a constant, or an option of a command. */
  readonly key: string;
  readonly lane: number;
  /** The count, or the time in milliseconds. */
  readonly amount: number;
}

/** ZooKeeper's word for the time-out that the client of a session has asked for. */
const SESSION_TIMEOUT = 'sessionTimeout';

export function readProgress(
  { scenario, stepTracker, registry }: TimelineRunner,
  history: TraceIndex,
  annotations: readonly Annotation[],
): TimelineProgress {
  return {
    steps: begunSteps(scenario.timeline, stepTracker),
    limits: spentLimits(history, annotations, registry),
  };
}

function begunSteps(timeline: readonly Step[], tracker: StepTracker): BegunStep[] {
  const indexes = new Map(allSteps(timeline).map((step, index) => [step, index]));
  return [...tracker.begun].flatMap(([path, step]) => {
    const index = indexes.get(step);
    return index === undefined ? [] : { path, index };
  });
}

function spentLimits(
  history: TraceIndex,
  annotations: readonly Annotation[],
  registry: Registry,
): SpentLimit[] {
  const timeouts = history.sources.trace
    .filter(({ kind }) => kind === EVENT_KIND.timeout)
    .flatMap((record) => limitsOfTimeout(record, history, registry));
  const noted = annotations
    .filter(({ words }) => words[0] === RAN_OUT_TAG)
    .map(({ lane, words: [, key = '', amount] }) => ({ key, lane, amount: Number(amount) }));
  return uniqueBy([...timeouts, ...noted], ({ key, lane }) => `${lane} ${key}`);
}

/** A time-out may be made of several keys, as in `syncLimit * tickTime`. */
function limitsOfTimeout(
  record: TraceRecord,
  history: TraceIndex,
  { roles, plugins }: Registry,
): SpentLimit[] {
  const amount = Number(record.data.ms);
  const keys = String(record.data.key).split(' ');
  if (!keys.includes(SESSION_TIMEOUT))
    return keys.map((key) => ({ key, lane: record.lane, amount }));

  // A session expires on the server, but its timeout is set by the client. So report the host of the process that held
  // the session, and the property that its plugin declares for the timeout.
  const client = history.disturbances.holderOf(record.awaits[0] ?? '') ?? record;
  const owner = roles.get(history.programOf(client))?.plugin;
  const key = plugins.find(({ name }) => name === owner)?.service?.sessionKey;
  return key === undefined ? [] : [{ key, lane: client.lane, amount }];
}
