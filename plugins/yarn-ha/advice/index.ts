/** Checks for common mistakes in the configuration of YARN. Clusters turn them off by these names. */

import { queueCapacities, unmodelledSettings } from './left-out.ts';
import {
  election,
  noManager,
  recoveryOff,
  sameAddress,
  tooFewManagerIds,
  unfencedStore,
} from './managers.ts';

export const advice = {
  'one-id': tooFewManagerIds,
  'same-address': sameAddress,
  election,
  'no-manager': noManager,
  'recovery-off': recoveryOff,
  'unfenced-store': unfencedStore,
  'left-out': unmodelledSettings,
  'queue-capacities': queueCapacities,
};
