/** Measures how fast a user's own service reacts, so that its storms wait no longer than it needs. */

import type { ScenarioResult } from '../../../core/result/result.ts';
import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import type { RunCoverage } from '../../../core/trace/coverage.ts';
import { hitsLeader, untilEvent, untilState } from './fault-generator.ts';
import { createWaitAction, type StormAction } from './storm.ts';
import type { TargetRole } from './storm-random.ts';

export interface Pace {
  /** How long the service takes to recover from the loss of one daemon. */
  readonly failoverMs: number;
  /** True if `failoverMs` is the time until a new leader was seen. */
  readonly sawElection?: boolean;
  /** The longest time between two answers to clients without a fault. Undefined if there are no clients. */
  readonly answerMs: number | undefined;
}

/** The assumed failover time if the service tolerates no failure, or if its recovery cannot be observed. */
const USUAL_FAILOVER_MS = 2_000;
/** A failover that needs no time-out says little about the other time-outs. */
const MIN_FAILOVER_MS = 200;
const MAX_ELECTION_MS = 60_000;
/** Without a leader there is no event to wait for, so the whole time is simulated. */
const MAX_OUTAGE_MS = 15_000;

/** Clients need some seconds to give up on a silent member. Without an election, the service's timeouts are unknown. */
const MIN_SINGLE_FAULT_MS = { withElection: 5_000, without: 30_000 };

/** A service that has not reacted after this many failovers and answers is unlikely to do so later. */
const SHORT_LIMIT = { failovers: 3, minMs: 30_000 };

/** The built-in roles are not measured. Most of their time-outs are shorter than this. */
const BUILT_IN_PACE: Pace = { failoverMs: 20_000, answerMs: undefined };

export function paceOf({ own }: { readonly own?: { readonly pace: Pace } | undefined }): Pace {
  return own?.pace ?? BUILT_IN_PACE;
}

/** Draws a time in ms from `min` to `max` failovers, rounded to two significant digits. */
export function drawFailovers(pace: Pace, min: number, max: number, random: RandomStream): number {
  return roundMs((pace.failoverMs * random.int(min * 1_000, max * 1_000)) / 1_000);
}

/**
 * Like {@link drawFailovers}, but on a logarithmic scale: 0.1 to 0.2 failovers are as likely as 1 to 2. It picks a term
 * of a geometric series, because the result of `Math.pow` can differ between JavaScript engines.
 */
export function drawLogFailovers(
  pace: Pace,
  min: number,
  max: number,
  random: RandomStream,
): number {
  const series: number[] = [];
  for (let failovers = min; failovers <= max; failovers *= 1.05) series.push(failovers);
  return roundMs(pace.failoverMs * random.pick(series));
}

function roundMs(ms: number): number {
  return Math.max(1, Math.round(Number(ms.toPrecision(2))));
}

/** The time for a failover that takes twice as long as the measured one, and for some answers after it. */
export function beyondFailoverMs({ failoverMs, answerMs = 0, sawElection }: Pace): number {
  const ms = Math.ceil((2 * failoverMs + 5 * answerMs) / 1_000) * 1_000;
  return Math.max(ms, MIN_SINGLE_FAULT_MS[sawElection ? 'withElection' : 'without']);
}

/** The time after which a search expects nothing new, in whole seconds. It confirms that with the user's limit. */
export function shortLimitMs({ failoverMs, answerMs = 0 }: Pace): number {
  const pacedMs = Math.ceil((SHORT_LIMIT.failovers * (failoverMs + answerMs)) / 1_000) * 1_000;
  return Math.max(SHORT_LIMIT.minMs, pacedMs);
}

export function untilFailover({ failoverMs }: Pace): StormAction {
  return createWaitAction(Math.ceil(failoverMs / 100) * 100);
}

/** Waits until clients have received `count` responses, or briefly if there are no clients. */
export function untilAnswers({ answerMs, failoverMs }: Pace, count: number): StormAction {
  if (answerMs === undefined) return createWaitAction(Math.round(failoverMs / 4));
  const times = count > 1 && { times: `at least ${count}` };
  const answers = { event: WORKLOAD_KIND.ended, end: 'acknowledged', ...times };
  return { step: untilEvent(answers, failoverMs + count * answerMs) };
}

/** Returns the steps of one failover of the role, or none. Prefers a pause, which only a time-out can detect. */
export function failoverActions(
  { role, leads }: TargetRole,
  losses: readonly StormAction[],
): StormAction[] {
  const roleLosses = losses.filter(({ victims }) => victims![0]!.role === role);
  const loss = roleLosses.find(({ kind }) => kind === 'pause') ?? roleLosses[0];
  if (!loss) return [];
  return hitsLeader(loss)
    ? [loss, { step: untilState({ role, state: leads }, MAX_ELECTION_MS) }]
    : [loss, createWaitAction(MAX_OUTAGE_MS)];
}

export interface PacedRun {
  readonly result: ScenarioResult;
  readonly coverage?: RunCoverage | undefined;
  /** The path of the step that injected the fault. */
  readonly step: string;
}

/** Reads the pace from the run without a fault, and from one with `failoverActions`. */
export function readPace(
  { role, leads }: TargetRole,
  calm: ScenarioResult,
  failover: PacedRun | undefined,
): Pace {
  const moments = failover?.coverage?.moments.filter(({ step }) => step === failover.step) ?? [];
  const elected = moments.find(
    (moment) => moment.role === role && moment.state && moment.state === leads,
  );
  const outageMs = failover && longestMs(failover.result, 'longest-outage');
  const endedMs = outageMs !== undefined && outageMs < MAX_OUTAGE_MS ? outageMs : undefined;

  return {
    failoverMs: Math.max(MIN_FAILOVER_MS, elected?.delayMs ?? endedMs ?? USUAL_FAILOVER_MS),
    sawElection: elected !== undefined,
    answerMs: longestMs(calm, 'longest-gap'),
  };
}

function longestMs({ workloads }: ScenarioResult, measure: string): number | undefined {
  const micros = workloads.flatMap(({ measures }) => measures[measure]?.value ?? []);
  return micros.length > 0 ? Math.max(...micros) / 1_000 : undefined;
}
