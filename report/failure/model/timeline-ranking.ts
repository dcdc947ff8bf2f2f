/** Ranks the steps and events of a failure's timeline, for a screen that has no room for all of them. */

import type { CauseLink, StepEffect } from '../../../core/result/failure-facts.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { brokenDaemons, endsAtCause, type FailureSections } from '../../diagnosis/sections.ts';
import type { Priority } from './fact.ts';
import {
  type EffectGroup,
  type EventEntry,
  isSameStep,
  isStep,
  type ListedStep,
  type StepEntry,
} from './timeline-layout.ts';
import { eventOf, longestTimeout, quotes } from './wording.ts';

/** Events that only change a state. The `now` section shows the resulting states. */
const STATE_EVENTS: readonly string[] = [
  EVENT_KIND.state,
  EVENT_KIND.started,
  EVENT_KIND.exited,
  EVENT_KIND.stopped,
  EVENT_KIND.continued,
  EVENT_KIND.poweredOff,
  EVENT_KIND.booted,
];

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

export class TimelineRanking {
  constructor(
    private readonly sections: FailureSections,
    private readonly results: readonly StepResult[],
  ) {}

  /** Ranks a step by how closely it is tied to the failure. */
  priorityOfStep({ step, result }: StepEntry): Priority {
    const { check, cause } = this.sections;
    // Both are redundant: the report begins with the failed step, and a fault's entry says when it was healed.
    if (result && (result.path === check.step || result.verb === 'heal')) return 'detail';

    const hasRecord = step.effects !== undefined;
    const isInChain = isAmong(step, cause.chain);
    const isTiedToCheck =
      (isInChain && hasRecord) || isAmong(step, check.evidence) || this.precedesOutage(step);
    const hasLostData = step.effects?.some(({ kind }) => kind === 'lost-data');

    if (isTiedToCheck || step.isInForce || hasLostData) return 'high';
    if (hasRecord || isAmong(step, cause.otherFaults)) return 'medium';
    return isInChain ? 'low' : 'detail';
  }

  priorityOfEffect(
    { effect, isQuotedEdit, znodeDeletion }: EffectGroup,
    { step, result }: StepEntry,
  ): Priority {
    if (isQuotedEdit || znodeDeletion) return 'high';

    const usualPriority = EFFECT_PRIORITIES[effect.kind];
    const isInTitle = effect.kind === 'edited' && EDITING_VERBS.includes(result?.verb ?? '');
    if (usualPriority === 'detail' || isInTitle || this.isShownWithDaemon(effect)) return 'detail';

    const isFirstOfKind = step.effects?.find(({ kind }) => kind === effect.kind) === effect;
    return isFirstOfKind ? usualPriority : 'low';
  }

  priorityOfEvent({ link, source, isQuotedEdit }: EventEntry): Priority {
    switch (source) {
      case 'chain':
        return isQuotedEdit ? 'high' : this.priorityInChain(link);
      case 'znode-change':
        return 'high';
      case 'ineffective-action':
        // Tolerated errors and unread edits may be harmless.
        return endsAtCause(this.sections.cause) ? 'detail' : 'high';
      case 'evidence':
        return this.sections.check.kind === 'invariant' ? 'medium' : 'detail';
      case 'latest-user-event':
        return 'medium';
      case 'user-event':
        return 'low';
      case 'recent-event':
        return 'detail';
    }
  }

  /** Favours the longest timeout, unless the section `waited` accounts for the time, and the nearest event. */
  private priorityInChain(link: CauseLink): Priority {
    const { cause, waited } = this.sections;
    if (link === longestTimeout(cause.chain)) {
      const accountedWaits = [...waited.commandWaits, ...(waited.outages[0]?.spent ?? [])];
      return accountedWaits.length > 0 ? 'detail' : 'high';
    }

    return link === this.nearestEvent() && !this.isShownWithDaemon(link) ? 'medium' : 'detail';
  }

  /**
   * Returns the event nearest to the failure that adds information. For a check, skips the chain's first event, which
   * the check already reports. For a command, returns that event if it is a state change, which the output lacks.
   */
  private nearestEvent(): CauseLink | undefined {
    const { cause, check } = this.sections;
    const [latest, ...earlier] = cause.chain;

    const isOfCommand = this.results.some(
      ({ path, commands }) => path === check.step && commands.length > 0,
    );
    if (isOfCommand)
      return latest && eventOf(latest)?.code === EVENT_KIND.state ? latest : undefined;

    // A chain that leads back to no step shows only normal operation before the failure.
    if (!cause.chain.some(isStep)) return undefined;
    return earlier.find(isImportantAction);
  }

  /** Whether it is the last step before the longest outage. The chain only explains how an outage ended. */
  private precedesOutage(step: ListedStep): boolean {
    const { timeline, waited } = this.sections;
    const [outage] = waited.outages;
    if (!outage) return false;

    return step === timeline.steps.findLast(({ timeMs }) => timeMs <= outage.fromMs);
  }

  /** Whether the section `now` has this exit or this error. */
  private isShownWithDaemon(link: CauseLink): boolean {
    const daemon = brokenDaemons(this.sections.now).find(
      ({ host, role }) => host === link.host && role === link.process,
    );
    if (!daemon) return false;

    return eventOf(link)?.code === EVENT_KIND.exited || quotes(daemon.error ?? '', link.sentence);
  }
}

function isAmong(step: ListedStep, links: readonly CauseLink[]): boolean {
  return links.some((link) => isSameStep(link, step));
}

function isImportantAction(link: CauseLink): boolean {
  const event = eventOf(link);
  return link.isImportant === true && event !== undefined && !STATE_EVENTS.includes(event.code);
}
