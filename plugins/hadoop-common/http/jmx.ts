/** `JMXJsonServlet`: `/jmx`, where monitoring reads the beans of a daemon. */

import type { System } from '../../../core/plugin/index.ts';
import { assumeBackport, assumeLaterValues, msg } from '../../../core/plugin/internal.ts';
import { jsonMembers, prettyJson } from '../../../core/stdlib/java/index.ts';
import type { HttpRequest, HttpResponse } from './http-server.ts';
import type { Bean } from './metrics.ts';
import { matchesObjectName, parseObjectName } from './object-name.ts';
import { webPage } from './web-page.ts';

/** Serves `/jmx`. Like Hadoop 3.3.6, responds with status 200 even to an invalid query. */
export function jmxPage(
  sys: System,
  beans: readonly Bean[],
  { query }: HttpRequest,
  options: {
    readonly headers?: Readonly<Record<string, string>>;
    /** Formats the JSON; by default as Hadoop does. */
    readonly write?: (value: object) => string;
  } = {},
): HttpResponse {
  const { headers, write = prettyJson } = options;
  return webPage(sys, write(answer(sys, beans, query)), {
    type: 'application/json; charset=utf8',
    headers: {
      ...headers,
      'Access-Control-Allow-Methods': 'GET',
      'Access-Control-Allow-Origin': '*',
    },
  });
}

function answer(sys: System, beans: readonly Bean[], query: HttpRequest['query']): object {
  const get = query.get('get');
  const [name = '', attribute, ...more] = get?.replace(/(?:::)+$/, '').split('::') ?? [];
  if (get !== undefined && (attribute === undefined || more.length > 0)) {
    return { result: 'ERROR', message: 'query format is not as expected.' };
  }

  const pattern = parseObjectName(get === undefined ? (query.get('qry') ?? '') : name);
  if (!pattern) return {};

  const chosen = beans.filter((bean) => matchesObjectName(pattern, bean.name));
  if (chosen.length === 0) {
    const what = msg`[real-daemon-may-such] the real daemon may have such a bean`;
    sys.caveat({ notModelled: `/jmx for ${query.get('qry') ?? name}`, what });
    return { beans: [] };
  }
  if (attribute === undefined) {
    // The server cannot know what its client looks for.
    sys.caveat({
      notModelled: msg`[part-of-jmx] Part of /jmx`,
      what: msg`[real-beans-have-more] the real daemon may have attributes that the response lacks`,
      isLenient: true,
      isMinor: true,
    });
    return { beans: chosen.map((bean) => wholeBean(sys, bean)) };
  }

  const found: object[] = [];
  for (const bean of chosen) {
    const value = new Map(jsonMembers(bean.attributes())).get(attribute) ?? undefined;
    if (value === undefined) {
      // The servlet stops at the first bean without the attribute.
      const message = `No attribute with name ${attribute} was found.`;
      return { beans: [...found, { ...headOf(bean), result: 'ERROR', message }] };
    }

    if (bean.backported?.includes(attribute)) assumeBackport(sys, attribute);
    found.push({ ...headOf(bean), [attribute]: value });
  }

  return { beans: found };
}

function wholeBean(sys: System, bean: Bean): object {
  const attributes = bean.attributes();
  if (bean.backported?.some((name) => name in attributes)) assumeLaterValues(sys, '/jmx');

  return { ...headOf(bean), ...attributes };
}

const headOf = ({ name, modelerType }: Bean) => ({ name, modelerType });
