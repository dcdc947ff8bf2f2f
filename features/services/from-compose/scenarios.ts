/** The steps of a converted project's scenarios. Their comments are in templates/compose. */

import type { ConvertedProject } from './convert.ts';
import { hostNames } from './service.ts';
import { formatMillis, type Plain } from './settings.ts';
import { healthSteps } from './stages.ts';

const MEMBER = '${{ member }}';
const RECOVERY = { use: './healthy.yaml' };

/** Each member in turn is killed, cut off and powered off. No client writes, so the power cut claims nothing about data. */
export function faultSteps({ members }: ConvertedProject): Plain[] {
  return members.map(({ name, services }) => {
    const faults = [
      { fault: 'kill', process: name, host: MEMBER },
      { fault: 'partition', between: [MEMBER, 'rest'] },
      { fault: 'power-off', host: MEMBER, synced: true },
    ];
    const steps = faults.flatMap((fault) => [
      fault,
      { wait: '${{ params.outage }}' },
      { heal: 'everything' },
      RECOVERY,
    ]);
    return { each: { member: hostNames(services) }, steps };
  });
}

/** What "healthy again" means. It must last a moment, since a member may fail just after its start. */
export function recoverySteps({ members }: ConvertedProject): Plain[] {
  const leaderCounts = members.flatMap(({ name, known }) =>
    known?.leaderState ? { count: `${known.leaderState} ${name}`, is: 1 } : [],
  );
  const checks = [...leaderCounts, { cluster: 'whole' }];
  const expect = checks.length === 1 ? checks[0] : { all: checks };

  const withinMs = Math.max(...members.map(({ readyWithinMs }) => readyWithinMs));
  return [
    { expect, within: formatMillis(withinMs), for: '1s' },
    ...members.flatMap((group) => healthSteps(group, group.services)),
  ];
}
