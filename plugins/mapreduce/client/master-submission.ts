/** `YARNRunner.createApplicationSubmissionContext`: how YARN starts the ApplicationMaster of a job. */

import type { Configuration, Token } from '../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import { type InternalApplication, type LocalResource, yarnKeys } from '../../yarn-ha/api.ts';
import type { JobTool } from '../jobs/job-type.ts';
import { mapredKeys } from '../keys.ts';
import { parsePriority } from './job-priority.ts';

export const MR_APP_MASTER = 'org.apache.hadoop.mapreduce.v2.app.MRAppMaster';

/** The staged files that the ApplicationMaster gets, by their paths in its container. */
const RESOURCES = [
  'jobSubmitDir/job.splitmetainfo',
  'job.jar',
  'jobSubmitDir/job.split',
  'job.xml',
] as const;

export async function masterSubmission(
  { conf, fs }: JobTool,
  applicationId: string,
  folder: string,
  tokens: readonly Token[],
): Promise<InternalApplication> {
  const resources = RESOURCES.map((name) => localResource(fs, folder, name));
  const localResources = await Promise.all(resources);
  const javaOptions = conf.read(mapredKeys['yarn.app.mapreduce.am.command-opts']);

  return {
    applicationId,
    name: conf.get('mapreduce.job.name') ?? '',
    type: 'MAPREDUCE',
    tags: conf.read(mapredKeys['mapreduce.job.tags']),
    queue: conf.read(mapredKeys['mapreduce.job.queuename']),
    priority: parsePriority(conf.read(mapredKeys['mapreduce.job.priority'])),
    maxAttempts: conf.read(mapredKeys['mapreduce.am.max-attempts']),
    memoryMb: conf.read(mapredKeys['yarn.app.mapreduce.am.resource.mb']),
    vcores: conf.read(mapredKeys['yarn.app.mapreduce.am.resource.cpu-vcores']),
    command: javaCommand(javaOptions, MR_APP_MASTER),
    env: containerEnvironment(conf, conf.read(mapredKeys['yarn.app.mapreduce.am.env'])),
    localResources,
    tokens,
  };
}

/** Describes a file in the staging directory as a YARN local resource. */
export async function localResource(
  fs: DistributedFileSystem,
  folder: string,
  name: string,
): Promise<LocalResource> {
  const file = name.slice(name.lastIndexOf('/') + 1);
  const status = await fs.status(`${folder}/${file}`);
  const { length: size = 0, modificationTime: timestamp = 0 } = status ?? {};
  const resource = { name, url: fs.qualify(`${folder}/${file}`), size, timestamp };
  return file === 'job.jar' ? { ...resource, pattern: '(?:classes/|lib/).*' } : resource;
}

/** Builds a container's `java` command line, which logs to the file `syslog`. */
export function javaCommand(options: string, javaClass: string, ...args: string[]): string {
  const properties = [
    'java.io.tmpdir=$PWD/tmp',
    'log4j.configuration=container-log4j.properties',
    'yarn.app.container.log.dir=<LOG_DIR>',
    'yarn.app.container.log.filesize=0',
    'hadoop.root.logger=INFO,CLA',
    'hadoop.root.logfile=syslog',
  ];
  const defined = properties.map((property) => `-D${property}`);
  const words = ['$JAVA_HOME/bin/java', ...defined, '', options, javaClass, ...args];
  return `${words.join(' ')} 1><LOG_DIR>/stdout 2><LOG_DIR>/stderr `;
}

/** @param own extra environment variables for this container: `A=b,C=d` */
export function containerEnvironment(conf: Configuration, own: string): Record<string, string> {
  const classPath = [
    '$PWD',
    ...conf.read(yarnKeys['yarn.application.classpath']),
    ...conf.read(mapredKeys['mapreduce.application.classpath']),
    'job.jar/*',
    'job.jar/classes/',
    'job.jar/lib/*',
    '$PWD/*',
  ];
  const pairs = own.split(',').map((pair) => pair.trim().split(/=(.*)/s));

  return {
    SHELL: '/bin/bash',
    LD_LIBRARY_PATH: '$PWD:{{HADOOP_COMMON_HOME}}/lib/native',
    CLASSPATH: classPath.join(':'),
    ...Object.fromEntries(pairs.flatMap(([name, value = '']) => (name ? [[name, value]] : []))),
  };
}
