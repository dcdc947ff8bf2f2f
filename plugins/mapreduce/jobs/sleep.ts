/** `sleep`: a job whose tasks only sleep, for as long as its options say. */

import { parseJavaInt, parseJavaLong } from '../../../core/stdlib/java/index.ts';
import { type Configuration, GENERIC_USAGE, JavaException } from '../../hadoop-common/api.ts';
import { INT, NULL } from '../io/writable.ts';
import type { JobType } from './job-type.ts';
import { checkJobLimit } from './limits.ts';

const USAGE =
  'SleepJob [-m numMapper] [-r numReducer] [-mt mapSleepTime (msec)] [-rt reduceSleepTime (msec)] [-recordt recordSleepTime (msec)] [-name]';
const SLEEP_JOB = 'org.apache.hadoop.mapreduce.SleepJob';

/** The keys for a task's total sleep time in ms, and for the number of records that it is spread over. */
const keysOf = (task: 'map' | 'reduce') => ({
  time: `mapreduce.sleepjob.${task}.sleep.time`,
  count: `mapreduce.sleepjob.${task}.sleep.count`,
});

/** An input record, for which the map emits `keys` consecutive keys. */
interface SleepRecord {
  readonly firstKey: number;
  readonly keys: number;
}

export const sleep: JobType<SleepRecord, number, null> = {
  mapClass: `${SLEEP_JOB}$SleepMapper`,
  program: 'sleep',
  output: { key: INT, value: NULL },

  async run(tool, args) {
    if (args.length === 0) {
      const why = 'ERROR: number of arguments must be > 0';
      return tool.sys.fail(2, `${why}\n${USAGE}\n${GENERIC_USAGE.trimEnd()}\n`);
    }

    const options = readOptions(args);
    const { sys, conf } = tool;
    checkJobLimit(sys, 'tasks', options.maps);
    checkJobLimit(
      sys,
      'records',
      Math.max(options.map, options.reduce * options.reduces) / options.record,
    );

    for (const task of ['map', 'reduce'] as const) {
      const { time, count } = keysOf(task);
      conf.set(time, String(options[task]));
      conf.set(count, String(Math.ceil(options[task] / options.record)));
    }
    conf.set('mapreduce.job.reduces', String(options.reduces));

    const empty = { className: `${SLEEP_JOB}$EmptySplit`, hosts: [] };
    const splits = Array.from({ length: Math.max(1, options.maps) }, () => empty);
    return (await tool.runJob(sleep, { name: options.name, splits })).isSuccessful ? 0 : 1;
  },

  async read({ conf }) {
    const count = readCount(conf, 'map');
    const keys = readCount(conf, 'reduce') * Number(conf.get('mapreduce.job.reduces') ?? 1);
    // Spreads the keys evenly over the records; the first records get one extra key each for the remainder.
    const keysBefore = (at: number) => at * Math.floor(keys / count) + Math.min(at, keys % count);
    const records = Array.from({ length: count }, (_, at) => ({
      firstKey: keysBefore(at),
      keys: keysBefore(at + 1) - keysBefore(at),
    }));
    return { records, bytes: 0 };
  },
  async map(context, { firstKey, keys }, emit) {
    await context.sleep(pause(context.conf, 'map'));
    for (let key = firstKey; key < firstKey + keys; key++) emit(key, null);
  },
  reducer: (context) => ({
    async reduce() {
      await context.sleep(pause(context.conf, 'reduce'));
      return undefined;
    },
  }),
};

function readCount(conf: Configuration, task: 'map' | 'reduce'): number {
  return Number(conf.get(keysOf(task).count) ?? 1);
}

function pause(conf: Configuration, task: 'map' | 'reduce'): number {
  return Math.floor(Number(conf.get(keysOf(task).time) ?? 100) / readCount(conf, task));
}

function readOptions(args: readonly string[]) {
  const options = { name: 'Sleep job', maps: 1, reduces: 1, map: 100, reduce: 100, record: 100 };
  const read: Readonly<Record<string, (value: string) => void>> = {
    '-m': (value) => (options.maps = parseJavaInt(value)),
    '-r': (value) => (options.reduces = parseJavaInt(value)),
    '-mt': (value) => (options.map = parseJavaLong(value)),
    '-rt': (value) => (options.reduce = parseJavaLong(value)),
    '-name': (value) => (options.name = value),
    '-recordt': (value) => (options.record = parseJavaLong(value)),
  };

  for (let at = 0; at < args.length; at++) {
    const option = read[args[at] as string];
    if (!option) continue;
    const value = args[++at];
    if (value === undefined) {
      throw new JavaException('java.lang.ArrayIndexOutOfBoundsException', String(at));
    }
    option(value);
  }

  return options;
}
