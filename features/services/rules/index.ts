/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { dataOutsideDisk } from './data-outside-disk.ts';
import { delayDroppedPackets } from './delay-dropped-packets.ts';
import { memberExited } from './member-exited.ts';

export const SERVICES_RULES = [
  dataOutsideDisk,
  delayDroppedPackets,
  memberExited,
];
