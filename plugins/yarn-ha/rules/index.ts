/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { jobFailed } from './job-failed.ts';
import { noSpareForJobs } from './no-spare-for-jobs.ts';

export const YARN_HA_RULES = [
  jobFailed,
  noSpareForJobs,
];
