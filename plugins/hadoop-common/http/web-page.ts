/** Responses with the headers that the web server of a daemon adds, and its error pages. */

import type { System } from '../../../core/plugin/index.ts';
import { assumeBackport } from '../../../core/plugin/internal.ts';
import { httpDate } from '../../../core/stdlib/java/index.ts';
import type { HttpRequest, HttpResponse } from './http-server.ts';

/** `dfs.xframe.enabled`: a header of NameNodes and DataNodes. */
export const FRAMES = { 'X-FRAME-OPTIONS': 'SAMEORIGIN' } as const;

/** The behaviour of releases whose NameNode and ResourceManager have no `/isActive`. */
export const NO_IS_ACTIVE_PAGE = 'no-is-active-page';

export function hasIsActivePage({ release }: System): boolean {
  return release.isVendorBuild || !release.behaviours.includes(NO_IS_ACTIVE_PAGE);
}

interface PageOptions {
  /** `text/plain;charset=utf-8` unless given. */
  readonly type?: string;
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
}

export function webPage(sys: System, body: string, options: PageOptions = {}): HttpResponse {
  const { type = 'text/plain;charset=utf-8', status = 200, headers = {} } = options;
  const now = httpDate(sys.clock.wall());

  return {
    status,
    headers: {
      Date: now,
      'Cache-Control': 'no-cache',
      Expires: now,
      Pragma: 'no-cache',
      'Content-Type': type,
      'X-Content-Type-Options': 'nosniff',
      'X-XSS-Protection': '1; mode=block',
      ...headers,
    },
    body,
  };
}

/** Jetty's default error page. */
export function errorPage(
  { path }: HttpRequest,
  status: number,
  message: string,
  options: { readonly servlet?: string; readonly headers?: Readonly<Record<string, string>> } = {},
): HttpResponse {
  const { servlet = 'org.apache.hadoop.http.WebServlet-691939c9', headers = {} } = options;
  const rows = Object.entries({ URI: path, STATUS: status, MESSAGE: message, SERVLET: servlet });

  return {
    status,
    headers: {
      Pragma: 'no-cache',
      'X-Content-Type-Options': 'nosniff',
      'X-XSS-Protection': '1; mode=block',
      ...headers,
      'Cache-Control': 'must-revalidate,no-cache,no-store',
      'Content-Type': 'text/html;charset=iso-8859-1',
    },
    body: `<html>
<head>
<meta http-equiv="Content-Type" content="text/html;charset=ISO-8859-1"/>
<title>Error ${status} ${message}</title>
</head>
<body><h2>HTTP ERROR ${status} ${message}</h2>
<table>
${tableRows(rows)}</table>

</body>
</html>
`,
  };
}

/** `IsActiveServlet`: load balancers use its status to find the active daemon. */
export function isActivePage(
  sys: System,
  request: HttpRequest,
  isActive: boolean,
  headers: Readonly<Record<string, string>>,
): HttpResponse {
  if (sys.release.behaviours.includes(NO_IS_ACTIVE_PAGE)) assumeBackport(sys, '/isActive');

  if (isActive) return webPage(sys, 'I am Active!', { headers });
  return errorPage(request, 405, 'I am not Active!', { servlet: 'isActive', headers });
}

export function tableRows(rows: readonly (readonly [name: string, value: unknown])[]): string {
  return rows
    .map(([name, value]) => `<tr><th>${name}:</th><td>${escapeMarkup(String(value))}</td></tr>\n`)
    .join('');
}

/** Escapes text for HTML and XML. */
export function escapeMarkup(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
