/** Web pages of a NodeManager: `/ws/v1/node/info`, and the logs of its containers. */

import {
  addMonitoringPages,
  type Bean,
  checkWebKeytab,
  type DaemonProcess,
  type HttpRequest,
  type HttpResponse,
  HttpServer,
  JavaException,
  parseAddress,
  refusalPage,
  TLS_SETTINGS,
} from '../../../hadoop-common/api.ts';
import { ABSENT_ROUTES } from '../../absent.ts';
import { yarnKeys } from '../../keys/index.ts';
import { formatContainerLog } from '../../records/container-log.ts';
import { applicationIdText, parseContainerId } from '../../records/ids.ts';
import type { Resource } from '../../records/resource.ts';
import { buildInfo } from '../../web/build-info.ts';
import { FRAME_OPTIONS_HEADER, notFound, plainText, restResponse } from '../../web/responses.ts';
import { tablesPage, toStartPage } from '../../web/tables-page.ts';
import { timeText } from '../../web/times.ts';
import type { DiskHealth } from '../disk-health.ts';
import type { HealthScript } from '../health-script.ts';

interface NodeView {
  readonly nodeId: string;
  readonly resource: Resource;
  /** The folders of `yarn.nodemanager.log-dirs`. */
  readonly logs: readonly string[];
  readonly beans: readonly Bean[];
  readonly disks: DiskHealth;
  readonly script: HealthScript | undefined;
}

const NODE = '/ws/v1/node';
const CONTAINERS = `${NODE}/containers/`;
/** The links that `yarn container` prints. */
const LINKS = '/node/containerlogs/';
const VMEM_RATIO = 2.1;

export function startNodeWeb(process: DaemonProcess, view: NodeView): HttpServer {
  const { conf, sys } = process;
  const { host, port } = parseAddress(conf.read(yarnKeys['yarn.nodemanager.webapp.address']));
  const keytab = checkWebKeytab(process);

  const server = new HttpServer(sys, {
    port,
    bind: host,
    keytab,
    daemon: 'NodeManager',
    absent: ABSENT_ROUTES.NodeManager,
    policy: { ...TLS_SETTINGS.NodeManager, policyKey: 'yarn.http.policy', conf },
  });

  const startedOn = sys.clock.wall();
  const info = (request: HttpRequest) =>
    restResponse(sys, request, { nodeInfo: infoOf(process, view, startedOn) });
  server.handle(NODE, info);
  server.handle(`${NODE}/info`, info);
  addMonitoringPages(server, sys, { conf, beans: () => view.beans, headers: FRAME_OPTIONS_HEADER });
  server.handle('/', (request) => toStartPage(sys, request, '/node'));
  server.handle('/node', () => {
    const records = infoOf(process, view, startedOn);
    return tablesPage(sys, 'NodeManager information', [{ title: 'NodeManager', records }]);
  });

  server.handleOthers((request) => {
    try {
      return logsPage(process, view, request);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return restResponse(sys, request, error);
    }
  });
  server.start();
  return server;
}

function infoOf(
  { conf, sys }: DaemonProcess,
  { nodeId, resource, disks, script }: NodeView,
  startedOn: number,
) {
  const healthReport = [disks.report, script?.report].filter(Boolean).join(';');
  return {
    healthReport,
    totalVmemAllocatedContainersMB: Math.floor(resource.memoryMb * VMEM_RATIO),
    totalPmemAllocatedContainersMB: resource.memoryMb,
    totalVCoresAllocatedContainers: resource.vcores,
    vmemCheckEnabled: conf.read(yarnKeys['yarn.nodemanager.vmem-check-enabled']),
    pmemCheckEnabled: conf.read(yarnKeys['yarn.nodemanager.pmem-check-enabled']),
    lastNodeUpdateTime: startedOn,
    resourceTypes: 'memory-mb (unit=Mi), vcores',
    nodeHealthy: healthReport === '',
    ...buildInfo('nodeManager'),
    id: nodeId,
    nodeHostName: sys.host.name,
    nmStartupTime: startedOn,
  };
}

/** @throws JavaException NotFoundException */
function logsPage({ sys }: DaemonProcess, view: NodeView, request: HttpRequest): HttpResponse {
  const { path } = request;
  const isLink = path.startsWith(LINKS);
  if (!isLink && !path.startsWith(CONTAINERS)) {
    return refusalPage(sys, 'NodeManager', path, `see ${NODE}/info`);
  }

  // Skips the second path segment, which is `logs` in a REST path and the user name in a link.
  const [containerId = '', , name] = path.slice((isLink ? LINKS : CONTAINERS).length).split('/');
  const own = `${applicationIdText(parseContainerId(containerId))}/${containerId}`;
  const folder = view.logs.map((dir) => `${dir}/${own}`).find((path) => sys.disk.exists(path));
  if (folder === undefined) throw notFound(`container with id: ${containerId} not found`);

  const files = sys.disk
    .list(folder)
    .map((file) => ({ file, stat: sys.disk.stat(`${folder}/${file}`) }));

  if (name) {
    const found = files.find(({ file }) => file === name);
    if (!found) throw notFound(`Cannot find this log on the local disk: ${name}`);

    const text = sys.disk.readText(`${folder}/${name}`);
    if (isLink) return plainText(sys, 200, text);

    const { nodeId } = view;
    const { modifiedMs } = found.stat;

    return plainText(
      sys,
      200,
      formatContainerLog({ containerId, nodeId, name, modifiedMs, text }, true),
    );
  }

  if (isLink) {
    const lines = files.map(
      ({ file, stat }) => `${file} : Total file length is ${stat.size} bytes.\n`,
    );
    return plainText(sys, 200, lines.join(''));
  }

  return restResponse(sys, request, {
    containerLogsInfo: {
      containerLogInfo: files.map(({ file, stat }) => ({
        fileName: file,
        fileSize: String(stat.size),
        lastModifiedTime: timeText(stat.modifiedMs),
      })),
      logAggregationType: 'LOCAL',
      containerId,
      nodeId: view.nodeId,
    },
  });
}
