/** `PrometheusMetricsProvider`: serves `/metrics` in the text format of Prometheus. */

import { serveHttp } from '../../stdlib/http/index.ts';
import { doubleText, httpDate } from '../../stdlib/java/index.ts';
import { errorPage, SERVER } from '../admin/pages.ts';
import type { ConnectedClients } from '../server/connected-clients.ts';
import { gaugeValues } from '../server/monitor.ts';
import { quotaSums } from '../server/quota-gauges.ts';
import type { MetricsConfig } from '../zoo-cfg/quorum-config.ts';
import type { MetricLine } from './summary.ts';

/** Serves `/metrics`, without keep-alive. @throws SystemError if the port cannot be opened */
export function serveMetrics(clients: ConnectedClients, { address, port }: MetricsConfig): void {
  serveHttp(clients.sys, { address, port }, ({ path }) => {
    const respond = (status: number, type: string, body: string) => ({
      status,
      headers: { Date: httpDate(clients.sys.clock.wall()), 'Content-Type': type, Server: SERVER },
      body,
    });
    if (path === '/metrics')
      return respond(200, 'text/plain; version=0.0.4; charset=utf-8', prometheusText(clients));
    const page = errorPage(404, 'Not Found', path, { isCommand: false });
    return respond(404, 'text/html;charset=iso-8859-1', page);
  });
}

/** Formats the metrics without quantiles. Gauges are included only while the server serves clients. */
function prometheusText(clients: ConnectedClients): string {
  const { metrics, server } = clients;
  const text: string[] = [];
  const add = (name: string, type: string, samples: readonly MetricLine[]) => {
    text.push(`# HELP ${name} ${name}\n# TYPE ${name} ${type}\n`);
    for (const [suffix, value] of samples)
      text.push(`${name}${suffix} ${doubleText(Number(value))}\n`);
  };

  if (server) {
    for (const [name, value] of gaugeValues(server, clients)) add(name, 'gauge', [['', value]]);
    for (const [name, sums] of quotaSums(server.db.tree)) {
      const samples = sums.map(([key, sum]): MetricLine => [`{key="${key}",}`, sum]);
      add(name, 'gauge', samples);
    }
  }

  for (const [name, metric] of metrics.all()) add(name, metric.kind, metric.samples());
  return text.join('');
}
