/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { losslessPowerCut } from './lossless-power-cut.ts';
import { unreportedProgram } from './unreported-program.ts';

export const APACHE_RULES = [
  losslessPowerCut,
  unreportedProgram,
];
