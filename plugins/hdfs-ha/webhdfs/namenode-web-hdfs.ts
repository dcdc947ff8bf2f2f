/** `/webhdfs/v1` of a NameNode: the file system for programs without Hadoop's libraries. */

import type { System } from '../../../core/plugin/index.ts';
import { msg, recordRefusal } from '../../../core/plugin/internal.ts';
import { json } from '../../../core/stdlib/java/index.ts';
import {
  FRAMES,
  type HttpRequest,
  type HttpResponse,
  JAVA,
  JavaException,
  noteProxyUser,
  webPage,
} from '../../hadoop-common/api.ts';
import { serveClients } from '../namenode/namesystem/client-protocol.ts';
import type { NameNodeParts } from '../namenode/server/parts.ts';
import { ABSENT_OPERATIONS, OPERATIONS } from './namenode-operations.ts';
import type { OperationRequest } from './operation.ts';
import { invalid, WebHdfsParameters } from './parameters.ts';
import { redirection } from './redirect.ts';
import { remoteException, statusOfError } from './remote-exception.ts';
import { NotAuthenticated, webUserOf } from './web-login.ts';

const DESTRUCTIVE_OPERATIONS = ['DELETE', 'RENAME', 'TRUNCATE', 'CONCAT', 'CREATE'];
const IGNORED = ['renameoptions', 'excludedatanodes', 'createflag'];

const JSON_TYPE = 'application/json';
const NO_CONTENT = { type: 'application/octet-stream', headers: FRAMES } as const;

export async function serveWebHdfs(
  parts: NameNodeParts,
  request: HttpRequest,
): Promise<HttpResponse> {
  const { sys } = parts.core;
  try {
    return await answer(parts, request);
  } catch (error) {
    if (error instanceof NotAuthenticated) return error.page(request);
    if (!(error instanceof JavaException)) throw error;
    return jsonPage(sys, remoteException(error), statusOfError(error));
  }
}

async function answer(parts: NameNodeParts, request: HttpRequest): Promise<HttpResponse> {
  const { core, context, namesystem } = parts;
  const { sys, node } = core;
  const { method, address } = request;
  const parameters = new WebHdfsParameters(request);
  const op = parameters.text('op')?.toUpperCase() ?? 'NULL';
  const operation = OPERATIONS[method]?.[op];
  const user = webUserOf(parts, request, parameters);

  const proxyUser = parameters.text('doas');
  if (proxyUser !== undefined && proxyUser !== user) noteProxyUser(sys, 'doas', proxyUser);

  if (context.state === 'initializing') {
    throw new JavaException(JAVA.retriable, 'Namenode is in startup mode');
  }

  for (const name of IGNORED.filter((key) => parameters.text(key))) {
    const what = msg`[answer-without] it is ignored, so the response is unchanged`;
    sys.caveat({ notModelled: msg`[webhdfs] ${name} of WebHDFS`, what });
  }

  if (DESTRUCTIVE_OPERATIONS.includes(op)) sys.publish({ hasUnreportedDeletions: true });

  const asked: OperationRequest = {
    op,
    parameters,
    src: parameters.src,
    namenode: serveClients(namesystem),
    call: { user, address, clientId: '', callId: -1, retryCount: 0, principal: user },
    service: `${sys.net.resolve(node.rpc.host)}:${node.rpc.port}`,
    clientName: `DFSClient_${sys.random('NamenodeWebHdfsMethods').int(0, 2 ** 31)}`,
  };

  const { host, port } = node.rpc;
  const location = await redirection(method, asked, {
    sys,
    datanodes: namesystem.blocks.datanodes,
    authority: node.haEnabled ? (node.nameserviceId ?? host) : `${host}:${port}`,
  });
  if (location !== undefined) {
    if (parameters.is('noredirect')) return jsonPage(sys, json({ Location: location }));
    const headers = { ...FRAMES, Location: location };
    return webPage(sys, '', { ...NO_CONTENT, status: 307, headers });
  }
  if (!operation) throw unknown(sys, method, op);

  const result = await operation(asked);
  if (!result) return webPage(sys, '', NO_CONTENT);
  return jsonPage(sys, typeof result === 'string' ? result : json(result));
}

function unknown(sys: System, method: HttpRequest['method'], op: string): JavaException {
  if (op === 'NULL') return new JavaException(JAVA.unsupported, `op=${op} is not supported`);
  if (ABSENT_OPERATIONS[method]?.includes(op)) {
    return new JavaException(JAVA.unsupported, recordRefusal(sys, 'WebHDFS', `op=${op}`));
  }
  return invalid('op', `${op} is not a valid ${method} operation.`);
}

function jsonPage(sys: System, body: string, status = 200): HttpResponse {
  return webPage(sys, body, { type: JSON_TYPE, status, headers: FRAMES });
}
