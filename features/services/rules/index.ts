/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { composeKey } from './compose-key.ts';
import { dataOutsideDisk } from './data-outside-disk.ts';
import { delayDroppedPackets } from './delay-dropped-packets.ts';
import { memberExited } from './member-exited.ts';
import { memberRestarted } from './member-restarted.ts';
import { recoveryUnproved } from './recovery-unproved.ts';

export const SERVICES_RULES = [
  composeKey,
  dataOutsideDisk,
  delayDroppedPackets,
  memberExited,
  memberRestarted,
  recoveryUnproved,
];
