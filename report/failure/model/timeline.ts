/**
 * Builds the `timeline` and `cause` sections of a failure report: the scenario's steps, each with its effects.
 *
 * timeline-layout.ts decides where each event is listed. timeline-steps.ts and timeline-details.ts decide which steps
 * and events the default screen has.
 */

import { concat, msg, type Text, term } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { LeaderChange } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { lastBetweenSteps } from '../../diagnosis/timeline/leader-changes.ts';
import { formatTimestamp } from '../../text/units.ts';
import { thrownCause } from './errors.ts';
import type { FailureReport, ReportFact, ReportForm } from './fact.ts';
import {
  describeStep,
  ownSettingFacts,
  scriptGist,
  settingFacts,
  stepNote,
} from './step-wording.ts';
import { isEffectShown, isEventShown } from './timeline-details.ts';
import {
  type EffectGroup,
  type EventEntry,
  isSameStep,
  layOutTimeline,
  type StepEntry,
} from './timeline-layout.ts';
import { countOmitted, stepsOnScreen } from './timeline-steps.ts';
import { duration, eventFact, roleOn } from './wording.ts';

const MAX_TAKEOVER_MS = 1_000;

export function timelineFacts(
  failure: Failure,
  results: readonly StepResult[],
  form: ReportForm,
): Pick<FailureReport, 'timeline' | 'cause'> {
  const { steps, events } = layOutTimeline(failure, results);

  const thrown = thrownCause(failure);
  const causingStep = thrown ? undefined : findCausingStep(steps, failure);
  const otherSteps = steps.filter((entry) => entry !== causingStep);
  const onScreen = stepsOnScreen(otherSteps, failure);
  const printedSteps = (form === 'screen' ? compact([...onScreen, causingStep]) : steps).map(
    ({ step }) => step,
  );

  const facts = inOrder([
    ...otherSteps.map((entry) => ({
      ...stepFact(entry, failure),
      isDetail: !onScreen.includes(entry),
    })),
    ...leaderFacts(lastBetweenSteps(failure.leaderChanges ?? [], printedSteps)),
    ...events.map((entry) => entryFact(entry, failure)),
  ]);

  return {
    timeline: compact([
      ...ownSettingFacts(failure),
      ...facts,
      omissionFact(countOmitted(printedSteps, failure)),
    ]),
    cause: compact([thrown && eventFact(thrown), causingStep && stepFact(causingStep, failure)]),
  };
}

function omissionFact(count: number): ReportFact | undefined {
  if (count === 0) return undefined;
  return {
    kind: 'event',
    isOmissionNotice: true,
    text: msg`[report-omitted-steps] steps left out of the middle of this list: ${count}`,
  };
}

/** Roles that take the lead together, like a NameNode and its failover controller, share a line. */
function leaderFacts(changes: readonly LeaderChange[]): ReportFact[] {
  const groups: LeaderChange[][] = [];
  for (const change of changes) {
    const group = groups.at(-1);
    if (group?.every((earlier) => isSameTakeover(earlier, change))) group.push(change);
    else groups.push([change]);
  }

  return groups.map((group) => {
    const { host, state, timeMs } = group[0]!;
    const roles = group.map(({ process }) => process).join(', ');
    return {
      kind: 'event',
      text: msg`[report-takes-lead] ${roleOn(roles, [host])}: now ${term(state)}`,
      note: leaderNote(group[0]!),
      atMs: timeMs,
    };
  });
}

/** "Last" suggests a final state, but a stale leader soon steps down, and then no new leader follows. */
function leaderNote({ count, next }: LeaderChange): Text | undefined {
  if (count === 1) return undefined;
  if (!next) return msg`[report-leader-changes] (last of ${count} changes)`;
  return msg`[report-leader-stepped-down] (last of ${count} new leaders; ${term(next.state)} from ${formatTimestamp(next.timeMs)} s)`;
}

function isSameTakeover(earlier: LeaderChange, later: LeaderChange): boolean {
  return (
    earlier.process !== later.process &&
    earlier.host === later.host &&
    earlier.state === later.state &&
    earlier.count === later.count &&
    later.timeMs - earlier.timeMs < MAX_TAKEOVER_MS
  );
}

/** A step is called the cause only if no link to it is inferred, and its fault has not ended. */
function findCausingStep(
  entries: readonly StepEntry[],
  { causes, timeline = [] }: Failure,
): StepEntry | undefined {
  const root = causes.at(-1);
  if (!root?.isCause || causes.some(({ isInferred }) => isInferred)) return undefined;

  const hasEnded = timeline.some((step) => isSameStep(step, root) && step.endMs !== undefined);
  return hasEnded ? undefined : entries.find(({ step }) => isSameStep(step, root));
}

function stepFact(entry: StepEntry, failure: Failure): ReportFact {
  const { step, chainEvents, ineffectiveActions } = entry;
  const effects = inOrder([
    ...settingFacts(entry),
    ...chainEvents.map((event) => entryFact(event, failure)),
    ...entry.effects.map((group) => ({
      ...effectFact(group),
      isDetail: !isEffectShown(group, entry, failure),
    })),
    ...ineffectiveActions.map((action) => actionFact(action, entry, failure)),
  ]);

  return {
    kind: 'step',
    text: describeStep(entry),
    gist: scriptGist(entry),
    note: stepNote(step),
    atMs: step.timeMs,
    place: step.place,
    effects,
  };
}

/** Leaves out what the step already says: its place, and the properties if all are unread. A list comes last, where it may be cut. */
function actionFact(action: EventEntry, { step }: StepEntry, failure: Failure): ReportFact {
  const fact = { ...entryFact(action, failure), place: undefined };
  const sentence = action.link.messages?.sentence;
  if (sentence?.code !== 'edit-not-reread') return fact;

  const { 1: keys, 3: readers } = sentence.facts;
  const text = msg`[report-not-reread] not reread by ${readers}`;
  const isWholeEdit = String(keys).split(', ').length === step.settings?.length;
  return { ...fact, text: isWholeEdit ? text : concat`${text}: ${String(keys)}` };
}

function entryFact(entry: EventEntry, failure: Failure): ReportFact {
  const fact = { ...eventFact(entry.link), isDetail: !isEventShown(entry, failure) };
  return entry.isQuotedEdit ? markedAsQuoted(fact) : fact;
}

function effectFact({ effect, hosts, isQuotedEdit, znodeDeletion }: EffectGroup): ReportFact {
  if (znodeDeletion) return eventFact(znodeDeletion);

  const fact = eventFact(effect, hosts);
  if (isQuotedEdit) return markedAsQuoted(fact);
  if (!effect.owner) return fact;

  const owner = roleOn(effect.owner.role, hosts);
  const text = effect.owner.isReplaced
    ? msg`[report-old-session-expired] ${owner}: the ZooKeeper session of its previous process expires`
    : msg`[report-session-expired] ${owner}: its ZooKeeper session expires`;
  const note =
    effect.timeoutMs === undefined
      ? fact.note
      : msg`[report-granted] (granted: ${duration(effect.timeoutMs)})`;
  return { ...fact, text, note };
}

function inOrder(facts: readonly ReportFact[]): ReportFact[] {
  return facts.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
}

function markedAsQuoted(edit: ReportFact): ReportFact {
  return { ...edit, note: msg`[report-named-in-error] (quoted by the error)` };
}
