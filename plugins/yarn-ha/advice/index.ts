/** Checks for common mistakes in YARN's configuration. A cluster file can disable a check by its name here. */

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
