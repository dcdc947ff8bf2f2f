/** Options and routes of MapReduce 3.3.6 that are refused as not modelled. docs/evidence/fidelity/yarn.md lists them. */

import type { UnmodelledOptions } from '../../core/plugin/internal.ts';
import { type AbsentRoutes, COMMON_ABSENT_ROUTES } from '../hadoop-common/api.ts';

export const ABSENT_OPTIONS: readonly UnmodelledOptions[] = [
  {
    program: 'JobClient',
    tool: 'mapred job',
    options: `-config, -events, -fail-task, -format, -kill-task, -list-blacklisted-trackers, -logs
      -outfile, -set-priority, -submit`,
  },
];

export const ABSENT_ROUTES = {
  JobHistoryServer: {
    root: '/ws/v1/history',
    refused: `${COMMON_ABSENT_ROUTES}, GET /stacks, GET aggregatedlogs, GET containers/*/logs
      GET containerlogs/*/*, GET mapreduce/jobs/*/conf, GET mapreduce/jobs/*/jobattempts
      GET mapreduce/jobs/*/tasks/*/**`,
    ignored: {
      'mapreduce/jobs': `finishedTimeBegin, finishedTimeEnd, limit, queue, startedTimeBegin
        startedTimeEnd, state, user`,
      'mapreduce/jobs/*/tasks': 'type',
    },
  },
} as const satisfies Record<string, AbsentRoutes>;
