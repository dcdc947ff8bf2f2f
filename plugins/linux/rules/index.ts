/** Generated from the rules in this directory by `npm run generate`; do not edit. */

import { differsOnDebian } from './differs-on-debian.ts';
import { jobNotScheduled } from './job-not-scheduled.ts';
import { overwrittenVariable } from './overwritten-variable.ts';

export const LINUX_RULES = [
  differsOnDebian,
  jobNotScheduled,
  overwrittenVariable,
];
