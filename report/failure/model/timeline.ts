/**
 * Builds the `timeline` and `cause` sections of a failure report: the scenario's steps, each with its effects.
 *
 * timeline-layout.ts decides where each event is listed, and timeline-ranking.ts how much it matters.
 */

import { concat, messageAt, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { StepResult } from '../../../core/result/step.ts';
import type { FailureSections } from '../../diagnosis/sections.ts';
import { formatTimestamp } from '../../text/units.ts';
import { hitRemark } from '../../transcript.ts';
import { thrownCause } from './errors.ts';
import type { FailureReport, Priority, ReportFact } from './fact.ts';
import {
  type EffectGroup,
  type EventEntry,
  isSameStep,
  type ListedStep,
  layOutTimeline,
  type StepEntry,
} from './timeline-layout.ts';
import { TimelineRanking } from './timeline-ranking.ts';
import { eventFact, joinNotes, roleOn } from './wording.ts';

export function timelineFacts(
  sections: FailureSections,
  results: readonly StepResult[],
): Pick<FailureReport, 'timeline' | 'cause'> {
  const { steps, events } = layOutTimeline(sections, results);
  const ranking = new TimelineRanking(sections, results);

  const thrown = thrownCause(sections.cause);
  const causingStep = thrown ? undefined : findCausingStep(steps, sections);
  const otherSteps = steps.filter((entry) => entry !== causingStep);

  return {
    timeline: inOrder([
      ...otherSteps.map((entry) => stepFact(entry, ranking)),
      ...events.map((entry) => entryFact(entry, ranking)),
    ]),
    cause: compact<ReportFact>([
      thrown && eventFact(thrown, 'essential'),
      causingStep && { ...stepFact(causingStep, ranking), priority: 'essential' },
    ]),
  };
}

/** A step is called the cause only if no link to it is inferred, and its fault has not ended. */
function findCausingStep(
  entries: readonly StepEntry[],
  { cause, timeline }: FailureSections,
): StepEntry | undefined {
  const root = cause.chain.at(-1);
  if (!root?.isCause || cause.chain.some(({ isInferred }) => isInferred)) return undefined;

  const hasEnded = timeline.steps.some(
    (step) => isSameStep(step, root) && step.endMs !== undefined,
  );
  return hasEnded ? undefined : entries.find(({ step }) => isSameStep(step, root));
}

function stepFact(entry: StepEntry, ranking: TimelineRanking): ReportFact {
  const { step, chainEvents, effects, ineffectiveActions } = entry;

  return {
    kind: 'step',
    priority: ranking.priorityOfStep(entry),
    text: describeStep(entry),
    note: periodNote(step),
    atMs: step.timeMs,
    place: step.place,
    effects: inOrder([
      ...chainEvents.map((event) => entryFact(event, ranking)),
      ...effects.map((group) => effectFact(group, ranking.priorityOfEffect(group, entry))),
      // The step already has their place.
      ...ineffectiveActions.map((action) => ({ ...entryFact(action, ranking), place: undefined })),
    ]),
  };
}

function describeStep(entry: StepEntry): Text {
  const { step, result } = entry;
  const title = concat`${messageAt(step, 'sentence')}${result ? hitRemark(result) : ''}`;
  const hosts = hostsActedOn(entry);
  return hosts.length > 0 ? concat`${roleOn('', hosts)}: ${title}` : title;
}

function hostsActedOn({ step: { effects = [] }, result }: StepEntry): string[] {
  if (!result) return [];
  if (result.verb !== 'configure') return result.commands.map(({ host }) => host);
  return effects.filter(({ kind }) => kind === 'edited').map(({ host }) => host);
}

function entryFact(entry: EventEntry, ranking: TimelineRanking): ReportFact {
  const fact = eventFact(entry.link, ranking.priorityOfEvent(entry));
  return entry.isQuotedEdit ? markedAsQuoted(fact) : fact;
}

function effectFact(
  { effect, hosts, isQuotedEdit, znodeDeletion }: EffectGroup,
  priority: Priority,
): ReportFact {
  if (znodeDeletion) return eventFact(znodeDeletion, priority);

  const fact = eventFact(effect, priority, hosts);
  if (isQuotedEdit) return markedAsQuoted(fact);
  if (!effect.owner) return fact;

  const text = msg`[report-session-expired] ${roleOn(effect.owner.role, hosts)}: its ZooKeeper session expires`;
  return { ...fact, text };
}

function inOrder(facts: readonly ReportFact[]): ReportFact[] {
  return facts.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
}

function markedAsQuoted(edit: ReportFact): ReportFact {
  return { ...edit, note: msg`[report-named-in-error] (quoted by the error)` };
}

function periodNote({ firedMs, endMs, isInForce }: ListedStep): Text | undefined {
  return joinNotes(
    firedMs !== undefined && msg`[report-fired] (fired at ${formatTimestamp(firedMs)} s)`,
    endMs !== undefined && msg`[report-until] (until ${formatTimestamp(endMs)} s)`,
    isInForce && msg`[report-in-force] (in force)`,
  );
}
