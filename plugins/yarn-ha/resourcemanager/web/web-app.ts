/**
 * `RMWebApp` and `RMWebAppFilter`: a standby answers requests about itself, and redirects all others to the
 * active ResourceManager.
 */

import {
  ALL_METHODS,
  addMonitoringPages,
  checkWebKeytabIfFiltered,
  type DaemonProcess,
  type HttpRequest,
  type HttpResponse,
  HttpServer,
  hasIsActivePage,
  isActivePage,
  JavaException,
  REST_ERROR,
  refusalPage,
  TLS_SETTINGS,
} from '../../../hadoop-common/api.ts';
import { ABSENT_ROUTES } from '../../absent.ts';
import { addressOfRM, resourceManagerIds } from '../../client/rm-addresses.ts';
import { RMHAServiceTarget } from '../../client/rm-ha-service-target.ts';
import { yarnKeys } from '../../keys/index.ts';
import { buildInfo } from '../../web/build-info.ts';
import { FRAME_OPTIONS_HEADER, plainText, restResponse } from '../../web/responses.ts';
import { tablesPage } from '../../web/tables-page.ts';
import type { ActiveServices } from '../active-services.ts';
import { putAppState } from './app-state.ts';
import { browserPage } from './browser-pages.ts';
import type { ClusterView } from './cluster-view.ts';
import { resourceManagerBeans } from './jmx.ts';
import { clusterPage } from './pages.ts';

const CLUSTER = '/ws/v1/cluster';
const APP_STATE = /^\/ws\/v1\/cluster\/apps\/([^/]+)\/state\/?$/;
/** `RMWebAppFilter.BASIC_SLEEP_TIME` */
const RETRY_SECONDS = 5;
const NO_ELECTOR =
  'Could not find leader elector. Verify both HA and automatic failover are enabled.';
/** The time-out for asking another ResourceManager whether it is active. */
const ASK = { timeoutMs: 5_000, key: 'RMHAUtils.getHAState' };

export function startWeb(process: DaemonProcess, view: ClusterView): HttpServer {
  const { conf, sys } = process;
  const { host, port } = addressOfRM(conf, 'yarn.resourcemanager.webapp.address', view.id);
  const keytab = checkWebKeytabIfFiltered(process);

  const server = new HttpServer(sys, {
    port,
    bind: host,
    keytab,
    daemon: 'ResourceManager',
    absent: ABSENT_ROUTES.ResourceManager,
    policy: {
      ...TLS_SETTINGS.ResourceManager,
      policyKey: 'yarn.http.policy',
      conf,
      ids: [view.id],
    },
  });

  const info = (request: HttpRequest) =>
    restResponse(sys, request, { clusterInfo: infoOf(process, view) });
  server.handle(CLUSTER, info);
  server.handle(`${CLUSTER}/info`, info);
  server.handle('/cluster/cluster', () => {
    const overview = { title: 'Cluster overview', records: infoOf(process, view) };
    return tablesPage(sys, 'About the Cluster', [overview]);
  });

  const beans = () => resourceManagerBeans(process, view);
  addMonitoringPages(server, sys, { conf, beans, headers: FRAME_OPTIONS_HEADER });
  if (hasIsActivePage(sys)) {
    server.handle('/isActive', (request) =>
      isActivePage(sys, request, view.active !== undefined, FRAME_OPTIONS_HEADER),
    );
  }

  server.handleOthers((request) => {
    const { path, query } = request;
    if (!view.active) return redirect(process, view, request);

    const page = path.startsWith(`${CLUSTER}/`) ? path.slice(CLUSTER.length + 1) : undefined;
    try {
      if (request.method !== 'GET') return change(process, view.active, request);
      const content = page && clusterPage(view.active, page, query);
      if (content) return restResponse(sys, request, content);
      return browserPage(sys, view.active, request) ?? noPage(path, process);
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      return restResponse(sys, request, error);
    }
  }, ALL_METHODS);
  server.start();
  return server;
}

/** @throws JavaException */
function change(
  process: DaemonProcess,
  active: ActiveServices,
  request: HttpRequest,
): HttpResponse {
  const { method, path } = request;
  const [, id] = APP_STATE.exec(path) ?? [];
  if (method === 'PUT' && id !== undefined) return putAppState(process, active, id, request);
  if (path.startsWith('/ws/')) return REST_ERROR;
  return refusalPage(process.sys, 'ResourceManager', `${method} ${path}`);
}

function infoOf({ conf }: DaemonProcess, view: ClusterView): object {
  return {
    id: view.since,
    startedOn: view.since,
    state: 'STARTED',
    haState: view.state.toUpperCase(),
    rmStateStoreName: conf.read(yarnKeys['yarn.resourcemanager.store.class']),
    ...buildInfo('resourceManager'),
    haZooKeeperConnectionState: view.zooKeeperState ?? NO_ELECTOR,
  };
}

function noPage(path: string, { sys }: DaemonProcess): HttpResponse {
  // Only a release without this page gets here.
  if (path === '/isActive') return { status: 404 };
  if (!path.startsWith('/ws/')) {
    return refusalPage(sys, 'ResourceManager', path, 'see /cluster/apps and /cluster/nodes');
  }
  const what = 'org.apache.hadoop.yarn.webapp.WebAppException';
  return plainText(sys, 404, `${what}: ${path.slice(3)}: controller for v1 not found\n`);
}

async function redirect(
  process: DaemonProcess,
  view: ClusterView,
  { path, query, target }: HttpRequest,
): Promise<HttpResponse> {
  const { conf, sys } = process;
  const id = await activeId(process, view);
  if (id !== undefined) {
    const { host, port } = addressOfRM(conf, 'yarn.resourcemanager.webapp.address', id);
    const text = `This is standby RM. The redirect url is: ${target}\n`;
    return plainText(sys, 307, text, { Location: `http://${host}:${port}${target}` });
  }

  const tries = Math.min(Number(query.get('next.refresh.interval') ?? 0) || 0, 6);
  const chance = sys.random('RMWebAppFilter').int(50, 149) / 100;
  const seconds = Math.floor(RETRY_SECONDS * 2 ** tries * chance);
  const { host, port } = addressOfRM(conf, 'yarn.resourcemanager.webapp.address', view.id);
  const next = `http://${host}:${port}${path}?next.refresh.interval=${tries + 1}`;
  const text = `Can not find any active RM. Will retry in next ${seconds} seconds.\nHA Zookeeper Connection State: ${view.zooKeeperState ?? NO_ELECTOR}\n`;
  return plainText(sys, 307, text, { Refresh: `${seconds};url=${next}` });
}

/** `RMHAUtils.findActiveRMHAId`: asks the other ResourceManagers in turn. */
async function activeId(process: DaemonProcess, { id: own }: ClusterView) {
  for (const id of resourceManagerIds(process.conf)) {
    if (id === undefined || id === own) continue;
    try {
      const proxy = new RMHAServiceTarget(process, id).proxy(ASK);
      if ((await proxy.getServiceStatus({})).state === 'active') return id;
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
    }
  }
  return undefined;
}
