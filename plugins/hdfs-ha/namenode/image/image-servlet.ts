/**
 * `ImageServlet`: serves images to bootstrapping NameNodes. Accepts images from checkpointers if
 * this NameNode is active or an observer and its own image is old enough.
 */

import type { System } from '../../../../core/plugin/index.ts';
import { ioError } from '../../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  type HAServiceState,
  type HttpRequest,
  type HttpResponse,
  kerberosUserOf,
  type Logger,
  refusalOfRequestor,
} from '../../../hadoop-common/api.ts';
import { finalizedName, isNameNodePrincipal, paddedTxId } from '../../../journalnode/api.ts';
import { isAdministrator } from '../../administrators.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { isMutantOn } from '../../mutants.ts';
import { traceOf } from '../../trace.ts';
import { type ImageKind, NNStorage } from '../storage/nn-storage.ts';
import { storageInfoParameter } from '../storage/storage-info.ts';
import type { FSImage } from './fs-image.ts';
import { md5Of } from './md5-file.ts';

const LOGGER = 'namenode.ImageServlet';
/** Fraction of the checkpoint period after which a new image is accepted. */
const RECENT_IMAGE_PRECISION = 0.75;

const FORBIDDEN = 403;
const CONFLICT = 409;
const GONE = 410;
const EXPECTATION_FAILED = 417;

export class ImageServlet {
  /** The txids of the images that are being received. */
  private readonly uploads = new Set<number>();

  constructor(
    private readonly sys: System,
    private readonly log: Logger,
    private readonly conf: Configuration,
    private readonly image: FSImage,
    private readonly state: () => HAServiceState,
  ) {}

  handle(request: HttpRequest): HttpResponse | Promise<HttpResponse> {
    if (!this.image.isLoaded) return this.refusalAtStart(request);

    const stranger = this.refusalOfStranger(request);
    if (stranger) return stranger;

    const mine = storageInfoParameter(this.image.storage.namespaceInfo);
    const theirs = request.query.get('storageInfo');
    if (theirs !== undefined && theirs !== mine) {
      this.log.warn(
        LOGGER,
        `Received an invalid request file transfer request from a secondary with storage info ${theirs}`,
      );
      const reason = `This namenode has storage info ${mine} but the secondary expected ${theirs}`;
      return { status: FORBIDDEN, reason };
    }
    return request.method === 'PUT' ? this.put(request) : this.get(request);
  }

  /** With Kerberos, only NameNodes, the SecondaryNameNode and administrators may transfer images. */
  private refusalOfStranger(request: HttpRequest): HttpResponse | undefined {
    const { sys, conf, log } = this;
    return refusalOfRequestor(sys, request, ({ principal, user }) => {
      const isPeer =
        principal === kerberosUserOf(sys)?.name || isNameNodePrincipal(sys, conf, principal);
      if (isPeer || (user !== undefined && isAdministrator(sys, conf, user))) return undefined;
      log.info(LOGGER, `ImageServlet rejecting: ${principal}`);
      const who = `${principal} at ${request.address}`;
      log.warn(LOGGER, `Received non-NN/SNN/administrator request for image or edits from ${who}`);
      const reason =
        'Only Namenode, Secondary Namenode, and administrators may access this servlet';
      return { status: FORBIDDEN, reason };
    });
  }

  private refusalAtStart({ method }: HttpRequest): HttpResponse {
    const reason =
      'NameNode initialization not yet complete. FSImage has not been set in the NameNode.';
    const failed = `${method === 'PUT' ? 'PutImage' : 'GetImage'} failed. ${ioError(reason).text}`;
    this.log.warn('server.HttpChannel', '/imagetransfer', ioError(failed));
    return { status: FORBIDDEN, reason };
  }

  private get(request: HttpRequest): HttpResponse {
    if (request.query.has('getedit')) return this.getEdits(request);

    const wanted = request.query.get('txid');
    const images = this.image.storage.images();
    const found =
      wanted === 'latest' ? images[0] : images.find(({ txid }) => String(txid) === wanted);
    if (found) {
      const name = `fsimage_${paddedTxId(found.txid)}`;
      const headers: Record<string, string> =
        wanted === 'latest' ? { 'X-Image-Edits-Name': name } : {};
      return { status: 200, headers, body: this.sys.disk.read(found.path) };
    }

    const reason = `GetImage failed. java.io.IOException: Could not find image with txid ${wanted}`;
    return { status: GONE, reason };
  }

  /** Serves a finalized edit log segment to a SecondaryNameNode. */
  private getEdits({ query }: HttpRequest): HttpResponse {
    const [start, end] = [Number(query.get('startTxId')), Number(query.get('endTxId'))];
    const found = this.image.storage.dirs
      .map((dir) => `${NNStorage.current(dir)}/${finalizedName(start, end)}`)
      .find((path) => this.sys.disk.exists(path));
    if (found !== undefined) return { status: 200, body: this.sys.disk.read(found) };
    const reason = `GetImage failed. java.io.IOException: No edits file for txid ${start}-${end}`;
    return { status: GONE, reason };
  }

  private async put({ query, body, address }: HttpRequest): Promise<HttpResponse> {
    const txid = Number(query.get('txid'));
    const kind = query.get('imageFile') === 'IMAGE_ROLLBACK' ? 'IMAGE_ROLLBACK' : 'IMAGE';
    const refusal = !isMutantOn(this.sys, 'accept-any-image') && this.refusal(txid, kind, address);
    if (refusal) return refusal;

    this.uploads.add(txid);
    try {
      await this.image.storage.writeCheckpoint(txid, body);
      const digest = md5Of(body);
      await this.image.acceptCheckpoint(txid, digest, kind);
      this.log.info(
        'namenode.TransferFsImage',
        `Downloaded file fsimage.ckpt_${paddedTxId(txid)} size ${body.length} bytes.`,
      );
      traceOf(this.sys).observe('checkpoint', { txid, digest, from: address });
      return { status: 200 };
    } finally {
      this.uploads.delete(txid);
    }
  }

  private refusal(txid: number, kind: ImageKind, address: string): HttpResponse | undefined {
    const state = this.state();
    if (state !== 'active' && state !== 'observer') {
      const reason = `Nameode ${this.sys.host.address} is currently not in a state which can accept uploads of new fsimages. State: ${state}`;
      return { status: EXPECTATION_FAILED, reason };
    }

    const newest = Math.max(...this.uploads);
    if (newest >= txid) {
      const other = `ImageRequest{txId=${newest}, address='${address}'}`;
      const reason = `Another checkpointer is already in the process of uploading a checkpoint made up to transaction ID ${other}`;
      return { status: CONFLICT, reason };
    }

    const last = this.image.storage.mostRecentCheckpoint;
    const periodMs = this.conf.read(hdfsKeys['dfs.namenode.checkpoint.period']);
    const expected = Math.round((periodMs / 1_000) * RECENT_IMAGE_PRECISION);
    const txns = this.conf.read(hdfsKeys['dfs.namenode.checkpoint.txns']);
    const since = Math.floor((this.sys.clock.wall() - last.wallMs) / 1_000);
    if (kind === 'IMAGE' && since < expected && txid - last.txid < txns) {
      const reason = `Rejecting a fsimage due to small time delta and txnid delta. Time since previous checkpoint is ${since} expecting at least ${expected} txnid delta since previous checkpoint is ${txid - last.txid} expecting at least ${txns}`;
      this.log.info(LOGGER, reason);
      return { status: CONFLICT, reason };
    }

    if (this.image.storage.images().some((image) => image.txid === txid && image.kind === kind)) {
      const reason = `Either current namenode has checkpointed or another checkpointer already uploaded an checkpoint for txid ${txid}`;
      this.log.info(LOGGER, reason);
      return { status: CONFLICT, reason };
    }
    return undefined;
  }
}
