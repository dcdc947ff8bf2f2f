/** `org.apache.hadoop.yarn.client.cli.QueueCLI`: `yarn queue`. */

import { FAILED } from '../../hadoop-common/api.ts';
import { clientProxy } from '../client/proxies.ts';
import { QUEUE_OPTIONS } from './cli/options.ts';
import { defineYarnTool, Usage } from './cli/tool.ts';

export const queueCli = defineYarnTool({
  summary: 'Shows a queue: yarn queue',
  usage: 'yarn queue -status QUEUE',
  async run(context, args) {
    const { sys } = context;
    const usage = new Usage(sys, 'queue', QUEUE_OPTIONS);
    const line = usage.parse(args);
    if (typeof line === 'number') return line;
    if (!line.has('status')) return usage.noAction(line, FAILED);
    if (args.length !== 2) return usage.print(FAILED);

    const name = line.value('status');
    const queue = await clientProxy(context).getQueueInfo({ queue: name });
    if (!queue) {
      sys.print(`Cannot get queue from RM by queueName = ${name}, please check.`);
      return FAILED;
    }

    sys.print('Queue Information : ');
    sys.print(`Queue Name : ${queue.name}`);

    const values = {
      State: queue.state,
      Capacity: percent(queue.capacity),
      'Current Capacity': percent(queue.currentCapacity),
      'Maximum Capacity': percent(queue.maximumCapacity),
      'Default Node Label expression': '<DEFAULT_PARTITION>',
      'Accessible Node Labels': '*',
      Preemption: 'disabled',
      'Intra-queue Preemption': 'disabled',
    };
    for (const [title, value] of Object.entries(values)) sys.print(`\t${title} : ${value}`);
    return 0;
  },
});

/** `DecimalFormat("#.00")`, which omits a leading zero. */
function percent(part: number): string {
  return `${(part * 100).toFixed(2).replace(/^0(?=\.)/, '')}%`;
}
