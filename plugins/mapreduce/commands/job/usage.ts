/** The usage texts of `mapred job`. */

import type { System } from '../../../../core/plugin/index.ts';
import { GENERIC_USAGE } from '../../../hadoop-common/api.ts';

const PRIORITIES = '. <priority>: VERY_HIGH HIGH NORMAL LOW VERY_LOW DEFAULT, or an integer';
const TASKS = '. <task-type>: MAP REDUCE. <task-state>: pending running completed failed killed';

interface OptionUsage {
  readonly args: string;
  /** Extra usage text, printed after the arguments. */
  readonly more?: string;
  /** Extra text printed after the arguments, but only when the usage of just this option is shown. */
  readonly alone?: string;
}

const OPTIONS: Readonly<Record<string, OptionUsage>> = {
  submit: { args: ' <job-file>' },
  status: { args: ' <job-id>' },
  counter: { args: ' <job-id> <group-name> <counter-name>' },
  kill: { args: ' <job-id>' },
  'set-priority': { args: ' <job-id> <priority>', more: PRIORITIES },
  events: { args: ' <job-id> <from-event-#> <#-of-events>', alone: '. The first event is 1.' },
  history: { args: ' [all] <jobHistoryFile|jobId> [-outfile <file>] [-format <human|json>]' },
  list: { args: ' [all]' },
  'list-active-trackers': { args: '' },
  'list-blacklisted-trackers': { args: '' },
  'list-attempt-ids': { args: ' <job-id> <task-type> <task-state>', more: TASKS },
  'kill-task': { args: ' <task-attempt-id>' },
  'fail-task': { args: ' <task-attempt-id>' },
  logs: { args: ' <job-id> <task-attempt-id>', alone: '. The attempt may be left out.' },
  config: { args: ' <job-id> <file>' },
};

/** @param option the option's name without its hyphen. An unknown name prints the usage of all options. */
export function printJobUsage(sys: System, option: string): void {
  const usage = Object.hasOwn(OPTIONS, option) ? OPTIONS[option] : undefined;
  if (usage) {
    const { args, more = '', alone = '' } = usage;
    sys.stderr.write(`Usage: job [-${option}${args}]${more}${alone}\n`);
    return;
  }
  const lines = Object.entries(OPTIONS).map(([name, { args, more = '' }]) => {
    // Hadoop's usage omits the closing bracket for `-config`.
    return `\t[-${name}${args}${name === 'config' ? '' : ']'}${more}\n`;
  });
  sys.stderr.write(`Usage: job <command> <args>\n${lines.join('')}\n`);
  sys.stdout.write(GENERIC_USAGE);
}

/** Whether `option` exists and takes `count` arguments. */
export function takesArgumentCount(option: string, count: number): boolean {
  if (!Object.hasOwn(OPTIONS, option)) return false;
  const needed = (OPTIONS[option]?.args.match(/ </g) ?? []).length;
  return (
    count === needed || (option === 'logs' && count === 1) || (option === 'history' && count > 0)
  );
}
