/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { unsupportedDiskCall } from './unsupported-disk-call.ts';

export const MACHINE_RULES = [
  unsupportedDiskCall,
];
