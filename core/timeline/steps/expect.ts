/** `expect`: its checks must hold now, become true in time (`within`), or stay true (`for`). */

import { messageAt, msg, type Text } from '../../base/errors/message.ts';
import { isPluginSpan } from '../../scenario/plugin-span.ts';
import type { Check } from '../../scenario/step-parts.ts';
import { evidenceEvents } from '../assertions/check-run.ts';
import { describeMiss, type Miss } from '../assertions/missed-window.ts';
import { observeDoubts } from '../assertions/signal-observations.ts';
import type { SignalRecording } from '../assertions/signal-recording.ts';
import type { StepSignal } from '../assertions/step-signals.ts';
import { StepFailure } from '../failure-draft.ts';
import type { Lapse, PassedChecks, StepOutcome } from '../outcome.ts';
import { type Window, type WindowDecision, within } from '../temporal/within.ts';
import type { RunningStep } from './step-context.ts';
import { heldAt, sinceTime } from './within.ts';

type Held = Extract<WindowDecision, { kind: 'held' }>;

/** @param earlierSignal set if the step has missed its limit, and goes on waiting */
export async function runExpect(
  running: RunningStep<'expect'>,
  earlierSignal?: StepSignal,
): Promise<StepOutcome> {
  const { context, step, scope } = running;
  const signal = earlierSignal ?? context.signals.take(step, scope, sinceTime(running));
  const { recording } = signal;
  const beganAt = context.timeline.now;
  context.faultState.lastCheckedUs = beganAt;
  let isKept = false;
  try {
    const { window, decision } = await signal.decided;
    if (decision.kind !== 'held') {
      const failure = missFailure(running, signal, decision, window);
      isKept = context.missedWait.keep(running, signal, runExpect);
      throw failure;
    }

    // With `since`, the check may have held before this step began, and be false now. Later steps rely on it, so wait
    // until it is true again, at most until the deadline.
    const holds = () => (recording.truth === true ? true : undefined);
    if (decision.at < beganAt && context.timeline.now < window.deadline)
      await context.timeline.until(holds, window.deadline);
    if (!scope.setup) observePass(running, recording, decision, window);
    if (!isPluginSpan(step.at))
      for (const observer of context.observers)
        observer.onChecksPassed?.(step.checks, recording.run.world, sinceTime(running));

    const awaitedFromUs = step.within && window.lasts === 0 ? window.start : undefined;
    const passed = { ...handOver(recording, decision), awaitedFromUs, deadlineUs: window.deadline };
    scope.names.bindCaptures(recording.run.captured);
    return { ...heldAt(running, decision.at), passed };
  } finally {
    if (!isKept) recording.close();
  }
}

/** Collects what the watch (../watch) needs to keep observing the checks after this step's recording is closed. */
function handOver(recording: SignalRecording, held: Held): PassedChecks {
  const { run } = recording;
  const world = run.world.copy();
  const lapses = new Map(run.checks.map((check) => [check, lapseOf(check, recording, held)]));
  return {
    viewOf: () => world.copy(),
    isTransient: (check) => run.isTransient([check]),
    lapseOf: (check) => lapses.get(check),
  };
}

/** Describes a check that held in time, as `since` allows, but no longer holds. Undefined if it still does. */
function lapseOf(check: Check, { run, samples }: SignalRecording, { at }: Held): Lapse | undefined {
  const [held, ended] = samples.slice(samples.findLastIndex(({ truth }) => truth === true));
  if (!held || !ended) return undefined;
  const verdict = run.verdictOf(check);
  if (verdict.holds === true) return undefined;
  const end = {
    time: ended.time,
    truth: verdict.holds,
    saw: messageAt(verdict, 'saw'),
    isSetback: run.showsSetback,
  };
  return { heldUs: at, wasTransient: held.isTransient, end };
}

function observePass(
  { context: { observe }, step }: RunningStep<'expect'>,
  recording: SignalRecording,
  { at, unknownUs }: Held,
  window: Window,
): void {
  observeDoubts(observe, recording.doubtsIn(at, at + window.lasts));

  const heldOnlyAtFirst = at === window.start && window.lasts === 0 && recording.truth !== true;
  observe({ kind: 'check-held', heldOnlyAtFirst }, step);
  if (step.within) observe({ kind: 'window-gaps', unknownUs, minUs: step.within.min }, step);
}

function missFailure(
  { step }: RunningStep<'expect'>,
  { recording, attempts }: StepSignal,
  miss: Miss,
  window: Window,
): StepFailure {
  const { run } = recording;
  const verdict = run.evaluate();
  // If the step began late, the signal may have become true since its deadline.
  const latest = within(recording.signal, window);
  const cameLate = latest.kind === 'late' && latest.at !== undefined;
  // The causes must explain the miss: why the check is not true, or why it became true when it did.
  const isExplained = cameLate ? verdict.holds === true : verdict.holds !== true;

  return new StepFailure(describeMiss(latest.kind === 'late' ? latest : miss, window), {
    expected: step.checks.map(({ title }) => title).join('\n'),
    actual: messageAt(verdict, 'saw'),
    looks: miss.kind === 'broken' ? undefined : attempts.summary,
    isFinal: verdict.isFinal,
    hadHeld: miss.kind === 'broken',
    ...(run.failing && { at: run.failing.at }),
    ...(isExplained && { evidence: evidenceEvents(verdict), violations: verdict.violations }),
    subject: run.subject,
    znode: run.failingZnode,
    countedKinds: run.countedKinds,
    hint: hintFor(miss, window),
  });
}

function hintFor(miss: Miss, { start }: Window): Text | undefined {
  if (miss.kind === 'unobserved')
    return msg`[bind-names-earlier] A check is observed only once its names are bound and its selectors match. Bind them earlier, or omit \`since\`.`;
  if (miss.kind !== 'early' || miss.at > start) return undefined;
  return msg`[held-from-start] The check was already true when the window opened. If it should become false first, add \`for\`, so that it passes only once it stays true.`;
}
