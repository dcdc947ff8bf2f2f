/** `GetJournalEditServlet`: serves and downloads segments over HTTP. */

import type { System } from '../../../core/plugin/index.ts';
import {
  type Configuration,
  type HttpOptions,
  type HttpRequest,
  type HttpResponse,
  httpGet,
  JavaException,
  loggerOf,
  refusalOfRequestor,
} from '../../hadoop-common/api.ts';
import { listEditLogs } from '../edits/edit-log-file.ts';
import { journalKeys } from '../keys.ts';
import type { NamespaceInfo } from '../protocol.ts';
import type { JNStorage } from './jn-storage.ts';
import { isNameNodePrincipal } from './namenode-principals.ts';

export const JOURNAL_PATH = '/getJournal';

export interface SegmentQuery extends Omit<NamespaceInfo, 'blockPoolId'> {
  readonly journalId: string;
  readonly segmentTxId: number;
  readonly inProgressOk: boolean;
}

/** `http://192.168.0.2:8480/getJournal?jid=mycluster&segmentTxId=1&…` */
export function segmentUrl(server: string, query: SegmentQuery): string {
  const { layoutVersion, namespaceId, cTime, clusterId } = query;
  const storageInfo = encodeURIComponent([layoutVersion, namespaceId, cTime, clusterId].join(':'));
  return `${server}${JOURNAL_PATH}?jid=${query.journalId}&segmentTxId=${query.segmentTxId}&storageInfo=${storageInfo}&inProgressOk=${query.inProgressOk}`;
}

/** With Kerberos, only the configured NameNodes and other JournalNodes get segments. */
export function refusalOfStranger(
  sys: System,
  conf: Configuration,
  request: HttpRequest,
): HttpResponse | undefined {
  return refusalOfRequestor(sys, request, ({ principal, user }, ownUser) => {
    if (user === ownUser || isNameNodePrincipal(sys, conf, principal)) return undefined;
    const text = `Received non-NN/JN request for edits from ${request.address}`;
    loggerOf(sys).warn('server.GetJournalEditServlet', text);
    return { status: 403, reason: 'Only Namenode and another JournalNode may access this servlet' };
  });
}

export function serveSegment(sys: System, storage: JNStorage, request: HttpRequest): HttpResponse {
  const [, namespaceId, , clusterId] = (request.query.get('storageInfo') ?? '').split(':');
  const mine = storage.identity;
  if (Number(namespaceId) !== mine?.namespaceId || clusterId !== mine.clusterId) {
    return {
      status: 403,
      reason: `This node has namespaceId '${mine?.namespaceId ?? 0} and clusterId '${mine?.clusterId ?? ''}' but the requesting node expected '${namespaceId}' and '${clusterId}'`,
    };
  }

  const segmentTxId = Number(request.query.get('segmentTxId'));
  const inProgressOk = request.query.get('inProgressOk') === 'true';
  const file = listEditLogs(sys, storage.current).find(
    ({ firstTxId, inProgress }) => firstTxId === segmentTxId && (inProgressOk || !inProgress),
  );
  if (!file) return { status: 404, reason: `No edit log found starting at txid ${segmentTxId}` };
  return { status: 200, body: sys.disk.read(file.path) };
}

/** Uses the value of `timeoutKey` as the time-out for both connecting and reading. */
export function transferOptions(
  conf: Configuration,
  timeoutKey: 'dfs.image.transfer.timeout' | 'dfs.edit.log.transfer.timeout',
): HttpOptions {
  const timeoutMs = conf.read(journalKeys[timeoutKey]);
  return { connectTimeoutMs: timeoutMs, readTimeoutMs: timeoutMs, timeoutKey, negotiates: true };
}

/** @throws JavaException */
export async function fetchSegment(
  sys: System,
  url: string,
  options: HttpOptions,
): Promise<Uint8Array> {
  const response = await httpGet(sys, url, options);
  checkDownload(url, response);
  return response.body;
}

/** @throws JavaException HttpGetFailedException */
export function checkDownload(
  url: string,
  { status, reason }: Pick<HttpResponse, 'status' | 'reason'>,
): void {
  if (status === 200) return;
  throw new JavaException(
    'org.apache.hadoop.hdfs.server.common.HttpGetFailedException',
    `Image transfer servlet at ${url} failed with status code ${status}\nResponse message:\n${reason}`,
  );
}

/** Downloads a segment and syncs it to disk. Leaves no partial file on failure. @throws JavaException, SystemError */
export async function downloadSegment(
  sys: System,
  url: string,
  path: string,
  options: HttpOptions,
): Promise<number> {
  const bytes = await fetchSegment(sys, url, options);
  try {
    sys.disk.write(path, bytes);
    await sys.disk.fsync(path);
  } catch (error) {
    if (sys.disk.exists(path)) sys.disk.remove(path);
    throw error;
  }
  return bytes.length;
}
