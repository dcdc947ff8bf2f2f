/** The port of `PrometheusMetricsProvider`, with `/metrics`. It closes connections after each answer. */

import { serveHttp } from '../../http/index.ts';
import { httpDate } from '../../java/index.ts';
import type { System } from '../../machine/system.ts';
import { errorPage, SERVER } from '../admin/pages.ts';
import type { ConnectedClients } from '../server/connected-clients.ts';
import type { MetricsConfig } from '../zoo-cfg/quorum-config.ts';
import { prometheusText } from './prometheus.ts';

const PATH = '/metrics';

/** @throws SystemError if the port cannot be opened */
export function serveMetrics(
  sys: System,
  { address, port }: MetricsConfig,
  clients: ConnectedClients,
): void {
  serveHttp(sys, { address, port }, ({ path }) => {
    const isKnown = path === PATH;
    const body = isKnown
      ? prometheusText(clients)
      : errorPage(404, 'Not Found', path, { isCommand: false });
    const headers = {
      Date: httpDate(sys.clock.wall()),
      'Content-Type': isKnown
        ? 'text/plain; version=0.0.4; charset=utf-8'
        : 'text/html;charset=iso-8859-1',
      Server: SERVER,
    };
    return { status: isKnown ? 200 : 404, headers, body };
  });
}
