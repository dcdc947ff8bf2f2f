/** `org.apache.hadoop.yarn.client.cli.ClusterCLI`: `yarn cluster`. There are no node labels. */

import { defineYarnTool, notModelled } from './cli/tool.ts';

export const clusterCli = defineYarnTool({
  summary: "Lists the cluster's node labels: yarn cluster",
  usage: 'yarn cluster -lnl',
  run({ sys }, args) {
    const [option] = args;
    if (option !== '-lnl' && option !== '--list-node-labels') {
      return notModelled(sys, `cluster ${args.join(' ')}`);
    }
    sys.print('Node Labels: ');
    return 0;
  },
});
