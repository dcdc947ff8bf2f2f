/** `bin/mapred` and the table of its subcommands. */

import {
  COMMON_SUBCOMMANDS,
  deprecatedScript,
  hadoopScript,
  type Subcommands,
  subcommand,
} from '../../hadoop-common/api.ts';

const { admin, client, daemon } = subcommand;
const MAPRED = 'org.apache.hadoop.mapred';
const MAPREDUCE = 'org.apache.hadoop.mapreduce';

export const SUBCOMMANDS: Subcommands = {
  ...COMMON_SUBCOMMANDS,
  frameworkuploader: admin(`${MAPRED}.uploader.FrameworkUploader`),
  historyserver: daemon(`${MAPREDUCE}.v2.hs.JobHistoryServer`, 'keep the reports of finished jobs'),
  hsadmin: admin(`${MAPREDUCE}.v2.hs.client.HSAdmin`),
  job: client(`${MAPRED}.JobClient`, 'list, show or end jobs'),
  minicluster: client(`${MAPREDUCE}.MiniHadoopClusterManager`),
  pipes: client(`${MAPRED}.pipes.Submitter`),
  queue: client(`${MAPRED}.JobQueueClient`),
  sampler: client(`${MAPRED}.lib.InputSampler`),
  streaming: client(
    'org.apache.hadoop.streaming.HadoopStreaming',
    'run commands as map and reduce tasks',
  ),
};

export const mapred = hadoopScript({
  name: 'mapred',
  summary: 'Runs MapReduce tools',
  subcommands: SUBCOMMANDS,
  hasDaemons: true,
  takesClass: true,
  variables: ({ home }) => ({
    HADOOP_MAPRED_HOME: home,
    MAPRED_DIR: 'share/hadoop/mapreduce',
    MAPRED_LIB_JARS_DIR: 'share/hadoop/mapreduce/lib',
  }),
});

/** The script of Hadoop 2 for the JobHistoryServer. */
export const historyDaemon = deprecatedScript({
  name: 'mr-jobhistory-daemon.sh',
  now: 'mapred',
  daemons: 'the MR JobHistory daemon',
});
