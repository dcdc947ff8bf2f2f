/** `ConfServlet`: `/conf`, the configuration that a daemon read, and the file of each value. */

import type { System } from '../../../core/plugin/index.ts';
import { json } from '../../../core/stdlib/java/index.ts';
import type { Configuration, Property } from '../conf/configuration.ts';
import type { HttpRequest, HttpResponse } from './http-server.ts';
import { escapeMarkup, webPage } from './web-page.ts';

/** Serves the configuration as XML, or as JSON if the client accepts that. `?name=` selects one property. */
export function confPage(
  sys: System,
  conf: Configuration,
  { query, headers: asked }: HttpRequest,
  headers: Readonly<Record<string, string>>,
): HttpResponse {
  const isJson = asked.get('accept')?.includes('application/json') ?? false;
  const type = isJson ? 'application/json;charset=utf-8' : 'text/xml;charset=utf-8';
  const name = query.get('name') ?? '';
  const all = [...conf.properties()];
  const chosen = name === '' ? all : all.filter((property) => property.name === name);
  if (chosen.length === 0) return webPage(sys, '', { status: 404, type, headers });
  if (!isJson) return webPage(sys, xmlOf(chosen), { type, headers });

  const records = chosen.map(({ name: key, value, isFinal, source: resource }) => ({
    key,
    value,
    isFinal,
    resource,
  }));
  const body = name === '' ? { properties: records } : { property: records[0] };
  return webPage(sys, json(body), { type, headers });
}

function xmlOf(properties: readonly Property[]): string {
  const lines = properties.map(({ name, value, isFinal, source }) => {
    const written = `<name>${escapeMarkup(name)}</name><value>${escapeMarkup(value)}</value>`;
    return `<property>${written}<final>${isFinal}</final><source>${source}</source></property>\n`;
  });
  return `<?xml version="1.0" encoding="UTF-8" standalone="no"?><configuration>\n${lines.join('')}</configuration>`;
}
