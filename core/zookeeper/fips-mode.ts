/** FIPS mode, which is on by default since ZooKeeper 3.9. Each JVM has its own setting. */

import type { System } from '../simulator/host/system.ts';
import { BEHAVIOURS } from './version.ts';
import { isSwitchOn } from './zoo-cfg/switches.ts';

type Properties = ReadonlyMap<string, string>;

/** It is simulated in the releases that enable it by default. In older ones, a run only notes that it is set. */
export function simulatesFipsMode({ release }: System): boolean {
  return isSwitchOn('fips-mode', undefined, release);
}

export function isFipsMode(sys: System, properties: Properties): boolean {
  if (!simulatesFipsMode(sys)) return false;
  return isSwitchOn('fips-mode', properties.get('zookeeper.fips-mode')?.trim(), sys.release);
}

/** Whether this side of a SASL exchange refuses DIGEST-MD5, the mechanism of password logins. */
export function refusesDigest(
  sys: System,
  properties: Properties,
  side: 'client' | 'server',
): boolean {
  const behaviour =
    side === 'client' ? BEHAVIOURS.fipsClientRefusesDigest : BEHAVIOURS.fipsServerRefusesDigest;
  return sys.release.behaviours.includes(behaviour) && isFipsMode(sys, properties);
}

/** The warning that `SecurityUtils` logs. */
export function digestRefusal(entity: 'Client' | 'QuorumLearner' | 'SaslServer'): string {
  return `${entity} will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled.`;
}
