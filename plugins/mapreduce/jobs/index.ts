/** All modelled MapReduce programs. */

import { fail } from './fail.ts';
import { grep, grepSort } from './grep.ts';
import type { AnyJobType } from './job-type.ts';
import { pi } from './pi.ts';
import { sleep } from './sleep.ts';
import { streaming } from './streaming.ts';
import { wordCount } from './word-count.ts';

/** The programs that the driver of a jar can run. */
export const PROGRAMS: readonly AnyJobType[] = [fail, grep, pi, sleep, wordCount];

export const JOB_TYPES: readonly AnyJobType[] = [...PROGRAMS, grepSort, streaming];
