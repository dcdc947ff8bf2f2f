/** The scheduler's settings in `yarn-site.xml` and `capacity-scheduler.xml`, read again at each refresh. */

import type { System } from '../../../../core/plugin/index.ts';
import { msg, type Text } from '../../../../core/plugin/internal.ts';
import { Configuration, JAVA, JavaException, loadClass } from '../../../hadoop-common/api.ts';
import { capacityKeys } from '../../keys/capacity-scheduler.ts';
import { CAPACITY_SCHEDULER, RESOURCEMANAGER_FILES, yarnKeys } from '../../keys/index.ts';
import { yarnRuntimeException } from '../../protocols/exceptions.ts';
import type { Queue } from './queues.ts';
import { readQueues } from './queues.ts';
import type { SchedulerLimits } from './scheduler.ts';

type Unenforced = readonly [
  keys: RegExp,
  matters: (value: string, conf: Configuration) => boolean,
  what: Text,
];

/** Keys that are not enforced here, although they could make the real scheduler reject, delay or kill a job. */
const UNENFORCED: readonly Unenforced[] = [
  [
    /\.queue-mappings$/,
    () => true,
    msg`[each-job-goes] each job goes to the queue that it names, and the mappings are not checked`,
  ],
  [
    /\.(maximum-applications|max-parallel-apps)$/,
    (value) => Number(value) >= 0 && Number(value) < 100,
    msg`[queue-takes-any] a queue accepts any number of jobs`,
  ],
  [
    /-application-lifetime$/,
    (value) => Number(value) > 0,
    msg`[no-job-killed] no job is killed for its age`,
  ],
  [
    /\.root\..*(maximum-allocation(-mb|-vcores)?|maximum-am-resource-percent)$/,
    (value) => value !== '-1',
    msg`[only-limit-whole] only the limit for the whole cluster counts`,
  ],
  [
    /\.acl_submit_applications$/,
    (value, conf) => value !== '*' && conf.get('yarn.acl.enable')?.trim() === 'true',
    msg`[everybody-may-submit] any user may submit jobs`,
  ],
];

export interface SchedulerSettings {
  readonly queues: Queue;
  readonly limits: SchedulerLimits;
}

/** @param before the current settings. @throws JavaException for settings that a real ResourceManager rejects */
export function readSchedulerSettings(sys: System, before?: SchedulerSettings): SchedulerSettings {
  const conf = Configuration.load(sys, ...RESOURCEMANAGER_FILES, CAPACITY_SCHEDULER);
  if (!before) loadClass(conf, capacityKeys['yarn.scheduler.capacity.resource-calculator']);

  const memory = rangeOf(conf, 'memory');
  const cores = rangeOf(conf, 'vcores');
  const limits = {
    // Keeps the minimum container size on a refresh, because changing it requires a restart.
    minimum: before?.limits.minimum ?? { memoryMb: memory.min, vcores: cores.min },
    maximum: { memoryMb: memory.max, vcores: cores.max },
    nodesReturnMs: conf.read(
      yarnKeys['yarn.resourcemanager.work-preserving-recovery.scheduling-wait-ms'],
    ),
    masters: conf.read(capacityKeys['yarn.scheduler.capacity.maximum-am-resource-percent']),
    countsCores: conf
      .read(capacityKeys['yarn.scheduler.capacity.resource-calculator'])
      .endsWith('DominantResourceCalculator'),
    localityDelay: conf.read(capacityKeys['yarn.scheduler.capacity.node-locality-delay']),
    failsFast: conf.read(capacityKeys['yarn.scheduler.capacity.application.fail-fast']),
  };
  noteUnenforced(sys, conf);

  try {
    return { limits, queues: readQueues(conf, before?.queues) };
  } catch (error) {
    if (!before || !(error instanceof JavaException)) throw error;
    throw new JavaException(JAVA.io, `Failed to re-init queues : ${error.message}`);
  }
}

function noteUnenforced(sys: System, conf: Configuration): void {
  for (const [name] of conf.written()) {
    if (!name.startsWith('yarn.scheduler.capacity.')) continue;
    const value = conf.get(name)?.trim() ?? '';
    if (value === '') continue;
    const what = UNENFORCED.find(([keys, matters]) => keys.test(name) && matters(value, conf))?.[2];
    if (what !== undefined) sys.caveat({ notModelled: name, what, isProperty: true });
  }
}

const RANGE_KEYS = {
  memory: ['yarn.scheduler.minimum-allocation-mb', 'yarn.scheduler.maximum-allocation-mb'],
  vcores: ['yarn.scheduler.minimum-allocation-vcores', 'yarn.scheduler.maximum-allocation-vcores'],
} as const;

function rangeOf(conf: Configuration, what: keyof typeof RANGE_KEYS): { min: number; max: number } {
  const [low, high] = RANGE_KEYS[what];
  const [min, max] = [conf.read(yarnKeys[low]), conf.read(yarnKeys[high])];
  if (min > 0 && min <= max) return { min, max };
  throw yarnRuntimeException(
    `Invalid resource scheduler ${what} allocation configuration, ${low}=${min}, ${high}=${max}, min and max should be greater than 0, max should be no smaller than min.`,
  );
}
