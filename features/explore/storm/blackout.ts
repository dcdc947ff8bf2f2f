/** Draws the storms in which a majority or all of the hosts lose power at once. Only synced data survives these. */

import type { RandomStream } from '../../../core/simulator/kernel/random.ts';
import { WORKLOAD_KIND } from '../../../core/timeline/workloads/operations.ts';
import { ODDS } from './odds.ts';
import { IF_POSSIBLE } from './step.ts';
import { createWaitAction, RESTART_DAEMONS_ACTION, type StormAction } from './storm.ts';
import type { FaultTargets } from './storm-random.ts';

export const BLACKOUT_FAULT = 'power-off';

const OFF_SECONDS = 2;
/** The time in which the daemons start again, and the clients read and write. */
const UP_SECONDS = [15, 30] as const;

const AFTER_ACKNOWLEDGEMENT: StormAction = {
  step: {
    wait: { event: WORKLOAD_KIND.ended, end: 'acknowledged' },
    within: '1m',
    [IF_POSSIBLE]: true,
  },
};

/** Draws one blackout, which begins when a client has just had an answer, and the restart after it. */
export function drawBlackout(
  { hosts, roles }: FaultTargets,
  hasClients: boolean,
  random: RandomStream,
): StormAction[] {
  const replicas = random.pick(roles).hosts.filter((host) => hosts.includes(host));
  const majority = random.shuffle(replicas).slice(0, Math.floor(replicas.length / 2) + 1);
  const isPartial = majority.length > 0 && ODDS.blackout.hitsOnlyMajority(random);
  const off = hosts.filter((host) => !isPartial || majority.includes(host));
  const fault: StormAction = {
    kind: BLACKOUT_FAULT,
    step: {
      fault: BLACKOUT_FAULT,
      host: off.length === 1 ? off[0] : off,
      for: `${OFF_SECONDS}s`,
      [IF_POSSIBLE]: true,
    },
    victims: [{ hosts: off, hitsOne: false }],
  };

  return [
    ...(hasClients ? [AFTER_ACKNOWLEDGEMENT] : []),
    fault,
    createWaitAction((OFF_SECONDS + 1) * 1_000),
    RESTART_DAEMONS_ACTION,
    createWaitAction(random.int(...UP_SECONDS) * 1_000),
  ];
}
