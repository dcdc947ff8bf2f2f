/** `mapred job -list` and `-list-active-trackers`, which ask the ResourceManager only. */

import {
  type ApplicationReport,
  addressOfRM,
  logResourceTypesLookup,
  printRow,
  resourceManagerIds,
  YarnClient,
} from '../../../yarn-ha/api.ts';
import type { JobClient } from '../../client/job-client.ts';
import { PRIORITIES } from '../../client/job-priority.ts';
import { jobStateOf } from '../../client/remote-job.ts';
import { jobIdOf } from '../../ids.ts';

/** The titles and widths of the columns. */
const COLUMNS: Readonly<Record<string, number>> = {
  JobId: 23,
  JobName: 20,
  State: 10,
  StartTime: 14,
  UserName: 12,
  Queue: 12,
  Priority: 10,
  UsedContainers: 15,
  RsvdContainers: 15,
  UsedMem: 8,
  RsvdMem: 8,
  NeededMem: 10,
  'AM info': 10,
};
const NAME_LENGTH = 20;
const UNAVAILABLE = 'N/A';

export async function listJobs(client: JobClient, [all]: readonly string[]): Promise<number> {
  const { sys } = client;
  client.requireYarn();
  const applications = await new YarnClient(client).list(['MAPREDUCE']);
  if (applications.length > 0) logResourceTypesLookup(client);
  const unfinished = applications.filter((one) => ['PREP', 'RUNNING'].includes(jobStateOf(one)));
  if (unfinished.length > 0) sys.reportTransient?.('job');

  const shown = all === undefined ? unfinished : applications;
  sys.print(`Total jobs:${shown.length}`);
  const widths = Object.values(COLUMNS);
  printRow(sys, widths, Object.keys(COLUMNS));
  for (const report of shown) printRow(sys, widths, [...rowOf(report), linkOf(client, report)]);
  return 0;
}

function rowOf(application: ApplicationReport): (string | number)[] {
  const { applicationId, name, startTime, finishTime, user, queue, priority, usage } = application;
  const isLive = finishTime === 0;
  const memory = isLive ? `${usage.used.memoryMb}M` : UNAVAILABLE;

  return [
    jobIdOf(applicationId),
    name.slice(0, NAME_LENGTH),
    jobStateOf(application),
    startTime,
    user,
    queue,
    PRIORITIES[priority] ?? 'UNDEFINED_PRIORITY',
    isLive ? usage.containers : UNAVAILABLE,
    isLive ? 0 : UNAVAILABLE,
    memory,
    isLive ? '0M' : UNAVAILABLE,
    memory,
  ];
}

/** The URL of the job at the ResourceManager's proxy. For a finished job, it redirects to the history. */
function linkOf({ conf }: JobClient, { applicationId, trackingUrl }: ApplicationReport): string {
  if (!trackingUrl.includes('/jobhistory/')) return trackingUrl;
  const [id] = resourceManagerIds(conf);
  const { host, port } = addressOfRM(conf, 'yarn.resourcemanager.webapp.address', id);
  return `http://${host}:${port}/proxy/${applicationId}/`;
}

export async function listTrackers(client: JobClient): Promise<number> {
  client.requireYarn();
  const nodes = await new YarnClient(client).runningNodes();
  for (const { nodeId } of nodes) client.sys.print(`tracker_${nodeId}`);
  return 0;
}
