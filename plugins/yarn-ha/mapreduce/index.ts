/** What the other parts of the plugin use of MapReduce. */

export { MAPREDUCE_JARS } from './client/jars.ts';
export { JobClient } from './client/job-client.ts';
export { submitJob } from './client/job-submitter.ts';
export { jobStateOf, RemoteJob } from './client/remote-job.ts';
export { hadoopStreaming, runJar } from './client/run-jar.ts';
export { countersText, groupsOf } from './counters.ts';
export {
  createFolder,
  dateFolder,
  doneFolder,
  intermediateFolder,
  PERMISSION,
} from './history/folders.ts';
export { type JobIndex, type JobRecord, parseFileName } from './history/job-record.ts';
export { applicationIdOf, jobIdOf, parseJobId } from './ids.ts';
export { pathOf } from './io/split.ts';
export { wordCount } from './jobs/word-count.ts';
export { mrAppMaster } from './master/mr-app-master.ts';
export {
  HS_CLIENT_PROTOCOL,
  type HSClientProtocol,
  type JobReport,
  type TaskReport,
} from './protocols/mr-client-protocol.ts';
export { yarnChild } from './task/yarn-child.ts';
