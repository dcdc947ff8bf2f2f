/** `org.apache.hadoop.mapreduce.tools.CLI`: `mapred job`. */

import type { CommandDefinition, System } from '../../../../core/plugin/index.ts';
import { refuse } from '../../../../core/plugin/internal.ts';
import { COMMAND_STARTUP, FAILED, JavaException } from '../../../hadoop-common/api.ts';
import { JobClient } from '../../client/job-client.ts';
import { killJob, listAttempts, printCounter, showStatus, viewHistory } from './job-actions.ts';
import { listJobs, listTrackers } from './job-lists.ts';
import { printJobUsage, takesArgumentCount } from './usage.ts';

interface Action {
  /** The accepted numbers of arguments. */
  readonly takes: readonly number[];
  run(client: JobClient, args: readonly string[]): Promise<number>;
}

const ACTIONS: Readonly<Record<string, Action>> = {
  list: { takes: [0, 1], run: listJobs },
  'list-active-trackers': { takes: [0], run: listTrackers },
  status: { takes: [1], run: showStatus },
  counter: { takes: [3], run: printCounter },
  kill: { takes: [1], run: killJob },
  history: { takes: [1], run: viewHistory },
  'list-attempt-ids': { takes: [3], run: listAttempts },
};

export const jobCli: CommandDefinition = {
  summary: 'Lists, shows and kills MapReduce jobs: mapred job',
  usage: 'mapred job -list [all]|-status JOB|-kill JOB|...',
  jvm: true,
  startup: COMMAND_STARTUP,
  main,
};

async function main(sys: System, words: readonly string[]): Promise<number> {
  const client = new JobClient(sys, 'mapred job');
  const [word = '', ...args] = client.configure(words);
  const name = word.startsWith('-') ? word.slice(1) : '';
  const action = Object.hasOwn(ACTIONS, name) ? ACTIONS[name] : undefined;
  if (!action?.takes.includes(args.length) && takesArgumentCount(name, args.length)) {
    const modelled = Object.keys(ACTIONS).map((key) => `-${key}`);
    const hint = `modelled are ${modelled.join(', ')}`;
    return refuse(sys, 'mapred job', [word, ...args].join(' '), hint);
  }

  const isWrong = name === 'list' && args.length === 1 && args[0] !== 'all';
  if (!action?.takes.includes(args.length) || isWrong) {
    printJobUsage(sys, name);
    return FAILED;
  }

  try {
    return await action.run(client, args);
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    return sys.fail(1, `Exception in thread "main" ${error.text}`);
  }
}
