/** HTML pages without scripts, which show the records of the REST API as tables. */

import type { System } from '../../../core/plugin/index.ts';
import { jsonMembers, RawJson } from '../../../core/stdlib/java/index.ts';
import {
  escapeMarkup,
  type HttpRequest,
  type HttpResponse,
  htmlDocument,
  htmlTable,
  tableRows,
  webPage,
} from '../../hadoop-common/api.ts';
import { FRAME_OPTIONS_HEADER } from './responses.ts';

interface Section {
  readonly title: string;
  /** One record is shown with a row for each field, a list with a row for each record. */
  readonly records: object | readonly object[];
  /** The columns of a list. With `link`, the first cell links to `link/VALUE`. */
  readonly fields?: readonly string[];
  readonly link?: string;
}

/** @param links the paths of other pages */
export function tablesPage(
  sys: System,
  title: string,
  sections: readonly Section[],
  links: readonly string[] = ['/jmx', '/conf'],
): HttpResponse {
  const menu = links.map((path) => ({ text: path, path }));
  const tables = sections.map((section) => htmlTable(section.title, rowsOf(section)));
  const html = htmlDocument(title, menu, tables.join(''));
  return webPage(sys, html, { type: 'text/html;charset=utf-8', headers: FRAME_OPTIONS_HEADER });
}

/** Redirects `/` to the start page. */
export function toStartPage(sys: System, { headers }: HttpRequest, path: string): HttpResponse {
  const Location = `http://${headers.get('host') ?? sys.host.name}${path}`;
  return webPage(sys, '', { status: 302, headers: { ...FRAME_OPTIONS_HEADER, Location } });
}

function rowsOf({ records, fields = [], link }: Section): string {
  if (!Array.isArray(records)) {
    const isPlain = (value: unknown) => typeof value !== 'object' || value instanceof RawJson;
    return tableRows(jsonMembers(records).filter(([, value]) => isPlain(value)));
  }
  const cell = (record: Readonly<Record<string, unknown>>, field: string, at: number) => {
    const text = escapeMarkup(String(record[field] ?? ''));
    return at === 0 && link ? `<td><a href="${link}/${text}">${text}</a></td>` : `<td>${text}</td>`;
  };
  const heads = fields.map((field) => `<th>${field}</th>`).join('');
  const rows = records.map((record) => fields.map((field, at) => cell(record, field, at)).join(''));
  return [heads, ...rows].map((row) => `<tr>${row}</tr>\n`).join('');
}
