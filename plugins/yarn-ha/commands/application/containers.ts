/** The actions of `yarn container`. */

import { FAILED, isJava } from '../../../hadoop-common/api.ts';
import { clientProxy } from '../../client/proxies.ts';
import { YARN_EXCEPTIONS } from '../../protocols/exceptions.ts';
import type { ContainerReport } from '../../records/container.ts';
import { parseAttemptId, parseContainerId } from '../../records/ids.ts';
import { timeText } from '../../web/times.ts';
import { notModelled, printReport, printRow, type ToolContext } from '../cli/tool.ts';
import type { Action } from './applications.ts';
import { isValidId } from './applications.ts';

const COLUMNS = [30, 20, 20, 20, 20, 20, 35];
const SERVICES = ['appTypes', 'version', 'components', 'states'];

export const containerActions: Readonly<Record<string, Action>> = {
  status: { beside: [], run: (context, line) => status(context, line.value('status')) },
  list: { beside: SERVICES, run: (context, line) => list(context, line.value('list')) },
};

async function list(context: ToolContext, attemptId: string): Promise<number> {
  const { sys } = context;
  if (!isValidId(parseAttemptId, attemptId)) {
    return notModelled(sys, `container -list of the service ${attemptId}`);
  }

  const containers = await clientProxy(context).getContainers({ attemptId });
  sys.print(`Total number of containers :${containers.length}`);
  const titles = ['Container-Id', 'Start Time', 'Finish Time', 'State', 'Host'];
  printRow(sys, COLUMNS, [...titles, 'Node Http Address', 'LOG-URL']);

  for (const report of containers) {
    const { container, state, startTime, finishTime } = report;
    const times = [startTime, finishTime].map(timeText);
    const where = [container.nodeId, `http://${container.nodeHttpAddress}`, logUrl(report)];
    printRow(sys, COLUMNS, [container.containerId, ...times, state, ...where]);
  }
  return 0;
}

async function status(context: ToolContext, containerId: string): Promise<number> {
  const { sys } = context;
  parseContainerId(containerId);

  try {
    const report = await clientProxy(context).getContainerReport({ containerId });
    printReport(sys, 'Container Report : ', {
      'Container-Id': containerId,
      'Start-Time': report.startTime,
      'Finish-Time': report.finishTime,
      State: report.state,
      'Execution-Type': 'GUARANTEED',
      'LOG-URL': logUrl(report),
      Host: report.container.nodeId,
      NodeHttpAddress: `http://${report.container.nodeHttpAddress}`,
      ExposedPorts: '',
      Diagnostics: 'null',
    });
    return 0;
  } catch (error) {
    const missing = NOT_FOUND.find(([javaClass]) => isJava(error, javaClass));
    if (!missing) throw error;
    const what = `${missing[1]} with id '${containerId}'`;
    sys.print(`${what} doesn't exist in RM or Timeline Server.`);
    return FAILED;
  }
}

const NOT_FOUND = [
  [YARN_EXCEPTIONS.applicationNotFound, 'Application for Container'],
  [YARN_EXCEPTIONS.attemptNotFound, 'Application Attempt for Container'],
  [YARN_EXCEPTIONS.containerNotFound, 'Container'],
] as const;

function logUrl({ container, user }: ContainerReport): string {
  const { nodeHttpAddress, containerId } = container;
  return `http://${nodeHttpAddress}/node/containerlogs/${containerId}/${user}`;
}
