/**
 * Arranges the steps and events of all sections into one timeline, in which each of them appears once.
 *
 * An event is listed under a step only if the trace links the two. The causal chain may also have inferred links, as
 * from "is still looking" to a partition that hit the same host. Only the events between the step and the first
 * inferred link count as its effects; the others are listed separately. A timeout is attributed to the step that made
 * the peer unresponsive, not to the step that began the attempt.
 */

import { compact, groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink, StepEffect, StepRecord } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { LOST_WRITES } from '../../../core/scenario/fails.ts';
import { eventsOfCheck, quotedError } from '../../diagnosis/failure-queries.ts';
import { eventKey, eventOf } from './wording.ts';

/** A step that is only known from a chain, or from the report of an earlier release, has no record. */
export type ListedStep = CauseLink & Partial<StepRecord>;

export interface TimelineLayout {
  readonly steps: readonly StepEntry[];
  /** The events that belong to no step. */
  readonly events: readonly EventEntry[];
}

export interface StepEntry {
  readonly step: ListedStep;
  readonly result: StepResult | undefined;
  readonly chainEvents: readonly EventEntry[];
  readonly effects: readonly EffectGroup[];
  readonly ineffectiveActions: readonly EventEntry[];
}

export interface EventEntry {
  readonly link: CauseLink;
  readonly source:
    | 'chain'
    | 'evidence'
    | 'znode-change'
    | 'ineffective-action'
    | 'latest-user-event'
    | 'user-event'
    | 'recent-event';
  /** Whether it is a file edit that an error quotes. */
  readonly isQuotedEdit: boolean;
}

/** Equal effects of a step on several hosts, within one second. */
export interface EffectGroup {
  /** The earliest of them. */
  readonly effect: StepEffect;
  readonly hosts: string[];
  readonly isQuotedEdit: boolean;
  /** For the expiry of a session: the deletion of the checked znode that it caused, which is shown instead. */
  readonly znodeDeletion: CauseLink | undefined;
}

/** A znode deletion is attributed to a session's expiry only if the two are less than this far apart. */
const MAX_COMMIT_MS = 1_000;

export function layOutTimeline(failure: Failure, results: readonly StepResult[]): TimelineLayout {
  const placer = new EventPlacer(failure, results);
  const steps = listSteps(failure).map((step) => placer.placeUnder(step));
  return { steps, events: placer.placeRemaining() };
}

/** The steps with a record, and then those that only another section mentions. */
function listSteps(failure: Failure): ListedStep[] {
  const { timeline = [], faults = [], suspects = [], evidence = [], causes } = failure;
  const steps = [
    ...timeline,
    ...faults,
    ...suspects,
    ...evidence.filter(isStep),
    ...causes.filter((link) => isStep(link) && !link.host),
  ];
  return uniqueBy(steps, stepKey);
}

export function isStep({ place, process }: CauseLink): boolean {
  return place !== undefined && process === '';
}

export function isSameStep(a: CauseLink, b: CauseLink): boolean {
  return stepKey(a) === stepKey(b);
}

function stepKey({ timeMs, place, sentence }: CauseLink): string {
  return `${timeMs} ${place?.line} ${sentence}`;
}

/** An event stays where it is placed first, so `placeRemaining` must come last. */
class EventPlacer {
  /** The keys of the events that already have a place, in the timeline or in another section. */
  private readonly placed: Set<string>;
  /** The causal chain, from its root to the failure. */
  private readonly chainOldestFirst: readonly CauseLink[];

  constructor(
    private readonly failure: Failure,
    private readonly results: readonly StepResult[],
  ) {
    const { said = [], causes, timeline = [] } = failure;
    const shownElsewhere = [
      ...eventsOfCheck(failure),
      ...said,
      ...causes.filter(isErrorOrFinalState),
    ];
    const recordedEffects = timeline.flatMap(({ effects }) => effects);

    this.placed = new Set([...shownElsewhere, ...recordedEffects].map(eventKey));
    this.chainOldestFirst = causes.toReversed();
  }

  placeUnder(step: ListedStep): StepEntry {
    const result = this.resultOf(step);
    const actions = (this.failure.actions ?? []).filter(
      (action) => result && this.resultOf(action) === result,
    );
    this.placed.add(eventKey(step));

    return {
      step,
      result,
      chainEvents: this.place([...this.tracedTo(step), ...this.timeoutsCausedBy(step)], 'chain'),
      effects: groupBy(step.effects ?? [], effectKey).map((alike) => this.placeEffects(alike)),
      ineffectiveActions: this.place(actions, 'ineffective-action'),
    };
  }

  placeRemaining(): EventEntry[] {
    const { by, history, lastChange, causes, lastEvents } = this.failure;
    const { ownEvents = [], actions = [], evidence = [] } = this.failure;
    const userEvents = ownEvents.filter(({ kind }) => kind !== 'fault');
    // A loss has the events around its write instead.
    const latestUserEvents =
      by === LOST_WRITES ? [] : uniqueBy(userEvents.toReversed(), ({ kind }) => kind);
    const evidenceEvents = evidence.filter((link) => !isStep(link));
    // A history is checked at the end, so the run's last events say nothing about it.
    const needsRecentEvents = causes.length <= 1 && !history;

    return [
      ...this.place(compact([lastChange]), 'znode-change'),
      ...this.place(actions, 'ineffective-action'),
      ...this.place(latestUserEvents, 'latest-user-event'),
      ...this.place(this.chainOldestFirst, 'chain'),
      ...this.place(userEvents, 'user-event'),
      ...this.place(evidenceEvents, 'evidence'),
      ...this.place(needsRecentEvents ? lastEvents : [], 'recent-event'),
    ];
  }

  /** Returns entries for the links that have no place yet. */
  private place(links: readonly CauseLink[], source: EventEntry['source']): EventEntry[] {
    const unplaced = uniqueBy(links, eventKey).filter((link) => !this.placed.has(eventKey(link)));
    for (const link of unplaced) this.placed.add(eventKey(link));

    return unplaced.map((link) => ({
      link,
      source,
      isQuotedEdit: source === 'chain' && this.isQuotedEdit(link),
    }));
  }

  private placeEffects(alike: readonly StepEffect[]): EffectGroup {
    const effect = alike[0]!;
    const znodeDeletion = alike.length === 1 ? this.znodeDeletionBy(effect) : undefined;
    if (znodeDeletion) this.placed.add(eventKey(znodeDeletion));

    return {
      effect,
      hosts: alike.map(({ owner, host }) => owner?.host ?? host),
      isQuotedEdit: alike.some((link) => this.isQuotedEdit(link)),
      znodeDeletion,
    };
  }

  /** The events of the chain that follow from the step without an inferred link. */
  private tracedTo(step: ListedStep): CauseLink[] {
    const stepIndex = this.chainOldestFirst.findIndex((link) => isSameStep(link, step));
    if (stepIndex < 0) return [];

    // `isInferred` qualifies the connection from a link to the next newer one, so the marked link itself is still an
    // effect. If the step itself is marked, none of the chain is traced to it.
    const fromStep = this.chainOldestFirst.slice(stepIndex);
    const lastTraced = fromStep.findIndex(({ isInferred }) => isInferred);
    const traced = fromStep.slice(1, lastTraced < 0 ? undefined : lastTraced + 1);

    const otherSteps = (this.failure.timeline ?? []).filter(({ path }) => path !== step.path);
    return traced.filter(({ blockedBy }) => !otherSteps.some(({ path }) => path === blockedBy));
  }

  private timeoutsCausedBy({ path }: ListedStep): CauseLink[] {
    if (path === undefined) return [];
    return this.chainOldestFirst.filter(({ blockedBy }) => blockedBy === path);
  }

  /** Returns the last change to the checked znode, if that is its deletion by this session expiry. */
  private znodeDeletionBy({ owner, timeMs }: StepEffect): CauseLink | undefined {
    const change = this.failure.lastChange;
    if (!owner || change?.messages?.sentence?.code !== 'expiry-deleted') return undefined;

    const isOfOwner = change.host === owner.host && change.process === owner.role;
    const isPrompt = Math.abs(change.timeMs - timeMs) < MAX_COMMIT_MS;
    return isOfOwner && isPrompt ? change : undefined;
  }

  /** An edit enters the chain only if an error quotes it. */
  private isQuotedEdit(edit: CauseLink): boolean {
    const isEdit = edit.host !== '' && edit.process === '' && !eventOf(edit);
    return (
      isEdit &&
      this.chainOldestFirst.some((link) => link.isInferred && eventKey(link) === eventKey(edit))
    );
  }

  private resultOf({ path, place, timeMs }: ListedStep): StepResult | undefined {
    if (path !== undefined) return this.results.findLast((result) => result.path === path);

    return this.results.findLast(
      ({ file, line, startMs }) => file === place?.file && line === place.line && startMs <= timeMs,
    );
  }
}

/** The sections `errors` and `now` show these links of a chain. */
function isErrorOrFinalState(link: CauseLink): boolean {
  return quotedError(link) !== undefined || link.messages?.sentence?.code === 'still';
}

function effectKey({ owner, process, sentence, timeMs }: StepEffect): string {
  const second = Math.floor(timeMs / 1_000);
  return owner ? `${second} ${owner.role}` : `${second} ${process} ${sentence}`;
}
