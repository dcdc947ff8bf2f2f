/** Decides how a round or a chain ends: whether the service is checked before healing, and how long it runs afterwards. */

import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { unusedName } from '../../trials/handles.ts';
import { CHECK_NAMES } from '../../trials/identifiers.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import { obeysRules } from './budget.ts';
import { hitsLeader } from './fault-generator.ts';
import { drawFailovers, untilFailover } from './pace.ts';
import { formatStormDuration, type Storm, type StormAction } from './storm.ts';
import { mayHit } from './storm-random.ts';

/** So many rounds and deep chains in a hundred lose a daemon for good after healing. */
const LASTING_PERCENT = 10;
/** Lost data shows only when it is read, so even slow clients get the time for so many answers after healing. */
const MIN_ANSWERS = 3;

export function withEnding(
  storm: Storm,
  subject: ScenarioUnderTest,
  survivable: readonly StormAction[],
  random: RandomStream,
): Storm {
  const { own, isWhole } = subject;
  if (!own) return { ...storm, paced: {} };
  const { pace, roles } = own;
  const losses = survivable.filter(({ victims }) => roles.some((one) => mayHit(victims![0]!, one)));
  const loss = onlyLoss(storm.actions, losses);
  const actions = [...storm.actions];
  if (loss && (isWhole || pace.answerMs !== undefined)) {
    // A pause keeps its length, so that what the daemon knows can go stale.
    const { step } = loss.kind === 'pause' ? actions.at(-1)! : untilFailover(pace);
    const since = unusedName(`wait-${actions.length}`, subject.takenNames);
    const check = { step: { name: CHECK_NAMES['during-fault'], since }, loss };
    actions.splice(-1, 1, { step: { ...step, as: since } }, { ...check, phase: 'during-fault' });
  }
  // Only clients show that the service has really returned, so without them the usual waits apply.
  if (pace.answerMs === undefined) return { ...storm, actions, paced: {} };
  const leastMs = Math.ceil((MIN_ANSWERS * pace.answerMs) / 100) * 100;
  const time = (min: number, max: number) =>
    formatStormDuration(Math.max(leastMs, drawFailovers(pace, min, max, random)));
  if (storm.combination) return { ...storm, actions, paced: { repair: time(0.3, 0.3) } };
  if (!loss && losses.length > 0 && random.int(1, 100) <= LASTING_PERCENT) {
    const longer = { ...storm, lasting: random.pick(losses), paced: { fault: time(1.3, 1.8) } };
    if (obeysRules(longer, subject)) return longer;
  }
  return { ...storm, actions, paced: { repair: time(0.3, 1) } };
}

/** Returns the survivable fault during which the storm last checks the service. */
export function checkedLoss({ lasting, actions }: Storm): StormAction | undefined {
  return lasting ?? actions.at(-1)?.loss;
}

/** Returns the entry of `losses` that matches a chain's only fault, if that still lasts. One command may precede it. */
export function onlyLoss(actions: readonly StormAction[], losses: readonly StormAction[]) {
  const recent = actions.slice(actions.findLastIndex(({ phase }) => phase === 'after-healing') + 1);
  const [fault, command, ...earlier] = recent.filter(({ kind }) => kind).reverse();
  if (!fault?.isUntimed || earlier.length > 0 || command?.step.fault || command?.stops) return;
  const isLasting = !fault.step.for && !recent.some(({ step }) => step.heal);
  // A chain's partition leaves the daemon with its clients, which need not turn to another.
  if (!isLasting || fault.kind === 'partition' || typeof recent.at(-1)!.step.wait !== 'string')
    return;
  const { hosts = [], role } = fault.victims?.[0] ?? {};
  if (hosts.length !== 1 || String(fault.step.process).startsWith('each ')) return;
  return losses.find((loss) => {
    const victim = loss.victims![0]!;
    const isSame = loss.kind === fault.kind && victim.role === role;
    // A command that must be undone, such as a decommission, may have removed the spare worker.
    return isSame && victim.hosts.includes(hosts[0]!) && (!command?.undo || hitsLeader(loss));
  });
}
