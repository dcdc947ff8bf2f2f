/** `HttpServer2.addDefaultServlets`: the pages that every daemon of Hadoop has. */

import type { System } from '../../../core/plugin/index.ts';
import { jsonMembers } from '../../../core/stdlib/java/index.ts';
import type { Configuration } from '../conf/configuration.ts';
import { commonKeys } from '../keys.ts';
import { confPage } from './conf-page.ts';
import { htmlDocument, htmlTable, type Link } from './html-document.ts';
import type { HttpServer } from './http-server.ts';
import { jmxPage } from './jmx.ts';
import type { Bean } from './metrics.ts';
import { prometheusPage } from './prometheus.ts';
import { errorPage, tableRows, webPage } from './web-page.ts';

interface Monitored {
  readonly conf: Configuration;
  readonly beans: () => readonly Bean[];
  readonly headers?: Readonly<Record<string, string>>;
}

export interface WebApp extends Monitored {
  /** The HTML page that `/` redirects to: `dfshealth.html`. */
  readonly home: string;
  readonly title: string;
  /** Renders the body of the home page. By default, the page lists the daemon's JMX beans. */
  readonly body?: () => string;
  /** Pages that only this daemon has. */
  readonly links?: readonly Link[];
}

const HTML = 'text/html;charset=utf-8';
const MONITORING: readonly Link[] = [
  { text: 'Metrics', path: '/jmx' },
  { text: 'Configuration', path: '/conf' },
];

/** `/jmx`, `/prom` and `/conf`. */
export function addMonitoringPages(server: HttpServer, sys: System, app: Monitored): void {
  const { conf, beans, headers = {} } = app;
  const hasPrometheus = conf.read(commonKeys['hadoop.prometheus.endpoint.enabled']);
  server.handle('/jmx', (request) => jmxPage(sys, beans(), request, { headers }));
  server.handle('/prom', (request) =>
    hasPrometheus
      ? prometheusPage(sys, beans(), headers)
      : errorPage(request, 404, 'Not Found', { headers }),
  );
  server.handle('/conf', (request) => confPage(sys, conf, request, headers));
}

/** Adds the monitoring pages and the home page of an HDFS daemon. */
export function addDefaultPages(server: HttpServer, sys: System, app: WebApp): void {
  addMonitoringPages(server, sys, app);
  addHomePage(server, sys, app);
}

/** Adds the HTML page, which lists the beans by default, and the redirect to it from `/`. */
export function addHomePage(server: HttpServer, sys: System, app: Omit<WebApp, 'conf'>): void {
  const { beans, home, title, headers = {}, links = [] } = app;
  const { body = () => beans().map(table).join('') } = app;
  const html = { type: HTML, headers };
  const all = [{ text: title, path: `/${home}` }, ...links, ...MONITORING];
  server.handle('/', ({ headers: asked }) => {
    const host = asked.get('host') ?? `${sys.host.name}:${server.port}`;
    const location = { Location: `http://${host}/index.html` };
    return webPage(sys, '', { status: 302, headers: { ...headers, ...location } });
  });

  const refresh = `<meta http-equiv="REFRESH" content="0;url=${home}" />`;
  server.handle('/index.html', () => webPage(sys, `<!DOCTYPE html>\n${refresh}\n`, html));
  server.handle(`/${home}`, () => webPage(sys, htmlDocument(title, all, body()), html));
  server.handleOthers((request) => errorPage(request, 404, 'Not Found', { headers }));
}

function table({ name, attributes }: Bean): string {
  const title = name.slice(name.indexOf('name=') + 'name='.length);
  return htmlTable(title, tableRows(jsonMembers(attributes())));
}
