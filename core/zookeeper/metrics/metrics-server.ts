/** The port of `PrometheusMetricsProvider`, with `/metrics`. It closes connections after each answer. */

import { httpDate } from '../../java/index.ts';
import { encodeMessage, MessageReader } from '../../machine/http-message.ts';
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
  const answer = (path: string): Uint8Array => {
    const isKnown = path === PATH;
    const text = isKnown
      ? prometheusText(clients)
      : errorPage(404, 'Not Found', path, { isCommand: false });
    const headers = {
      Date: httpDate(sys.clock.wall()),
      'Content-Type': isKnown
        ? 'text/plain; version=0.0.4; charset=utf-8'
        : 'text/html;charset=iso-8859-1',
      Server: SERVER,
    };
    const first = isKnown ? 'HTTP/1.1 200 OK' : 'HTTP/1.1 404 Not Found';
    return encodeMessage(first, headers, new TextEncoder().encode(text));
  };
  const options = address === '0.0.0.0' ? {} : { address };
  sys.net.listen(
    port,
    (connection) => {
      const reader = new MessageReader();
      connection.onData = (bytes) => {
        const message = reader.push(bytes);
        if (!message) return;
        connection.write(answer(message.first.split(/[ ?]/)[1] ?? ''));
        connection.close();
      };
      connection.onEnd = () => connection.close();
    },
    options,
  );
}
