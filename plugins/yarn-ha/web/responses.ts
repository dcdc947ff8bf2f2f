/** Responses of YARN's web servers, with the headers that Jetty adds. */

import type { System } from '../../../core/plugin/index.ts';
import { json } from '../../../core/stdlib/java/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  JavaException,
  webPage,
} from '../../hadoop-common/api.ts';
import { marshalXml } from './marshal.ts';

/** Defined separately from HDFS's header, because YARN spells the header name differently. */
export const FRAME_OPTIONS_HEADER = { 'X-Frame-Options': 'SAMEORIGIN' } as const;

export function plainText(
  sys: System,
  status: number,
  body: string,
  more: Readonly<Record<string, string>> = {},
): HttpResponse {
  return webPage(sys, body, { status, headers: { ...FRAME_OPTIONS_HEADER, ...more } });
}

/** A record or an exception, as JSON or, if the client accepts only that, as XML. */
export function restResponse(
  sys: System,
  { headers: asked }: HttpRequest,
  content: object,
): HttpResponse {
  const status = content instanceof JavaException ? statusOf(content) : 200;
  const value = content instanceof JavaException ? remote(content) : content;
  if (asked.get('accept')?.includes('application/xml')) {
    const type = 'application/xml; charset=utf-8';
    return webPage(sys, marshalXml(value), { type, status, headers: FRAME_OPTIONS_HEADER });
  }
  const type = 'application/json;charset=utf-8';
  return webPage(sys, json(value), { type, status, headers: FRAME_OPTIONS_HEADER });
}

const NOT_FOUND = 'org.apache.hadoop.yarn.webapp.NotFoundException';

export function notFound(message: string): JavaException {
  return new JavaException(NOT_FOUND, `java.lang.Exception: ${message}`);
}

const statusOf = ({ javaClass }: JavaException): number => (javaClass === NOT_FOUND ? 404 : 400);

function remote({ javaClass, message }: JavaException): object {
  const exception = javaClass.slice(javaClass.lastIndexOf('.') + 1);
  return { RemoteException: { exception, message, javaClassName: javaClass } };
}
