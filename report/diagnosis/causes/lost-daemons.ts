/** Follows the recorded causes from the daemons that made a check false to the steps that stopped or restarted them. */

import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { isSetupPath } from '../../../core/scenario/step-path.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { Explainer } from '../events/explainer.ts';
import { STEP_KIND } from '../events/origins.ts';
import type { SymptomSources } from './symptoms.ts';

/** `event` is the daemon's last change. */
export interface LostDaemon {
  readonly event: TraceRecord;
  readonly step: RecordOf<'timeline/step'>;
}

/**
 * Pairs each event of the evidence with the step that caused it, oldest first. Returns nothing if any event has no such
 * step, since that event may matter more than the others.
 */
export function lostDaemons(
  evidence: readonly TraceRecord[],
  sources: SymptomSources,
): LostDaemon[] {
  const lost = unique(evidence).flatMap((event) => {
    const step = stepBehind(event, sources);
    return step ? { event, step } : [];
  });
  const explainsAll = lost.length === unique(evidence).length;
  return explainsAll ? lost.sort((a, b) => a.event.time - b.event.time) : [];
}

/**
 * Lists each step, followed by its effects. A command's title names no host, so it is shown with the affected daemon's
 * host.
 */
export function describeLosses(lost: readonly LostDaemon[], explainer: Explainer): CauseLink[] {
  return groupBy(lost, ({ step }) => step.data.path).flatMap((losses) => {
    const { step } = losses[0]!;
    const effects = losses.map(({ event }) => explainer.linkTo(event));
    const isFault = explainer.traceIndex.sources.stepAt(step.data.path)?.verb === 'fault';
    const host = isFault || effects.length > 1 ? '' : effects[0]!.host;
    return [{ ...explainer.linkTo(step), host }, ...effects];
  });
}

/**
 * Returns the step that directly stopped, paused or freshly started the daemon. A daemon that exited with an error of
 * its own is not attributed to a step.
 */
function stepBehind(
  event: TraceRecord,
  sources: SymptomSources,
): RecordOf<'timeline/step'> | undefined {
  const { traceIndex } = sources;
  if (!traceIndex.isDaemon(event) || traceIndex.exitedWithError(event)) return undefined;
  const isDown = event.kind === EVENT_KIND.exited || event.kind === EVENT_KIND.stopped;
  if (!isDown && !isFreshlyStarted(event, sources)) return undefined;
  const origin = isDown ? event : traceIndex.startOf(event.lane, event.pid);
  const root = traceIndex.origins.reactions(origin).at(-1);
  const isOfTimeline = root?.kind === STEP_KIND && !isSetupPath(String(root.data.path));
  return isOfTimeline ? root : undefined;
}

/** Whether a daemon is still in its first state. A restart does not explain why it is stuck, or why it leads. */
function isFreshlyStarted(event: TraceRecord, { traceIndex, isWaiting }: SymptomSources): boolean {
  const daemon = traceIndex.actorOf(event);
  const states = traceIndex
    .changesOf(daemon)
    .filter(({ kind, pid }) => kind === EVENT_KIND.state && pid === event.pid);
  const isFirst = event.kind === EVENT_KIND.state && states.length === 1;
  return isFirst && !isWaiting(daemon) && !traceIndex.takesLead(states[0]!);
}
