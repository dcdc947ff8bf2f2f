/** Counters of tasks and jobs, in the order and with the names of the job client. */

/** Values by the printed name of the counter, which is unique among all groups. */
export type Counters = Readonly<Record<string, number>>;

/** The counter groups by Java class. `counters` maps each constant of the class to its printed name. */
const GROUPS = {
  'org.apache.hadoop.mapreduce.FileSystemCounter': {
    title: 'File System Counters',
    counters: {
      HDFS_BYTES_READ: 'HDFS: Number of bytes read',
      HDFS_BYTES_WRITTEN: 'HDFS: Number of bytes written',
    },
  },
  'org.apache.hadoop.mapreduce.JobCounter': {
    title: 'Job Counters ',
    counters: {
      NUM_FAILED_MAPS: 'Failed map tasks',
      NUM_FAILED_REDUCES: 'Failed reduce tasks',
      NUM_KILLED_MAPS: 'Killed map tasks',
      NUM_KILLED_REDUCES: 'Killed reduce tasks',
      TOTAL_LAUNCHED_MAPS: 'Launched map tasks',
      TOTAL_LAUNCHED_REDUCES: 'Launched reduce tasks',
      OTHER_LOCAL_MAPS: 'Other local map tasks',
      DATA_LOCAL_MAPS: 'Data-local map tasks',
      RACK_LOCAL_MAPS: 'Rack-local map tasks',
      SLOTS_MILLIS_MAPS: 'Total time spent by all maps in occupied slots (ms)',
      SLOTS_MILLIS_REDUCES: 'Total time spent by all reduces in occupied slots (ms)',
      MILLIS_MAPS: 'Total time spent by all map tasks (ms)',
      MILLIS_REDUCES: 'Total time spent by all reduce tasks (ms)',
      VCORES_MILLIS_MAPS: 'Total vcore-milliseconds taken by all map tasks',
      VCORES_MILLIS_REDUCES: 'Total vcore-milliseconds taken by all reduce tasks',
      MB_MILLIS_MAPS: 'Total megabyte-milliseconds taken by all map tasks',
      MB_MILLIS_REDUCES: 'Total megabyte-milliseconds taken by all reduce tasks',
    },
  },
  'org.apache.hadoop.mapreduce.TaskCounter': {
    title: 'Map-Reduce Framework',
    counters: {
      MAP_INPUT_RECORDS: 'Map input records',
      MAP_OUTPUT_RECORDS: 'Map output records',
      MAP_OUTPUT_BYTES: 'Map output bytes',
      MAP_OUTPUT_MATERIALIZED_BYTES: 'Map output materialized bytes',
      SPLIT_RAW_BYTES: 'Input split bytes',
      COMBINE_INPUT_RECORDS: 'Combine input records',
      COMBINE_OUTPUT_RECORDS: 'Combine output records',
      REDUCE_INPUT_GROUPS: 'Reduce input groups',
      REDUCE_SHUFFLE_BYTES: 'Reduce shuffle bytes',
      REDUCE_INPUT_RECORDS: 'Reduce input records',
      REDUCE_OUTPUT_RECORDS: 'Reduce output records',
      SPILLED_RECORDS: 'Spilled Records',
      SHUFFLED_MAPS: 'Shuffled Maps ',
      FAILED_SHUFFLE: 'Failed Shuffles',
      MERGED_MAP_OUTPUTS: 'Merged Map outputs',
    },
  },
  'org.apache.hadoop.mapreduce.lib.input.FileInputFormatCounter': {
    title: 'File Input Format Counters ',
    counters: { BYTES_READ: 'Bytes Read' },
  },
  'org.apache.hadoop.mapreduce.lib.output.FileOutputFormatCounter': {
    title: 'File Output Format Counters ',
    counters: { BYTES_WRITTEN: 'Bytes Written' },
  },
} as const;

export function sumCounters(all: Iterable<Counters>): Counters {
  const sum: Record<string, number> = {};
  for (const counters of all) {
    for (const [name, value] of Object.entries(counters)) sum[name] = (sum[name] ?? 0) + value;
  }
  return sum;
}

/** Groups the counters that have a value. `name` is the Java name, and `title` the display name. */
export function groupCounters(values: Counters) {
  return Object.entries(GROUPS).flatMap(([javaClass, group]) => {
    const counters = Object.entries<string>(group.counters).flatMap(([name, title]) => {
      const value = values[title];
      return value === undefined ? [] : [{ name, title, value }];
    });
    return counters.length > 0 ? [{ name: javaClass, title: group.title, counters }] : [];
  });
}

/** The counters as the job client prints them. */
export function formatCounters(values: Counters): string {
  const groups = groupCounters(values);
  const count = groups.reduce((sum, { counters }) => sum + counters.length, 0);
  const texts = groups.map(({ title, counters }) => {
    const lines = counters.map((counter) => `\n\t\t${counter.title}=${counter.value}`);
    return `\n\t${title}${lines.join('')}`;
  });
  return `Counters: ${count}${texts.join('')}`;
}
