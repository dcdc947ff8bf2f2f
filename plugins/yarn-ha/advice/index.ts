/** Checks for common mistakes in the configuration of YARN. Clusters turn them off by these names. */

import { leftOut, queueCapacities } from './left-out.ts';
import { election, noManager, oneId, recoveryOff, sameAddress, unfencedStore } from './managers.ts';

export const advice = {
  'one-id': oneId,
  'same-address': sameAddress,
  election,
  'no-manager': noManager,
  'recovery-off': recoveryOff,
  'unfenced-store': unfencedStore,
  'left-out': leftOut,
  'queue-capacities': queueCapacities,
};
