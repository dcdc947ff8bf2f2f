/** Checks a trigger at a system call once its fault has a target, and says which calls of real processes it waits for. */

import { QuorateError } from '../../base/errors/quorate-error.ts';
import {
  callersAmong,
  callersOn,
  findTriggerError,
  systemCallOf,
} from '../../scenario/real-triggers.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { REAL_CALLS, type WatchedCall } from '../../simulator/host/outside/real-calls.ts';
import { rejectStep } from './missed-effects.ts';
import type { RunningStep } from './step-context.ts';

interface TriggerPlace {
  readonly faultId: string;
  readonly host: string;
  /** The program of the target. Undefined if any process of the host can fire the trigger. */
  readonly program: string | undefined;
}

/** @throws QuorateError if the call cannot be seen, which `if possible` does not excuse */
export function planRealCall(
  running: RunningStep<'fault'>,
  place: TriggerPlace,
): WatchedCall | undefined {
  const { context, step } = running;
  const { cluster } = context.scenario;
  const { host, program } = place;
  const { when, path } = step.armed!;
  const call = systemCallOf(step.armed);
  if (call === undefined) return undefined;

  const callers = program ? callersAmong([program], cluster) : callersOn([host], cluster);
  const code = findTriggerError(call, step.armed!, callers, cluster);
  if (code) rejectStep(running, new QuorateError(code, { call }));
  if (callers === 'simulated') return undefined;

  observeUntilFired(running, call, place);
  if (!REAL_CALLS.includes(call)) return undefined;
  return { when, name: call, ...(path !== undefined && { path }) };
}

/** A call that was made unseen, such as one outside the data directory, looks like one that was never made. */
function observeUntilFired(
  { context: { observe, timeline }, step }: RunningStep<'fault'>,
  call: string,
  { faultId, host }: TriggerPlace,
): void {
  // Any other fault that never fires keeps the run from passing by itself.
  if (!step.orSkip) return;

  observe({ kind: 'real-call-awaited', host, call, hasFired: false }, step);
  timeline.on(EVENT_KIND.fired, ({ data }) => {
    if (data.id === faultId)
      observe({ kind: 'real-call-awaited', host, call, hasFired: true }, step);
  });
}
