/**
 * Decides how a round or a chain ends: whether the service is checked before healing, and how long it runs afterwards.
 *
 * A "loss" is a fault that the service should survive without healing: an entry of `ScenarioUnderTest.lasting`. The
 * service is checked before healing only if one loss is the only fault, since a correct service may stay down after
 * two.
 */

import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { unusedName } from '../../trials/handles.ts';
import { CHECK_NAMES } from '../../trials/identifiers.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { obeysRules } from './budget.ts';
import { ODDS } from './odds.ts';
import { drawFailovers, paceOf, untilFailover } from './pace.ts';
import { SHORT_LIMIT_MICROS } from './scenario.ts';
import {
  type ChainStorm,
  formatStormDuration,
  type OpeningStorm,
  type RoundStorm,
  type Storm,
  type StormAction,
  type SwarmStorm,
} from './storm.ts';
import { mayHit } from './storm-random.ts';

/**
 * Data loss shows only on a read, so the storm runs long enough after healing for clients to get this many responses.
 */
const MIN_ANSWERS = 3;

/**
 * Ends a round or a chain. For a user's own service with clients, the wait after healing is scaled to the failover
 * time: fixed and short for a chain of the sweep (`combination`), and random for other storms. Some of those others get
 * a final fault instead, if they have no check before healing.
 */
export function withEnding<S extends OpeningStorm | SwarmStorm | RoundStorm | ChainStorm>(
  storm: S,
  subject: ScenarioUnderTest,
  survivable: readonly StormAction[],
  random: RandomStream,
): S {
  const { own } = subject;
  if (!own) return { ...storm, paced: {} };

  const { pace, roles } = own;
  const losses = survivable.filter(({ victims }) =>
    roles.some((target) => mayHit(victims![0]!, target)),
  );
  const loss = onlyLoss(storm.actions, losses);
  // A pause keeps its length, so that what the daemon knows can go stale.
  const wait = loss?.kind === 'pause' ? storm.actions.at(-1)! : untilFailover(pace);
  const actions = withCheckDuring(loss, wait, storm, subject);
  // Only clients show that the service has really returned, so without them the usual waits apply.
  if (pace.answerMs === undefined) return { ...storm, actions, paced: {} };

  const leastMs = timeForAnswersMs(pace.answerMs);
  const drawDuration = (min: number, max: number) =>
    formatStormDuration(Math.max(leastMs, drawFailovers(pace, min, max, random)));
  if (storm.kind === 'chain' && storm.combination)
    return { ...storm, actions, paced: { repair: drawDuration(0.3, 0.3) } };

  if (!loss && losses.length > 0 && ODDS.common.endsWithFinalFault(random)) {
    const withFinalFault = {
      ...storm,
      lasting: random.pick(losses),
      paced: { fault: drawDuration(1.3, 1.8) },
    };
    if (obeysRules(withFinalFault, subject)) return withFinalFault;
  }
  return { ...storm, actions, paced: { repair: drawDuration(0.3, 1) } };
}

/** Ends a storm whose last steps are a single fault and its wait. `loss` is set if the service should survive that fault. */
export function withEndingAfter(
  loss: StormAction | undefined,
  storm: OpeningStorm,
  subject: ScenarioUnderTest,
): OpeningStorm {
  const [fault, wait] = storm.actions.slice(-2) as [StormAction, StormAction];
  const untilFault = { ...storm, actions: storm.actions.slice(0, -1) };
  const hasShortLimit = subject.nemesis.within < SHORT_LIMIT_MICROS;
  const beforeWait = withCheckDuring(hasShortLimit ? loss : undefined, fault, untilFault, subject);
  const actions = withCheckDuring(
    loss,
    wait,
    { ...storm, actions: [...beforeWait, wait] },
    subject,
  );
  return { ...storm, actions, paced: repairWaitOf(subject) };
}

/** The wait after healing a single fault: half a failover, rounded up to 100 ms, unless the clients need longer. */
export function repairWaitOf(subject: ScenarioUnderTest): { repair?: string } {
  const { answerMs, failoverMs } = paceOf(subject);
  if (answerMs === undefined) return {};

  const repairMs = Math.max(timeForAnswersMs(answerMs), Math.ceil(failoverMs / 200) * 100);
  return { repair: formatStormDuration(repairMs) };
}

/**
 * Replaces the storm's last step with `lastAction`, then checks that the service works while `loss` is still active.
 * Changes nothing without a survivable fault, or if neither clients nor cluster health can be checked.
 */
function withCheckDuring(
  loss: StormAction | undefined,
  lastAction: StormAction,
  { actions }: Storm,
  subject: ScenarioUnderTest,
): readonly StormAction[] {
  if (!loss || (!subject.isWhole && paceOf(subject).answerMs === undefined)) return actions;
  const since = unusedName(`${lastAction.kind ?? 'wait'}-${actions.length}`, subject.takenNames);
  return [
    ...actions.slice(0, -1),
    { ...lastAction, step: { ...lastAction.step, as: since } },
    { step: { name: CHECK_NAMES['during-fault'], since }, loss, phase: 'during-fault' },
  ];
}

function timeForAnswersMs(answerMs: number): number {
  return Math.ceil((MIN_ANSWERS * answerMs) / 100) * 100;
}

/**
 * Returns the survivable fault that is active during the storm's last check of the service: the final fault injected
 * after healing, or else the fault of a closing check before healing. Undefined if the storm has neither.
 */
export function checkedLoss({ lasting, actions }: Storm): StormAction | undefined {
  return lasting ?? actions.at(-1)?.loss;
}

/** Returns the entry of `losses` that matches a chain's only fault, if that still lasts. One command may precede it. */
export function onlyLoss(actions: readonly StormAction[], losses: readonly StormAction[]) {
  const recent = actions.slice(actions.findLastIndex(({ phase }) => phase === 'after-healing') + 1);
  // Read backwards: the last fault, and then what precedes it, which must be a command that leaves the service up.
  const [fault, command, ...earlier] = recent.filter(({ kind }) => kind).reverse();
  if (!fault?.isUntimed || earlier.length > 0 || command?.step.fault) return;
  // A command that must be undone, such as a decommission, may have removed the spare member.
  if (command?.stops || command?.undo) return;

  const isLasting = !fault.step.for && !recent.some(({ step }) => step.heal);
  // A chain's partition leaves the daemon reachable by its clients. They may never fail over, so recovery is not
  // required.
  if (!isLasting || fault.kind === 'partition' || typeof recent.at(-1)!.step.wait !== 'string')
    return;

  const { hosts = [], role } = fault.victims?.[0] ?? {};
  if (hosts.length !== 1 || String(fault.step.process).startsWith('each ')) return;

  return losses.find((loss) => {
    const victim = loss.victims![0]!;
    return loss.kind === fault.kind && victim.role === role && victim.hosts.includes(hosts[0]!);
  });
}
