/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { unreportedProgram } from './unreported-program.ts';
import { unsupportedDiskCall } from './unsupported-disk-call.ts';

export const REAL_RULES = [
  unreportedProgram,
  unsupportedDiskCall,
];
