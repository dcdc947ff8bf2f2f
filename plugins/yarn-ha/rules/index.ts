/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { jobFailed } from './job-failed.ts';

export const YARN_HA_RULES = [
  jobFailed,
];
