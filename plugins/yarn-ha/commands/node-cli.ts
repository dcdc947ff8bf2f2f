/** `org.apache.hadoop.yarn.client.cli.NodeCLI`: `yarn node`. */

import { formatTime, type System } from '../../../core/plugin/index.ts';
import { illegalArgument } from '../../../core/stdlib/java/index.ts';
import { DEFAULT_RACK, FAILED, printsLaterValue } from '../../hadoop-common/api.ts';
import { clientProxy } from '../client/proxies.ts';
import { NODE_STATES, type NodeReport, type NodeState } from '../records/node.ts';
import { resourceText } from '../records/resource.ts';
import { noteZeroUtilization } from '../records/utilization.ts';
import { NODE_OPTIONS } from './cli/options.ts';
import {
  defineYarnTool,
  logResourceTypesLookup,
  printReport,
  printRow,
  type ToolContext,
  Usage,
} from './cli/tool.ts';

const STATES = `The valid node state can be one of the following: ${NODE_STATES.join(',')}.`;

const COLUMNS = [16, 15, 17, 28];

export const nodeCli = defineYarnTool({
  summary: "Shows the cluster's nodes: yarn node",
  usage: 'yarn node -list [-all | -states STATES] [-showDetails] | -status NODE',
  async run(context, args) {
    const { sys } = context;
    const words = args.map((word) => (/^-all$/i.test(word) ? '-all' : word));
    const usage = new Usage(sys, 'node', NODE_OPTIONS);
    const line = usage.parse(words);
    if (typeof line === 'number') return line;
    if (line.has('status')) {
      return args.length === 2 ? printStatus(context, line.value('status')) : usage.print(FAILED);
    }
    if (line.has('help') || !line.has('list')) return usage.noAction(line, 0);

    const states = line.has('all') ? NODE_STATES : statesOf(sys, line.values('states'));
    if (!states) return FAILED;

    const nodes = await clientProxy(context).getClusterNodes({ states });
    sys.print(`Total Nodes:${nodes.length}`);
    const titles = ['Node-Id', 'Node-State', 'Node-Http-Address', 'Number-of-Running-Containers'];
    printRow(sys, COLUMNS, titles);

    for (const node of nodes) {
      printRow(sys, COLUMNS, [node.nodeId, node.state, node.httpAddress, node.containers]);
      if (line.has('showDetails')) printDetails(sys, node);
    }
    return 0;
  },
});

/** Parses `-states`; the default is RUNNING. Undefined after printing an error. */
function statesOf(sys: System, names: readonly string[]): readonly NodeState[] | undefined {
  const states: NodeState[] = [];
  for (const name of names.filter((candidate) => candidate.trim() !== '')) {
    const state = NODE_STATES.find((nodeState) => nodeState === name.trim().toUpperCase());
    if (!state) {
      sys.print(`The node state ${name} is invalid.`);
      sys.print(STATES);
      return undefined;
    }
    states.push(state);
  }
  return names.length === 0 ? ['RUNNING'] : states;
}

/** Always zero, because the simulation does not measure memory or CPU usage. */
const UTILIZATION = {
  'Resource Utilization by Node': 'PMem:0 MB, VMem:0 MB, VCores:0.0',
  'Resource Utilization by Containers': 'PMem:0 MB, VMem:0 MB, VCores:0.0',
};

function printDetails(sys: System, { capability, used }: NodeReport): void {
  noteZeroUtilization(sys);
  printReport(sys, 'Detailed Node Information :', {
    'Configured Resources': resourceText(capability),
    'Allocated Resources': resourceText(used),
    ...UTILIZATION,
    'Node-Labels': '',
  });
}

async function printStatus(context: ToolContext, nodeId: string): Promise<number> {
  const { sys } = context;
  if (!/^[^:]+:\d+$/.test(nodeId)) {
    throw illegalArgument(`Invalid NodeId [${nodeId}]. Expected host:port`);
  }

  const nodes = await clientProxy(context).getClusterNodes({});
  const node = nodes.find((report) => report.nodeId === nodeId);
  if (!node) {
    sys.print(`Could not find the node report for node id : ${nodeId}`);
    return 0;
  }

  logResourceTypesLookup(context);
  const hasAttributes = printsLaterValue(sys, '3.2', 'yarn node -status');
  const hasUtilization = printsLaterValue(sys, '2.8', 'yarn node -status');
  if (hasUtilization) noteZeroUtilization(sys);

  printReport(sys, 'Node Report : ', {
    'Node-Id': node.nodeId,
    Rack: node.rack ?? DEFAULT_RACK,
    'Node-State': node.state,
    'Node-Http-Address': node.httpAddress,
    'Last-Health-Update': formatTime(node.lastHealthUpdate, '%a %d/%b/%y %I:%M:%S:%3N%Z'),
    'Health-Report': node.healthReport,
    Containers: node.containers,
    'Memory-Used': `${node.used.memoryMb}MB`,
    'Memory-Capacity': `${node.capability.memoryMb}MB`,
    'CPU-Used': `${node.used.vcores} vcores`,
    'CPU-Capacity': `${node.capability.vcores} vcores`,
    'Node-Labels': '',
    ...(hasAttributes && { 'Node Attributes': '' }),
    ...(hasUtilization && UTILIZATION),
  });
  sys.print('');
  return 0;
}
