/** Web pages of the JobHistoryServer: `/ws/v1/history`, on port 19888. */

import {
  addMonitoringPages,
  type Bean,
  CHECKSUM,
  COMPILED_AT,
  COMPILED_BY,
  checkWebKeytabIfFiltered,
  type HadoopProcess,
  type HttpRequest,
  HttpServer,
  JavaException,
  REVISION,
  refusalPage,
  TLS_SETTINGS,
  VERSION,
} from '../../hadoop-common/api.ts';
import {
  FRAME_OPTIONS_HEADER,
  notFound,
  restResponse,
  tablesPage,
  toStartPage,
} from '../../yarn-ha/api.ts';
import { ABSENT_ROUTES } from '../absent.ts';
import { groupCounters } from '../counters.ts';
import type { JobIndex, JobRecord } from '../history/job-record.ts';
import { parseJobId } from '../ids.ts';
import type { HistoryFileManager } from './history-file-manager.ts';

const ROOT = '/ws/v1/history';
const JOBS = `${ROOT}/mapreduce/jobs`;
/** The link that the ResourceManager shows for a finished job. */
const LINKS = '/jobhistory/job/';

const JOB = ['id', 'name', 'user', 'queue', 'state', 'mapsTotal', 'reducesTotal'];

/** Pages of one job, by the last part of their path. */
const PAGES: Readonly<Record<string, (record: JobRecord) => object>> = {
  '': (record) => ({ job: detailsOf(record) }),
  counters: countersPage,
  tasks: tasksPage,
};

export function startHistoryWeb(
  { conf, log, sys }: HadoopProcess,
  files: HistoryFileManager,
  address: { readonly host: string; readonly port: number },
  beans: () => readonly Bean[],
): void {
  const keytab = checkWebKeytabIfFiltered({ conf, log, sys });
  const server = new HttpServer(sys, {
    port: address.port,
    bind: address.host,
    keytab,
    daemon: 'JobHistoryServer',
    absent: ABSENT_ROUTES.JobHistoryServer,
    policy: {
      ...TLS_SETTINGS.JobHistoryServer,
      policyKey: 'mapreduce.jobhistory.http.policy',
      conf,
    },
  });

  const startedOn = sys.clock.wall();
  const info = (request: HttpRequest) =>
    restResponse(sys, request, { historyInfo: { startedOn, ...build() } });
  server.handle(ROOT, info);
  server.handle(`${ROOT}/info`, info);
  server.handle(JOBS, async (request) => {
    const jobs = await files.all();
    return restResponse(sys, request, { jobs: { job: jobs.map(summaryOf) } });
  });

  addMonitoringPages(server, sys, { conf, beans, headers: FRAME_OPTIONS_HEADER });
  server.handle('/', (request) => toStartPage(sys, request, '/jobhistory'));
  server.handle('/jobhistory', async () => {
    const records = (await files.all()).map(summaryOf);
    const jobs = { title: 'Retired Jobs', records, fields: JOB, link: '/jobhistory/job' };
    return tablesPage(sys, 'JobHistory', [jobs]);
  });

  server.handleOthers(async (request) => {
    const { path } = request;
    const root = [`${JOBS}/`, LINKS].find((prefix) => path.startsWith(prefix));
    const [id = '', name = ''] = root === undefined ? [] : path.slice(root.length).split('/');
    const page = Object.hasOwn(PAGES, name) ? PAGES[name] : undefined;
    if (root === undefined || !page) {
      return refusalPage(sys, 'JobHistoryServer', path, `see ${JOBS}`);
    }

    try {
      const job = await files.find(parseJobId(id));
      if (!job) throw notFound(`job, ${id}, is not found`);
      return restResponse(sys, request, page(await files.read(job)));
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return restResponse(sys, request, error);
    }
  });
  server.start();
}

const build = () => ({
  hadoopVersion: VERSION,
  hadoopBuildVersion: `${VERSION} from ${REVISION} by ${COMPILED_BY} source checksum ${CHECKSUM}`,
  hadoopVersionBuiltOn: COMPILED_AT,
});

const summaryOf = (job: JobIndex) => ({
  submitTime: job.submittedAt,
  startTime: job.startedAt,
  finishTime: job.finishedAt,
  id: job.jobId,
  name: job.name,
  queue: job.queue,
  user: job.user,
  state: job.state,
  mapsTotal: job.maps,
  mapsCompleted: job.maps,
  reducesTotal: job.reduces,
  reducesCompleted: job.reduces,
});

function detailsOf(record: JobRecord): object {
  const attempts = record.tasks.flatMap((task) => task.attempts);
  const count = (type: string, state: string) =>
    attempts.filter((each) => each.attemptId.includes(`_${type}_`) && each.state === state).length;

  return {
    ...summaryOf(record),
    uberized: false,
    diagnostics: record.diagnostics,
    failedReduceAttempts: count('r', 'FAILED'),
    killedReduceAttempts: count('r', 'KILLED'),
    successfulReduceAttempts: count('r', 'SUCCEEDED'),
    failedMapAttempts: count('m', 'FAILED'),
    killedMapAttempts: count('m', 'KILLED'),
    successfulMapAttempts: count('m', 'SUCCEEDED'),
  };
}

function countersPage({ jobId, counters }: JobRecord): object {
  const groups = groupCounters(counters?.total ?? {}).map((group) => ({
    counterGroupName: group.name,
    counter: group.counters.map(({ name, title, value }) => ({
      name,
      totalCounterValue: value,
      mapCounterValue: counters?.map[title] ?? 0,
      reduceCounterValue: counters?.reduce[title] ?? 0,
    })),
  }));
  return { jobCounters: { id: jobId, counterGroup: groups } };
}

function tasksPage({ tasks }: JobRecord): object {
  const task = tasks.map(({ taskId, state, startedAt, endedAt, attempts }) => ({
    startTime: startedAt,
    finishTime: endedAt,
    elapsedTime: endedAt - startedAt,
    progress: 100,
    id: taskId,
    state,
    type: taskId.includes('_m_') ? 'MAP' : 'REDUCE',
    successfulAttempt: attempts.find((attempt) => attempt.state === 'SUCCEEDED')?.attemptId ?? '',
  }));
  return { tasks: { task } };
}
