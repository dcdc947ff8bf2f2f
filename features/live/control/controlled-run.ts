/** What the control endpoint can ask of a live run. */

import type { PauseState } from '../../../core/runner/modes/interactive-client.ts';
import type { ServedRunApi, StepAnswer } from '../../../core/runner/modes/served-controller.ts';
import type { ScenarioModel, Step } from '../../../core/scenario/model.ts';
import { traceLines } from '../../../report/trace-lines.ts';
import type { WebEndpoint } from '../gateway/endpoints.ts';
import type { RealTimeClock } from '../real-time-clock.ts';
import type { MemberAccess } from './live-members.ts';

export interface ControlledRun {
  readonly web: readonly WebEndpoint[];
  /** Undefined without real processes. */
  readonly members: MemberAccess | undefined;
  step(step: Step): Promise<StepAnswer>;
  query<N extends keyof Queries>(
    name: N,
    ...args: Parameters<Queries[N]>
  ): Promise<ReturnType<Queries[N]>>;
}

export type Queries = ReturnType<typeof createQueries>;

/** Answers the queries, in the run's own thread. */
export function createQueries(api: ServedRunApi, scenario: ScenarioModel, clock: RealTimeClock) {
  const { inspector } = api;
  return {
    hosts: () => inspector.hosts(),
    /** The chain of causes from the last change of a host (default: any) back to a step. */
    why: (host: string | undefined) => inspector.why(host),
    lastEvents: (host: string | undefined, count: number) => inspector.lastEvents(host, count),
    hasActionsToCome: () => api.hasActionsToCome(),
    /** The state needed to validate a step, and the prompts of the terminals. */
    place(): PauseState {
      const place = api.place();
      // The timeline's clock stops at its last event, so use the wall clock if that is later.
      return { ...place, timeMs: Math.max(place.timeMs, clock.wall() / 1_000) };
    },
    /** Trace lines in the format of `--trace`, starting with event number `from`. */
    trace(from: number): { lines: readonly string[]; next: number } {
      const { before, records } = api.tail();
      const wanted = records.slice(Math.max(0, from - before));
      const lines = traceLines(scenario, wanted, new Map(api.programs));
      return { lines, next: before + records.length };
    },
  };
}
