/** Says which events of a failure's timeline add a fact to its steps. Only the full report has the others. */

import { uniqueBy } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { CauseLink, StepEffect } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { brokenDaemons, endsAtCause } from '../../diagnosis/failure-queries.ts';
import { blocksDaemon } from './now.ts';
import {
  type EffectGroup,
  type EventEntry,
  isSameStep,
  isStep,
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

const MIN_RETRIES = 5;

const EDITING_VERBS = ['configure', 'write'];

/** A step that kills or deletes something says so itself. */
const OBVIOUS_EFFECTS: readonly StepEffect['kind'][] = ['killed', 'deleted'];

/** A step shows its first effect of each kind, unless its title or the section `now` says the same. */
export function isEffectShown(
  { effect, isQuotedEdit, znodeDeletion }: EffectGroup,
  entry: StepEntry,
  failure: Failure,
): boolean {
  if (isQuotedEdit || znodeDeletion) return true;
  if (OBVIOUS_EFFECTS.includes(effect.kind)) return false;
  // The exit of a daemon is part of a fault's story, which `now` does not tell.
  const isCause = endsAtCause(failure) && isSameStep(entry.step, failure.causes.at(-1)!);
  if (isShownWithDaemon(effect, failure) && !isCause) return false;
  if (effect.kind === 'edited' && isEditInStep(effect, entry)) return false;

  return entry.step.effects?.find(({ kind }) => kind === effect.kind) === effect;
}

/** Whether the step's own lines already name the property or the file. */
function isEditInStep({ messages }: StepEffect, { step, result }: StepEntry): boolean {
  if (step.settings || EDITING_VERBS.includes(result?.verb ?? '')) return true;

  const keyOrFile = String(messages?.sentence?.facts[1]).split('/').at(-1)!;
  return result?.commands.some(({ text }) => text.includes(keyOrFile)) ?? false;
}

export function isEventShown(
  { link, source, isQuotedEdit }: EventEntry,
  failure: Failure,
): boolean {
  switch (source) {
    case 'chain':
      return isQuotedEdit || summarizesChain(link, failure);
    case 'ineffective-action':
      return !endsAtCause(failure);
    case 'evidence':
      return failure.kind === 'invariant';
    case 'znode-change':
    case 'latest-user-event':
      return true;
    case 'user-event':
    case 'recent-event':
      return false;
  }
}

/**
 * A few events stand for a chain: its longest timeout, unless `waited` has the waits, the first important action of each
 * role after a fault, and the last such action. Retries are left out once the first attempt is shown.
 */
function summarizesChain(link: CauseLink, failure: Failure): boolean {
  const { causes, waits = [], outages = [] } = failure;
  // A chain that leads back to no step shows only normal operation. Its first event is what the check reports.
  const tellsStory = causes.some(isStep) && !explainsWorkingPeer(failure);
  const actions = tellsStory ? causes.slice(1).filter(isImportantAction) : [];
  const firstActions = endsAtCause(failure)
    ? uniqueBy(actions.toReversed(), ({ process }) => process)
    : [];

  const isRetry =
    (link.times ?? 1) >= MIN_RETRIES &&
    firstActions.some(({ process, timeMs }) => process === link.process && timeMs < link.timeMs);
  if (isRetry) return false;
  if (link === longestTimeout(causes)) return waits.length === 0 && !outages[0]?.spent.length;

  return [actions[0], ...firstActions].includes(link) && !isShownWithDaemon(link, failure);
}

/** Whether the chain explains the state of a daemon that works, while another of its role says why it does not. */
function explainsWorkingPeer(failure: Failure): boolean {
  const { kind, causes, conditions = [] } = failure;
  const [outcome] = causes;
  if (kind !== 'expectation' || !outcome || eventOf(outcome)?.code !== EVENT_KIND.state)
    return false;

  const blocked = conditions.filter(blocksDaemon).filter(({ role }) => role === outcome.process);
  const isBroken = [...blocked, ...brokenDaemons(failure)].some(
    ({ host, role }) => host === outcome.host && role === outcome.process,
  );
  return blocked.length > 0 && !isBroken;
}

function isImportantAction(link: CauseLink): boolean {
  const event = eventOf(link);
  return link.isImportant === true && event !== undefined && !STATE_EVENTS.includes(event.code);
}

/** Whether the section `now` has this exit or this error. */
function isShownWithDaemon(link: CauseLink, failure: Failure): boolean {
  const daemon = brokenDaemons(failure).find(
    ({ host, role }) => host === link.host && role === link.process,
  );
  if (!daemon) return false;

  return eventOf(link)?.code === EVENT_KIND.exited || quotes(daemon.error ?? '', link.sentence);
}
