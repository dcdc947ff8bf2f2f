/** `fail`: a job whose maps or reduce tasks always fail. */

import { GENERIC_USAGE, JavaException } from '../../hadoop-common/api.ts';
import { writeFile } from '../io/files.ts';
import { LONG, NULL } from '../io/writable.ts';
import type { JobType } from './job-type.ts';

const FAIL_JOB = 'org.apache.hadoop.mapreduce.FailJob';
const KEYS = {
  map: 'mapreduce.failjob.map.fail',
  reduce: 'mapreduce.failjob.reduce.fail',
} as const;

export const fail: JobType<number, number, null> = {
  mapClass: `${FAIL_JOB}$FailMapper`,
  program: 'fail',
  output: { key: LONG, value: NULL },

  async run(tool, args) {
    const { sys, conf } = tool;
    if (args.length === 0) {
      return sys.fail(2, `FailJob  (-failMappers|-failReducers)\n${GENERIC_USAGE.trimEnd()}\n`);
    }

    const failMaps = args.includes('-failMappers');
    if (failMaps === args.includes('-failReducers')) {
      return sys.fail(3, 'Exactly one of -failMappers or -failReducers must be specified.');
    }

    const { fs } = tool;
    conf.set(KEYS.map, String(failMaps));
    conf.set(KEYS.reduce, String(!failMaps));

    const input = `${fs.workingDirectory}/FailJob_in`;
    for (let map = 0; map < Number(conf.get('mapreduce.job.maps') ?? 2); map++) {
      await writeFile(fs, `${input}/${map}`, `${map}\n`);
    }
    return (await tool.runJob(fail, { name: 'Fail job', input: [input] })).isSuccessful ? 0 : 1;
  },

  /** Each file has one line, whose key is its offset. */
  read: async (_context, file) => ({ records: [0], bytes: file?.length ?? 0 }),
  map({ conf }, offset, emit) {
    if (conf.get(KEYS.map) === 'true') throw intentional('map');
    emit(offset, null);
  },
  reducer: ({ conf }) => ({
    reduce() {
      if (conf.get(KEYS.reduce) === 'true') throw intentional('reduce');
      return undefined;
    },
  }),
};

function intentional(task: 'map' | 'reduce'): JavaException {
  return new JavaException('java.lang.RuntimeException', `Intentional ${task} failure`);
}
