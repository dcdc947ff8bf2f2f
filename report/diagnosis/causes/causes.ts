/**
 * Finds the causes of a failure: a chain that leads back from the failed check to a step, and whether the evidence
 * suffices to call that step the cause. Blaming the latest fault would be simpler, but it may have been harmless, or
 * have only exposed a configuration error.
 *
 * Each trace event records its cause: the event that led to it, also across hosts. That alone rarely reaches a fault,
 * so hosts record more, outside the trace hash. An event's `reason` is an earlier event that explains why a call
 * failed, such as the exit of the process that had the port. A lost packet is not an event, so a timeout lists the
 * peers that it `awaits`. Hosts also record which paths and ports each program used, and who wrote each file.
 *
 * Suppose that a follower times out on its partitioned leader. The timeout's recorded cause is whatever set the timer,
 * in a healthy cluster. disturbances.ts finds the fault that silenced the awaited peer, and origins.ts follows that
 * link instead, which gives: state change <- timeout <- partition <- step.
 *
 * `findCauses` starts from the evidence, the events that the failed check has returned. For a leader without a quorum,
 * these are the last changes of its `lostMembers`. `diagnoseFailure` picks one, preferring a daemon's error exit, and
 * `CauseAnalyzer` walks back from it. `ErrorChain` adds the error that a program logged, and any edit that it quotes.
 *
 * The last link gets `isCause` in only two cases: an error quotes that edit, or the chain is tied to the failed check
 * (not `isCircumstantial`) and ends at a fault. `endsAtFaultInForce` also requires that the fault:
 *
 * - is a lasting fault that is still in force, since a past one does not explain why the cluster has not recovered;
 * - has a recorded effect or separates daemons, since it may otherwise have hit nothing;
 * - has not merely exposed an error that a daemon keeps running into;
 * - is not redundant: if other steps have broken a needed role, the check might fail without it (`isBrokenWithout`).
 *
 * Otherwise the chain is only context. A quoted edit may be correct, so it is also marked `isInferred`, and the report
 * does not present it as the cause. All of this is inference from one run; features/why tests causes by experiment.
 */

import { unique } from '../../../core/base/util/lists.ts';
import { displayPath, isPath, toPosixPath } from '../../../core/base/util/paths.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import type { CauseFields } from '../../../core/result/failure.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { LogWarning } from '../../../core/simulator/host/records/log-warnings.ts';
import type { Coordinator } from '../../../core/simulator/kernel/coordinator.ts';
import type { TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import type { FailureDraft } from '../../../core/timeline/failure-draft.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { askHost } from '../../../core/trace/host-queries.ts';
import { placeInStack } from '../errors/error-text.ts';
import { type Explainer, eventsOf } from '../events/explainer.ts';
import { isInForce } from '../events/injected-faults.ts';
import type { TraceIndex } from '../events/trace-index.ts';
import { isAboutScenario, isDefect } from '../failure-kinds.ts';
import { endsAtCause } from '../failure-queries.ts';
import { CauseAnalyzer, type Diagnosis } from './cause-analyzer.ts';
import { changesByLines, changesBySteps } from './changes.ts';
import { diagnoseFailure } from './diagnose.ts';
import { type CompletedChain, ErrorChain } from './error-chain.ts';
import type { LostDaemon } from './lost-daemons.ts';
import { type FailedCommand, findSymptoms, type SymptomSources } from './symptoms.ts';
import { Usage } from './usage.ts';

export interface Causes extends CauseFields {
  readonly diagnosis: Diagnosis | undefined;
}

/** A chain, and the steps outside it that may have led to the failure too. */
interface TracedCauses {
  readonly chain: readonly CauseLink[];
  readonly faults: readonly TraceRecord[];
  readonly edits: readonly TraceRecord[];
}

export interface CauseSources {
  readonly explainer: Explainer;
  readonly hostRecords: HostRecords;
  /** The events that the failed check has returned. */
  readonly evidence: readonly TraceRecord[];
  readonly lost: readonly LostDaemon[];
  readonly command: FailedCommand | undefined;
  /** The time of the failure. */
  readonly atMs: number;
}

interface HostRecords extends SymptomSources {
  readonly analyzer: CauseAnalyzer;
}

const MAX_LISTED_STEPS = 4;

/** Reads what the hosts have recorded beside the trace, up to the failure at `end`. */
export async function readHostRecords(
  coordinator: Coordinator,
  traceIndex: TraceIndex,
  { scenario, steps }: TimelineRun,
  end: number,
): Promise<HostRecords> {
  const usage = await Usage.read(coordinator, traceIndex);
  const analyzer = new CauseAnalyzer(traceIndex, end);

  return {
    traceIndex,
    usage,
    analyzer,
    changes: [
      ...changesByLines(traceIndex, scenario.writtenKeys ?? []),
      ...changesBySteps(traceIndex, usage, steps),
    ],
    end,
    isWaiting: (daemon) => analyzer.isWaiting(daemon),
    readLog: ({ lane, program }) =>
      askHost<LogWarning>(coordinator, lane, { kind: 'complaints', program }),
    readMinorExceptions: ({ lane, program }) =>
      askHost<LogWarning>(coordinator, lane, { kind: 'minor-exceptions', program }),
    placeOf: (stack) => placeInPlugins(stack, scenario.cluster.plugins),
  };
}

export async function findCauses(draft: FailureDraft, sources: CauseSources): Promise<Causes> {
  const { explainer, hostRecords, evidence, lost, command } = sources;
  const auditedCommand = hostRecords.usage.isKnown ? command : undefined;
  const subjects = lost.length > 0 ? lost.map(({ event }) => event) : evidence;

  const diagnosis = diagnoseFailure(draft, subjects, { ...hostRecords, command: auditedCommand });
  const { chain, faults, edits } = await traceCauses(draft, diagnosis, sources);

  return {
    diagnosis,
    causes: withoutFailedStep(chain, explainer.traceIndex.sources.stepAt(draft.step ?? '')?.at),
    timeouts: timeoutKeysBehind(eventsOf(diagnosis?.parts), chain, hostRecords.analyzer),
    faults: faults.map((step) => explainer.linkTo(step)),
    suspects: edits.map((step) => explainer.linkTo(step)),
  };
}

async function traceCauses(
  draft: FailureDraft,
  diagnosis: Diagnosis | undefined,
  { explainer, hostRecords, lost, command, atMs }: CauseSources,
): Promise<TracedCauses> {
  const { analyzer, changes } = hostRecords;
  const parts = diagnosis?.parts ?? [];
  if (isDefect(draft)) {
    const chain = explainer.causes(parts[0]?.events[0], true);
    return { chain, faults: faultsOutside(eventsOf(parts), analyzer), edits: [] };
  }
  if (isAboutScenario(draft))
    return { chain: explainer.joinParts(parts, atMs), faults: [], edits: [] };

  const symptoms = await findSymptoms(diagnosis, command, hostRecords);
  const completed = new ErrorChain(explainer, hostRecords, atMs).complete(parts, symptoms);
  const endsAtEdit = completed.change !== undefined;
  const isProven =
    endsAtEdit || (!diagnosis?.isCircumstantial && endsAtFaultInForce(completed, analyzer));

  const explainedEvents = [...eventsOf(completed.parts), ...lost.map(({ step }) => step)];
  const edits = unique(changes.flatMap(({ step }) => step ?? []));
  const earlierEdits = edits.filter(({ data }) => data.path !== draft.step);

  return {
    chain: isProven ? withCauseMarked(completed.causes) : completed.causes,
    faults: faultsOutside(explainedEvents, analyzer),
    edits: endsAtEdit ? [] : earlierEdits.slice(-MAX_LISTED_STEPS),
  };
}

function endsAtFaultInForce({ parts, symptom }: CompletedChain, analyzer: CauseAnalyzer): boolean {
  const { events = [] } = parts.at(-1) ?? {};
  const fault = analyzer.faults.find(({ step }) => step === events.at(-1));
  // If a daemon keeps failing with an error of its own, the fault has only exposed that error.
  if (!fault || !isInForce(fault) || symptom?.kind === 'attempt') return false;
  const hasRecordedEffect = events.length > 1;
  if (!hasRecordedEffect && !fault.separatesDaemons) return false;
  return !analyzer.isBrokenWithout(fault.step, parts[0]!.events[0]!);
}

function withCauseMarked(links: readonly CauseLink[]): CauseLink[] {
  return links.map((link) => (link === links.at(-1) ? { ...link, isCause: true } : link));
}

/** The steps of the latest faults that are not among these events. */
function faultsOutside(events: readonly TraceRecord[], { faults }: CauseAnalyzer): TraceRecord[] {
  const steps = unique(faults.map(({ step }) => step));
  return steps.filter((step) => !events.includes(step)).slice(-MAX_LISTED_STEPS);
}

/** Drops a chain that consists only of the failed step itself. */
function withoutFailedStep(
  chain: readonly CauseLink[],
  step: Span | undefined,
): readonly CauseLink[] {
  const place = chain[0]?.place;
  const startsAtStep = step && place?.file === step.file && place.line === step.line;
  return chain.length === 1 && startsAtStep ? [] : chain;
}

/** The properties of the timeouts among `events`. Without those or a cause, tries the services that were needed. */
function timeoutKeysBehind(
  events: readonly TraceRecord[],
  chain: readonly CauseLink[],
  analyzer: CauseAnalyzer,
): string[] {
  const keys = timeoutKeys(events);
  const [failedEvent] = events;
  if (keys.length > 0 || !failedEvent || endsAtCause({ causes: chain })) return keys;

  return timeoutKeys(analyzer.eventsOfDependencies(failedEvent));
}

function timeoutKeys(events: readonly TraceRecord[]): string[] {
  const keys = events.flatMap(({ kind, data }) => (kind === EVENT_KIND.timeout && data.key) || []);
  return unique(keys.map(String));
}

function placeInPlugins(stack: string, plugins: readonly string[]): CauseLink['place'] {
  const files = plugins.filter((plugin) => isPath(plugin)).map((path) => toPosixPath(path));
  const directories = files.map((file) => file.slice(0, file.lastIndexOf('/') + 1));
  const place = placeInStack(stack, directories);
  return place && { ...place, file: displayPath('.', place.file) };
}
