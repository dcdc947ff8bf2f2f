/** `PUT /ws/v1/cluster/apps/ID/state`: kills an application. */

import { hasKdc } from '../../../../core/plugin/kerberos.ts';
import {
  type DaemonProcess,
  type HttpRequest,
  type HttpResponse,
  JavaException,
  REST_ERROR,
  refusalPage,
} from '../../../hadoop-common/api.ts';
import { notFound, restResponse } from '../../web/responses.ts';
import type { ActiveServices } from '../active-services.ts';

const BAD_REQUEST = 'org.apache.hadoop.yarn.webapp.BadRequestException';
/** The default of `hadoop.http.staticuser.user`: the user of a request without `user.name`. */
const STATIC_USER = 'dr.who';

/** @throws JavaException NotFoundException, BadRequestException */
export function putAppState(
  { sys, conf }: DaemonProcess,
  { client, context }: ActiveServices,
  id: string,
  request: HttpRequest,
): HttpResponse {
  if (hasKdc(sys.disk))
    return refusalPage(sys, 'ResourceManager', 'a kill over REST with Kerberos');

  const type = request.headers.get('content-type') ?? '';
  if (!/^application\/(json|xml)\b/.test(type)) return REST_ERROR;

  const { state, diagnostics } = fieldsOf(new TextDecoder().decode(request.body), type);
  const application = context.applications.get(id);
  if (!application) throw notFound(`app with id: ${id} not found`);

  const current = () => restResponse(sys, request, { state: application.report.state });
  if (state === application.report.state) return current();
  if (state !== 'KILLED') {
    const message = "java.lang.Exception: Only 'KILLED' is allowed as a target state.";
    throw new JavaException(BAD_REQUEST, message);
  }

  const user =
    request.query.get('user.name') ?? conf.get('hadoop.http.staticuser.user') ?? STATIC_USER;
  const isDone = client.kill(application, `by user ${user}`, diagnostics);
  const response = current();
  if (isDone) return response;

  const url = `http://${request.headers.get('host')}${request.path}`;
  return { ...response, status: 202, headers: { ...response.headers, Location: url } };
}

/** @throws JavaException BadRequestException */
function fieldsOf(body: string, type: string): { state?: string; diagnostics?: string } {
  if (type.includes('xml')) {
    const field = (name: string) => new RegExp(`<${name}>([^<]*)</${name}>`).exec(body)?.[1];
    return { state: field('state'), diagnostics: field('diagnostics') };
  }
  try {
    const { state, diagnostics } = JSON.parse(body);
    return { state, diagnostics };
  } catch {
    throw new JavaException('javax.ws.rs.WebApplicationException', 'the body is no JSON object');
  }
}
