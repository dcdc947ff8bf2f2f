/**
 * Builds the `timeline` and `cause` sections of a failure report: the scenario's steps, each with its effects.
 *
 * An event is listed under a step only if the trace links the two. The causal chain may also have inferred links, as
 * from "is still looking" to a partition that hit the same host. Only the events between the step and the first
 * inferred link count as its effects; the others are listed separately. A step is the `cause` only if no link is
 * inferred. A timeout is attributed to the step that made the peer unresponsive, not to the step that began the
 * attempt. Each event is listed once, even if several fields of the failure contain it.
 */

import { concat, messageAt, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact, groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink, StepEffect, StepRecord } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { quotedError } from '../../display.ts';
import { formatTimestamp } from '../../text/units.ts';
import { hitRemark } from '../../transcript.ts';
import { thrownCause } from './errors.ts';
import type { FailureReport, Priority, ReportFact } from './fact.ts';
import {
  eventFact,
  eventKey,
  eventOf,
  joinNotes,
  longestTimeout,
  quotes,
  roleOn,
} from './wording.ts';

/** A step that is only known from a chain, or from the report of an earlier release, has no record. */
type Step = CauseLink & Partial<StepRecord>;

/** Events that only change a state. `nearestEvent` skips them, since the `now` section shows the resulting states. */
const STATE_EVENTS: readonly string[] = [
  EVENT_KIND.state,
  EVENT_KIND.started,
  EVENT_KIND.exited,
  EVENT_KIND.stopped,
  EVENT_KIND.continued,
  EVENT_KIND.poweredOff,
  EVENT_KIND.booted,
];

/** A znode deletion is attributed to a session's expiry only if the two are less than this far apart. */
const MAX_COMMIT_MS = 1_000;
const EDITING_VERBS = ['configure', 'write'];

const EFFECT_PRIORITIES: Readonly<Record<StepEffect['kind'], Priority>> = {
  'lost-data': 'high',
  unread: 'high',
  damage: 'medium',
  'session-expired': 'medium',
  exited: 'medium',
  edited: 'medium',
  deleted: 'low',
  killed: 'detail',
};

export function timelineFacts(
  failure: Failure,
  results: readonly StepResult[],
): Pick<FailureReport, 'timeline' | 'cause'> {
  const { causes } = failure;
  const builder = new TimelineBuilder(failure, results);
  const steps = new Map(stepsOf(failure).map((step) => [stepKey(step), builder.step(step)]));
  const root = causes.at(-1);
  const isTraced =
    root?.isCause && !hasEnded(root, failure) && !causes.some(({ isInferred }) => isInferred);
  const thrown = thrownCause(failure);
  const cause = thrown ? eventFact(thrown, 'essential') : isTraced && steps.get(stepKey(root));

  return {
    timeline: inOrder(
      [...steps.values(), ...builder.otherEvents()].filter((fact) => fact !== cause),
    ),
    cause: cause ? [{ ...cause, priority: 'essential' }] : [],
  };
}

function stepsOf({
  timeline = [],
  faults = [],
  suspects = [],
  evidence = [],
  causes,
}: Failure): Step[] {
  const others = [
    ...evidence.filter(isStep),
    ...causes.filter((link) => isStep(link) && !link.host),
  ];
  return uniqueBy([...timeline, ...faults, ...suspects, ...others], stepKey);
}

function hasEnded(fault: CauseLink, { timeline = [] }: Failure): boolean {
  return timeline.some((step) => stepKey(step) === stepKey(fault) && step.endMs !== undefined);
}

function isStep({ place, process }: CauseLink): boolean {
  return place !== undefined && process === '';
}

function stepKey({ timeMs, place, sentence }: CauseLink): string {
  return `${timeMs} ${place?.line} ${sentence}`;
}

function inOrder(facts: readonly ReportFact[]): ReportFact[] {
  return facts.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
}

/**
 * Turns steps and events into facts. The first caller to `take` an event decides its place and priority, so order
 * matters: call `step` for all steps before `otherEvents`.
 */
class TimelineBuilder {
  /**
   * The keys of the events that already have a place, including those in other sections and steps' recorded effects.
   */
  private readonly listed: Set<string>;
  /** The causal chain, oldest first. `failure.causes` has the opposite order, and ends with the root cause. */
  private readonly chain: readonly CauseLink[];

  constructor(
    private readonly failure: Failure,
    private readonly results: readonly StepResult[],
  ) {
    const { causes, said = [], timeline = [] } = failure;
    const ofOtherSections = causes.filter(
      (link) => quotedError(link) !== undefined || link.messages?.sentence?.code === 'still',
    );
    const recorded = timeline.flatMap(({ effects }) => effects);
    this.listed = new Set([...said, ...ofOtherSections, ...recorded].map(eventKey));
    this.chain = causes.toReversed();
  }

  step(step: Step): ReportFact {
    const { failure, chain } = this;
    const result = this.resultOf(step);
    const places =
      result?.verb === 'configure'
        ? step.effects?.filter(({ kind }) => kind === 'edited')
        : result?.commands;
    const hosts = unique(places?.map(({ host }) => host) ?? []);
    const title = concat`${messageAt(step, 'sentence')}${result ? hitRemark(result) : ''}`;
    const at = chain.findIndex((link) => stepKey(link) === stepKey(step));
    const inferred = chain.findIndex((link, other) => other >= at && link.isInferred);

    // `isInferred` qualifies the connection from a link to the next newer one, so the marked link itself is still an
    // effect (`+ 1`). If the step itself is marked, none of the chain is traced to it.
    const traced = at < 0 ? [] : chain.slice(at + 1, inferred < 0 ? undefined : inferred + 1);
    const isBlockedByOther = ({ blockedBy }: CauseLink) =>
      blockedBy !== step.path && failure.timeline?.some(({ path }) => path === blockedBy);
    const blocked = chain.filter(
      ({ blockedBy }) => blockedBy !== undefined && blockedBy === step.path,
    );
    const actions = failure.actions?.filter((action) => result && this.resultOf(action) === result);
    this.listed.add(eventKey(step));

    return {
      kind: 'step',
      priority: this.priorityOfStep(step, result, at >= 0),
      text: hosts.length > 0 ? concat`${roleOn('', hosts)}: ${title}` : title,
      note: periodNote(step),
      atMs: step.timeMs,
      place: step.place,
      effects: inOrder([
        ...this.chainFacts([...traced.filter((link) => !isBlockedByOther(link)), ...blocked]),
        ...this.effectFacts(step.effects ?? [], result?.verb),
        ...this.take(actions ?? []).map((link) =>
          eventFact({ ...link, place: undefined }, this.priorityOfActions),
        ),
      ]),
    };
  }

  /** Returns the events that are not listed as an effect of any step. */
  otherEvents(): ReportFact[] {
    const { evidence = [], ownEvents = [], actions = [], lastChange, lastEvents } = this.failure;
    const facts = (links: readonly CauseLink[], priority: Priority) =>
      this.take(links).map((link) => eventFact(link, priority));
    const own = ownEvents.filter(({ kind }) => kind !== 'fault');
    const latestOwn = uniqueBy(own.toReversed(), ({ kind }) => kind);
    const joint = evidence.filter((link) => !isStep(link));

    return [
      ...facts(compact([lastChange]), 'high'),
      ...facts(actions, this.priorityOfActions),
      ...facts(latestOwn, 'medium'),
      ...this.chainFacts(this.chain),
      ...facts(own, 'low'),
      ...facts(joint, this.failure.kind === 'invariant' ? 'medium' : 'detail'),
      // A history is checked at the end, so the run's last events say nothing about it.
      ...facts(this.chain.length > 1 || this.failure.history ? [] : lastEvents, 'detail'),
    ];
  }

  /** Tolerated errors and unread edits may be harmless, so they are only details once a cause has been identified. */
  private get priorityOfActions(): Priority {
    return this.failure.causes.at(-1)?.isCause ? 'detail' : 'high';
  }

  /** Whether it is the last step before the longest outage. The chain only explains how an outage ended. */
  private precedesOutage(step: Step): boolean {
    const { timeline = [], outages: [outage] = [] } = this.failure;
    return (
      outage !== undefined && step === timeline.findLast(({ timeMs }) => timeMs <= outage.fromMs)
    );
  }

  /**
   * Ranks a step by how closely it is tied to the failure. `step.effects` is defined, even if empty, for every step
   * with a record in `failure.timeline`. A recorded step is `high` if it is in the chain, and otherwise normally
   * `medium`. A step that only the chain mentions is `low`.
   */
  private priorityOfStep(step: Step, result: StepResult | undefined, isInChain: boolean): Priority {
    const { evidence = [], faults = [] } = this.failure;
    const isAmong = (links: readonly CauseLink[]) =>
      links.some((link) => stepKey(link) === stepKey(step));
    // Both are redundant: the report begins with the failed step, and a fault's entry says when it was healed.
    if (result && result.path === this.failure.step) return 'detail';
    if (result?.verb === 'heal') return 'detail';
    if ((isInChain && step.effects) || isAmong(evidence) || step.isInForce) return 'high';
    if (this.precedesOutage(step) || step.effects?.some(({ kind }) => kind === 'lost-data'))
      return 'high';
    if (step.effects || isAmong(faults)) return 'medium';
    return isInChain ? 'low' : 'detail';
  }

  /** Converts causal links to facts. Favours the longest timeout and the event that is nearest to the failure. */
  private chainFacts(links: readonly CauseLink[]): ReportFact[] {
    const { causes, waits, outages } = this.failure;
    const timeout = longestTimeout(causes);
    // If the report already breaks down the time spent waiting, the longest timeout is only a detail here.
    const isAccounted = [...(waits ?? []), ...(outages?.[0]?.spent ?? [])].length > 0;
    const nearest = this.nearestEvent();

    return this.take(links).map((link) => {
      if (this.isNamedEdit(link)) return namedInError(eventFact(link, 'high'));
      if (link === timeout) return eventFact(link, isAccounted ? 'detail' : 'high');
      return eventFact(
        link,
        link === nearest && !this.isShownWithDaemon(link) ? 'medium' : 'detail',
      );
    });
  }

  /**
   * Returns the event nearest to the failure that adds information. For a check, skips the chain's first event, which
   * the check already reports. For a command, returns that event if it is a state change, which the output lacks.
   */
  private nearestEvent(): CauseLink | undefined {
    const { causes, step } = this.failure;
    const [first, ...earlier] = causes;
    const isOfCommand = this.results.some(
      ({ path, commands }) => path === step && commands.length > 0,
    );
    if (isOfCommand) return first && eventOf(first)?.code === EVENT_KIND.state ? first : undefined;
    // A chain that leads back to no step shows only normal operation before the failure.
    if (!causes.some(isStep)) return undefined;
    return earlier.find((link) => {
      const event = eventOf(link);
      return link.isImportant && event && !STATE_EVENTS.includes(event.code);
    });
  }

  /** Merges equal effects on several hosts within one second into one fact. The first of each kind ranks highest. */
  private effectFacts(effects: readonly StepEffect[], verb = ''): ReportFact[] {
    const groups = groupBy(
      effects,
      ({ owner, process, sentence, timeMs }) =>
        `${Math.floor(timeMs / 1_000)} ${owner?.role ?? `${process} ${sentence}`}`,
    );

    return groups.map((alike) => {
      const first = alike[0]!;
      const isFirst = effects.find(({ kind }) => kind === first.kind) === first;
      const isInTitle = first.kind === 'edited' && EDITING_VERBS.includes(verb);
      const usual = EFFECT_PRIORITIES[first.kind];
      const isKnown = usual === 'detail' || isInTitle || this.isShownWithDaemon(first);
      const priority = isKnown ? 'detail' : isFirst ? usual : 'low';
      const hosts = alike.map(({ owner, host }) => owner?.host ?? host);
      const fact = eventFact(first, priority, hosts);

      if (alike.some((effect) => this.isNamedEdit(effect))) return namedInError(fact);
      if (!first.owner) return fact;

      const deletion = this.deletionBy(first);
      if (deletion && alike.length === 1)
        return eventFact(this.take([deletion])[0] ?? deletion, 'high');

      return {
        ...fact,
        text: msg`[report-session-expired] ${roleOn(first.owner.role, hosts)}: its ZooKeeper session expires`,
      };
    });
  }

  /** Returns the last change to the checked znode, if that is its deletion by this session expiry. */
  private deletionBy({ owner, timeMs }: StepEffect): CauseLink | undefined {
    const change = this.failure.lastChange;
    const isOfOwner = change?.host === owner?.host && change?.process === owner?.role;
    const isExpiry = change?.messages?.sentence?.code === 'expiry-deleted';
    return isOfOwner && isExpiry && Math.abs(change.timeMs - timeMs) < MAX_COMMIT_MS
      ? change
      : undefined;
  }

  /** Whether the section `now` has this exit or this error. */
  private isShownWithDaemon(link: CauseLink): boolean {
    const daemon = this.failure.daemons?.broken.find(
      ({ host, role }) => host === link.host && role === link.process,
    );
    if (!daemon) return false;
    return eventOf(link)?.code === EVENT_KIND.exited || quotes(daemon.error ?? '', link.sentence);
  }

  /**
   * Whether this is a file edit that an error mentions, which is the only way for an edit to enter the chain. An edit
   * is recognized by having a host, but no process and no trace event.
   */
  private isNamedEdit(edit: CauseLink): boolean {
    const isEdit = edit.host !== '' && edit.process === '' && !eventOf(edit);
    return (
      isEdit && this.chain.some((link) => link.isInferred && eventKey(link) === eventKey(edit))
    );
  }

  private resultOf({ path, place, timeMs }: Step): StepResult | undefined {
    return this.results.findLast((result) =>
      path === undefined
        ? result.file === place?.file && result.line === place.line && result.startMs <= timeMs
        : result.path === path,
    );
  }

  /** Returns the links that are not listed yet, and marks them as listed. */
  private take(links: readonly CauseLink[]): CauseLink[] {
    const fresh = uniqueBy(links, eventKey).filter((link) => !this.listed.has(eventKey(link)));
    for (const link of fresh) this.listed.add(eventKey(link));
    return fresh;
  }
}

function namedInError(edit: ReportFact): ReportFact {
  return { ...edit, priority: 'high', note: msg`[report-named-in-error] (quoted by the error)` };
}

function periodNote({ firedMs, endMs, isInForce }: Step): Text | undefined {
  return joinNotes(
    firedMs !== undefined && msg`[report-fired] (fired at ${formatTimestamp(firedMs)} s)`,
    endMs !== undefined && msg`[report-until] (until ${formatTimestamp(endMs)} s)`,
    isInForce && msg`[report-in-force] (in force)`,
  );
}
