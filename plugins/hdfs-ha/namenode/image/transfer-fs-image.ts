/** `TransferFsImage`: transfers images between NameNodes over HTTP. */

import type { System } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  httpGet,
  httpPut,
  type Logger,
  type NetAddress,
} from '../../../hadoop-common/api.ts';
import type { NamespaceInfo, RemoteEditLog } from '../../../journalnode/api.ts';
import { checkDownload, paddedTxId, transferOptions } from '../../../journalnode/api.ts';
import type { NameNodeCore } from '../server/core.ts';
import type { ImageKind } from '../storage/nn-storage.ts';
import { storageInfoParameter } from '../storage/storage-info.ts';

const LOGGER = 'namenode.TransferFsImage';

/** `TransferFsImage.TransferResult` by HTTP status. Any other status is an error. */
const RESULTS = {
  200: 'SUCCESS',
  409: 'OLD_TRANSACTION_ID_FAILURE',
  417: 'NOT_ACTIVE_NAMENODE_FAILURE',
} as const;

type TransferResult = (typeof RESULTS)[keyof typeof RESULTS];

/** The web server of another NameNode, and the namespace that it must have. */
interface Peer {
  readonly http: NetAddress;
  readonly info: NamespaceInfo;
}

const servletUrl = ({ host, port }: NetAddress) => `http://${host}:${port}/imagetransfer`;

/** `downloadImageToStorage`: returns the image. @throws JavaException */
export async function downloadImage(
  core: NameNodeCore,
  { http, info }: Peer,
  txid: number,
  forStandby: boolean,
): Promise<Uint8Array> {
  const { sys, log, node } = core;
  const url = `${servletUrl(http)}?getimage=1&txid=${txid}&storageInfo=${storageInfoParameter(info)}&bootstrapstandby=${forStandby}`;
  const { body } = await download(sys, log, node.conf, url);
  log.info(LOGGER, `Downloaded file fsimage.ckpt_${paddedTxId(txid)} size ${body.length} bytes.`);
  return body;
}

/** Returns the newest image with its file name. @throws JavaException */
export async function downloadLatestImage(
  sys: System,
  log: Logger,
  conf: Configuration,
  from: NetAddress,
): Promise<{ readonly url: string; readonly name: string; readonly image: Uint8Array }> {
  const url = `${servletUrl(from)}?getimage=1&txid=latest`;
  const { body, headers } = await download(sys, log, conf, url);
  return { url, name: headers.get('x-image-edits-name') ?? '', image: body };
}

/** `downloadEditsToStorage`: returns one segment. @throws JavaException */
export async function downloadEdits(
  { sys, log, node }: NameNodeCore,
  { http, info }: Peer,
  { startTxId, endTxId }: RemoteEditLog,
): Promise<Uint8Array> {
  const url = `${servletUrl(http)}?getedit=1&startTxId=${startTxId}&endTxId=${endTxId}&storageInfo=${storageInfoParameter(info)}`;
  const { body } = await download(sys, log, node.conf, url);
  const name = `edits_tmp_${paddedTxId(startTxId)}-${paddedTxId(endTxId)}_${paddedTxId(Math.floor(sys.clock.monotonic()))}`;
  log.info(LOGGER, `Downloaded file ${name} size 0 bytes.`);
  return body;
}

async function download(sys: System, log: Logger, conf: Configuration, url: string) {
  log.info(LOGGER, `Opening connection to ${url}`);
  const response = await httpGet(sys, url, transferOptions(conf, 'dfs.image.transfer.timeout'));
  checkDownload(url, response);
  return response;
}

/** Sends an image to a NameNode. @throws JavaException if it is unreachable or fails */
export async function uploadImage(
  { sys, log, node }: NameNodeCore,
  { http, info }: Peer,
  txid: number,
  image: Uint8Array,
  kind: ImageKind = 'IMAGE',
): Promise<TransferResult> {
  const base = `http://${http.host}:${http.port}`;
  const start = sys.clock.monotonic();
  const url = `${base}/imagetransfer?txid=${txid}&imageFile=${kind}&File-Length=${image.length}&storageInfo=${storageInfoParameter(info)}`;
  const options = transferOptions(node.conf, 'dfs.image.transfer.timeout');
  const { status, reason } = await httpPut(sys, url, image, options);
  const result = RESULTS[status as keyof typeof RESULTS];
  if (!result) {
    throw ioError(
      `Image uploading failed, status: ${status}, url: ${base}/imagetransfer, message: ${reason}`,
    );
  }
  if (result !== 'SUCCESS') return result;

  const seconds = (sys.clock.monotonic() - start) / 1_000;
  log.info(
    LOGGER,
    `Uploaded image with txid ${txid} to namenode at ${base} in ${seconds.toFixed(3)} seconds`,
  );
  return result;
}
