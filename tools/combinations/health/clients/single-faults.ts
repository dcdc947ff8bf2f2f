/** Lists each fault on each role of the shipped clusters. After the heal, the recommended health check must pass. */

import { tunedName } from '../../../../core/scenario/named-clusters.ts';
import { Dice } from '../../draw/dice.ts';
import type { Role, YamlMap } from '../../draw/model.ts';
import { type Play, writeInto } from '../../try-combination.ts';
import { GATE } from '../draw.ts';
import { SHIPPED, storeData, useCluster } from './shipped.ts';

/** The step that the cheat sheet recommends. */
const HEALTHY_AGAIN = { name: GATE, expect: { cluster: 'whole' }, within: '5m' };
const SESSION_HOLDERS: readonly Role[] = [
  'DFSZKFailoverController',
  'ResourceManager',
  'HMaster',
  'HRegionServer',
];
const LEADING_STATES: Partial<Record<Role, string>> = {
  QuorumPeerMain: 'leader',
  NameNode: 'active',
  DFSZKFailoverController: 'active',
  ResourceManager: 'active',
  HMaster: 'active',
};

export interface SingleFault {
  readonly name: string;
  readonly scenario: YamlMap;
  /** The same fault, followed by clients in place of the check. */
  readonly withClients: YamlMap;
}

export function singleFaults(seed: number): SingleFault[] {
  return SHIPPED.flatMap((shipped) =>
    (Object.keys(shipped.hostsByRole) as Role[]).flatMap((role) =>
      Object.entries(faultsOn(role)).map(([kind, fault]) => {
        const name = `${shipped.name}-${role}-${kind}-${seed}`;
        const dice = new Dice(seed, name);
        const state = dice.chance(70) && LEADING_STATES[role];
        const head = {
          name,
          seed,
          cluster: tunedName(`quorate/${shipped.name}`),
          uptime: `${dice.int(1, 60)}s`,
          let: { victim: `${state || 'any'} ${role}` },
        };
        const recovery =
          kind === 'restart'
            ? []
            : [{ wait: dice.pick(['1s', '8s', '40s', '2m']) }, { heal: 'everything' }];
        const healed = [...storeData(shipped), fault, ...recovery];
        return {
          name,
          scenario: { ...head, timeline: [...healed, HEALTHY_AGAIN] },
          withClients: { ...head, timeline: [...healed, ...useCluster(shipped)] },
        };
      }),
    ),
  );
}

function faultsOn(role: Role): Record<string, YamlMap> {
  const daemon = { process: role, host: 'victim' };
  const host = { host: 'victim' };
  const links = { between: ['victim', 'rest'] };
  return {
    kill: { fault: 'kill', ...daemon },
    stop: { fault: 'stop', ...daemon },
    restart: { fault: 'restart', ...daemon },
    pause: { fault: 'pause', ...daemon },
    'power-off': { fault: 'power-off', ...host },
    reboot: { fault: 'reboot', ...host },
    partition: { fault: 'partition', ...links },
    delay: { fault: 'delay', by: '2s', ...links },
    loss: { fault: 'loss', rate: '30%', ...links },
    'disk-full': { fault: 'disk', is: 'full', ...host },
    'disk-hung': { fault: 'disk', is: 'hung', ...host },
    'disk-failing': { fault: 'disk', is: 'failing', ...host },
    clock: { fault: 'clock', offset: '20s', ...host },
    unresolvable: { fault: 'unresolvable', ...host },
    ...(SESSION_HOLDERS.includes(role) && {
      'expire-session': { fault: 'expire-session', ...daemon },
    }),
  };
}

/** `unhealthy` means that the check has failed, and so have the clients. */
export type SingleFaultResult =
  { kind: 'passed' } | { kind: 'unhealthy' | 'rejected'; text: string };

export async function trySingleFault(
  { name, scenario, withClients }: SingleFault,
  folder: string,
  play: Play,
): Promise<SingleFaultResult> {
  const run = await play(writeInto(folder, `${name}.yaml`, scenario), {
    executor: 'inline',
  });
  if (!run.failure) return { kind: 'passed' };

  const text = `${run.failure.message} (${run.failure.actual ?? 'nothing seen'})`;
  const clients = await play(writeInto(folder, `${name}.clients.yaml`, withClients), {
    executor: 'inline',
  });
  return { kind: clients.failure ? 'unhealthy' : 'rejected', text };
}
