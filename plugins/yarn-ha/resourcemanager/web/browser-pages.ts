/** `RmController`: the HTML pages with the applications and nodes of an active ResourceManager. */

import type { System } from '../../../../core/plugin/index.ts';
import type { HttpRequest, HttpResponse } from '../../../hadoop-common/api.ts';
import { tablesPage, toStartPage } from '../../web/tables-page.ts';
import type { ActiveServices } from '../active-services.ts';
import { clusterPage } from './pages.ts';

const LINKS = ['/cluster/apps', '/cluster/nodes', '/jmx', '/conf'];
const APPLICATION = [
  ...['id', 'user', 'name', 'applicationType', 'queue', 'state', 'finalStatus'],
  ...['runningContainers', 'allocatedVCores', 'allocatedMB', 'progress'],
];
const ATTEMPT = ['appAttemptId', 'startTime', 'finishedTime', 'containerId', 'nodeId'];
const NODE = [
  ...['id', 'rack', 'state', 'nodeHTTPAddress', 'numContainers'],
  ...['usedMemoryMB', 'availMemoryMB', 'usedVirtualCores', 'availableVirtualCores', 'version'],
];

/** The top-level members in the answers of the REST API. */
interface Answers {
  readonly clusterMetrics?: object;
  readonly apps?: { readonly app?: readonly object[] };
  readonly app?: object;
  readonly appAttempts?: { readonly appAttempt: readonly object[] };
  readonly nodes?: { readonly node?: readonly object[] };
}

/** @returns undefined for a page that does not exist. @throws JavaException NotFoundException */
export function browserPage(
  sys: System,
  active: ActiveServices,
  request: HttpRequest,
): HttpResponse | undefined {
  const { path, query } = request;
  if (path === '/') return toStartPage(sys, request, '/cluster');

  const ask = (page: string): Answers => clusterPage(active, page, query) ?? {};
  const [, root, page = 'apps', id] = path.split('/');
  if (root !== 'cluster') return undefined;
  if (page === 'app' && id) {
    const attempts = ask(`apps/${id}/appattempts`).appAttempts?.appAttempt ?? [];
    const overview = { title: 'Application Overview', records: ask(`apps/${id}`).app ?? {} };
    const sections = [overview, { title: 'Attempts', records: attempts, fields: ATTEMPT }];
    return tablesPage(sys, `Application ${id}`, sections, LINKS);
  }

  const metrics = { title: 'Cluster Metrics', records: ask('metrics').clusterMetrics ?? {} };
  if (page === 'apps') {
    const records = ask('apps').apps?.app ?? [];
    const all = { title: 'Applications', records, fields: APPLICATION, link: '/cluster/app' };
    return tablesPage(sys, 'All Applications', [all, metrics], LINKS);
  }
  if (page !== 'nodes') return undefined;

  const nodes = { title: 'Nodes', records: ask('nodes').nodes?.node ?? [], fields: NODE };
  return tablesPage(sys, 'Nodes of the cluster', [nodes, metrics], LINKS);
}
