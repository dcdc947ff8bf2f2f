/** Logins between servers are not simulated, except that FIPS mode prevents those with a password. */

import type { System } from '../../simulator/host/system.ts';
import { refusesDigest } from '../fips-mode.ts';
import type { QuorumConfig } from '../zoo-cfg/quorum-config.ts';
import { JaasError } from './jaas.ts';
import { DIGEST_MODULE, JAAS_KEY, readJaas } from './login.ts';

/** The name of the JAAS section for one side of a login between servers. */
export function quorumSection(
  properties: ReadonlyMap<string, string>,
  side: 'Server' | 'Learner',
): string {
  return (
    properties.get(`zookeeper.quorum.auth.${side.toLowerCase()}.saslLoginContext`) ??
    `Quorum${side}`
  );
}

export function isLearnerLoginRefused(
  sys: System,
  { learnerRequiresSasl, jvmProperties }: QuorumConfig,
): boolean {
  const path = jvmProperties.get(JAAS_KEY);
  if (!learnerRequiresSasl || path === undefined) return false;
  if (!refusesDigest(sys, jvmProperties, 'client')) return false;

  try {
    const section = readJaas(sys, path, jvmProperties).get(quorumSection(jvmProperties, 'Learner'));
    return section?.className === DIGEST_MODULE;
  } catch (error) {
    // The start-up checks report an unusable file.
    if (error instanceof JaasError) return false;
    throw error;
  }
}
