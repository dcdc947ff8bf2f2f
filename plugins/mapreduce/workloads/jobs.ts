/**
 * `yarn-ha/jobs`: runs one job after another during faults. At the end, it checks with the
 * ResourceManager and the output files that each accepted job has ended exactly once.
 */

import {
  defineWorkload,
  type Operation,
  type Operations,
  type System,
  t,
} from '../../../core/plugin/index.ts';
import { HADOOP_HOME, JavaException } from '../../hadoop-common/api.ts';
import { logInWorkload, retryUntilSuccess } from '../../hdfs-ha/api.ts';
import { connectHdfs, type Hdfs } from '../../hdfs-ha/public/index.ts';
import { type ApplicationReport, hasEnded, YarnClient } from '../../yarn-ha/api.ts';
import { JobClient } from '../client/job-client.ts';
import { submitJob } from '../client/job-submitter.ts';
import { applicationIdOf } from '../ids.ts';
import { wordCount } from '../jobs/word-count.ts';
import { mapredKeys } from '../keys.ts';

const WORDS = 'each job ends once\n';
const RESULT = 'each\t1\njob\t1\nends\t1\nonce\t1\n';
const AGAIN_MS = 1_000;

export const jobs = defineWorkload({
  summary: 'A client runs MapReduce jobs; each accepted job must finish exactly once',
  options: {
    path: t.path({ about: 'the HDFS directory for input and output', default: '/jobs' }),
    every: t.duration({ about: 'average pause between jobs', positive: true, default: '1s' }),
  },
  example: { workload: 'yarn-ha/jobs', host: 'm3', path: '/jobs', every: '1s' },
  measures: {
    'ended-twice': {
      about: 'jobs that ran again after they had finished',
      unit: 'count',
      isHarm: true,
    },
    forgotten: {
      about: 'accepted jobs that no ResourceManager knows about',
      unit: 'count',
      isHarm: true,
    },
  },
  placeOfKeys: ({ path }) => path,
  isWrite: () => true,
  async main(sys, { path, every }, operations) {
    await logInWorkload(sys);
    const runner = new JobRunner(sys, path, operations.keySuffix);
    await runner.prepare();
    while (await operations.pause(every)) await runner.run(operations);
    await runner.verify(operations);
  },
});

/**
 * Creates a client whose jobs run on YARN and find the MapReduce classes, even if `mapred-site.xml`
 * is missing or names the archive of a distribution.
 */
function jobClient(sys: System): JobClient {
  const client = new JobClient(sys);
  const { conf } = client;
  const framework = mapredKeys['mapreduce.framework.name'];
  const classPath = mapredKeys['mapreduce.application.classpath'];
  const hasArchive = conf.get('mapreduce.application.framework.path') !== undefined;
  if (conf.read(framework) === 'yarn' && !hasArchive) return client;
  conf.set(framework.name, 'yarn');
  conf.set(classPath.name, classPath.default ?? '');
  for (const name of ['yarn.app.mapreduce.am.env', 'mapreduce.map.env', 'mapreduce.reduce.env']) {
    conf.set(name, `HADOOP_MAPRED_HOME=${HADOOP_HOME}`);
  }
  return client;
}

interface AcceptedJob {
  readonly applicationId: string;
  readonly output: string;
  readonly isSuccessful: boolean;
  readonly operation: Operation;
}

class JobRunner {
  private readonly input: string;
  private readonly client: YarnClient;
  private readonly accepted: AcceptedJob[] = [];
  private number = 0;

  constructor(
    private readonly sys: System,
    private readonly folder: string,
    private readonly keySuffix: string,
  ) {
    this.input = `${folder}/words${keySuffix}.txt`;
    this.client = new YarnClient(jobClient(sys));
  }

  async prepare(): Promise<void> {
    await retryUntilSuccess(this.sys, async () => {
      const fs = connectHdfs(this.sys);
      // Find the active NameNode first. Otherwise a hedging client retries a refused write for minutes.
      await fs.status(this.folder);
      await fs.write(this.input, WORDS, { overwrite: true });
    });
  }

  async run(operations: Operations): Promise<void> {
    const tool = jobClient(this.sys);
    const name = `job ${++this.number}`;
    const output = `${this.folder}/${this.sys.host.name}${this.keySuffix}-${this.number}`;
    const operation = operations.begin(name, 'a job');
    try {
      tool.conf.set('mapreduce.job.reduces', '0');
      const { jobId } = await submitJob(tool, wordCount, { name, input: [this.input], output });
      const applicationId = applicationIdOf(jobId);
      const end = await this.endOf(applicationId);
      const isSuccessful = end?.finalStatus === 'SUCCEEDED';
      this.accepted.push({ applicationId, output, isSuccessful, operation });
      if (!end) operation.unknown('no ResourceManager knows the job');
      else if (isSuccessful) operation.acknowledged();
      else operation.failed(end.diagnostics);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      // Only the submission throws, and the client then gives the job up.
      operation.failed(error.message);
    }
  }

  async verify(operations: Operations): Promise<void> {
    const found = { lost: 0, forgotten: 0, 'ended-twice': 0 };
    // Shares one client for all results, since each new client may first time out on a dead NameNode.
    const fs = connectHdfs(this.sys);
    for (const job of this.accepted) {
      const { applicationId, operation } = job;

      const count = (measure: keyof typeof found) => {
        found[measure]++;
        operation.countsAs(measure);
      };

      if (!(await this.endOf(applicationId))) count('forgotten');
      else {
        const attempts = await retryUntilSuccess(this.sys, () =>
          this.client.attempts(applicationId),
        );
        if (attempts.slice(0, -1).some(({ state }) => state === 'FINISHED')) count('ended-twice');
      }
      if (job.isSuccessful && (await this.resultOf(job, fs)) !== RESULT) count('lost');
    }

    operations.measure('forgotten', found.forgotten);
    operations.measure('ended-twice', found['ended-twice']);
    operations.verified(found.lost);
  }

  /** Waits for an application to finish. Returns undefined if the ResourceManager does not know it. */
  private async endOf(applicationId: string): Promise<ApplicationReport | undefined> {
    for (;;) {
      const all = await retryUntilSuccess(this.sys, () => this.client.list());
      const report = all.find((each) => each.applicationId === applicationId);
      if (!report || hasEnded(report)) return report;
      await this.sys.sleep(AGAIN_MS);
    }
  }

  private resultOf({ output }: AcceptedJob, fs: Hdfs): Promise<string> {
    return retryUntilSuccess(this.sys, async () => {
      const path = `${output}/part-m-00000`;
      const isThere = (await fs.status(`${output}/_SUCCESS`)) && (await fs.status(path));
      return isThere ? fs.readText(path) : '';
    });
  }
}
