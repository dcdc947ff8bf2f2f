/**
 * WebHDFS redirects: the NameNode sends reads and writes to a DataNode of its choice. The
 * redirect URL lists the parameters in alphabetical order, and fills in some defaults.
 */

import type { System } from '../../../core/plugin/index.ts';
import { ioError } from '../../../core/stdlib/java/index.ts';
import { kerberosUserOf } from '../../hadoop-common/api.ts';
import type { DatanodeManager } from '../namenode/blocks/datanode-manager.ts';
import { chooseTargets } from '../namenode/blocks/placement.ts';
import type { DatanodeId } from '../protocols/blocks.ts';
import { newToken } from './namenode-operations.ts';
import type { OperationRequest } from './operation.ts';
import { encodePath, WEBHDFS } from './parameters.ts';
import { fileNotFound } from './remote-exception.ts';

interface Redirected {
  /** Parameters that the DataNode gets, and their defaults. */
  readonly passes: Readonly<Record<string, string | undefined>>;
  /** Whether a DataNode with a replica of the file is preferred, as for reads and appends. */
  readonly reads: boolean;
}

const REDIRECTED: Readonly<Record<string, Redirected>> = {
  'GET OPEN': { passes: { buffersize: undefined, length: undefined, offset: '0' }, reads: true },
  'GET GETFILECHECKSUM': { passes: {}, reads: true },
  'PUT CREATE': {
    passes: {
      blocksize: undefined,
      buffersize: undefined,
      createflag: '',
      createparent: 'true',
      overwrite: 'false',
      permission: undefined,
      replication: undefined,
      unmaskedpermission: undefined,
    },
    reads: false,
  },
  'POST APPEND': { passes: { buffersize: undefined }, reads: true },
};

export interface RedirectContext {
  readonly sys: System;
  readonly datanodes: DatanodeManager;
  /** The nameservice, or the address of a non-HA NameNode. */
  readonly authority: string;
}

/** Undefined for operations that the NameNode answers itself. @throws JavaException */
export async function redirection(
  method: string,
  asked: OperationRequest,
  redirects: RedirectContext,
): Promise<string | undefined> {
  const { op, parameters } = asked;
  const redirected = REDIRECTED[`${method} ${op}`];
  if (!redirected) return undefined;

  const holder = redirected.reads ? await holderOf(asked) : undefined;
  const { hostName, infoPort } = holder ?? anyNode(asked, redirects);
  const path = WEBHDFS + encodePath(parameters.path);
  const values = [
    ['op', op],
    await credentials(asked, redirects.sys),
    ['namenoderpcaddress', redirects.authority],
    ...Object.entries(redirected.passes).map(([name, usual]) => [
      name,
      parameters.text(name) ?? usual,
    ]),
  ];
  const query = values.flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`));
  return `http://${hostName}:${infoPort}${path}?${query.join('&')}`;
}

/** The credentials for the redirect URL. With Kerberos, a delegation token, since DataNodes accept no tickets. */
async function credentials(
  asked: OperationRequest,
  sys: System,
): Promise<[string, string | undefined]> {
  const { parameters } = asked;
  if (!kerberosUserOf(sys)) return ['user.name', parameters.user];
  return ['delegation', parameters.text('delegation') ?? (await newToken(asked))];
}

/** The first DataNode with the wanted block; undefined for an empty file or a directory. */
async function holderOf(asked: OperationRequest): Promise<DatanodeId | undefined> {
  const { op, parameters, src, namenode, call } = asked;
  const status = await namenode.getFileInfo({ src }, call);
  if (!status) throw fileNotFound(`File ${src} not found.`);

  const { length } = status;
  const offset = op === 'OPEN' ? (parameters.number('offset') ?? 0) : Math.max(0, length - 1);
  if (offset < 0 || (offset >= length && length > 0)) {
    const range = `Offset=${offset} out of the range [0, ${length})`;
    throw ioError(`${range}; ${op}, path=${src}`);
  }
  if (length === 0) return undefined;

  const located = await namenode.getBlockLocations({ src, offset, length: 1 }, call);
  const [block] = located?.blocks ?? [];
  if (!block) return undefined;

  const [holder] = block.locations;
  if (holder) return holder;
  throw ioError('No active nodes contain this block');
}

function anyNode({ call }: OperationRequest, { sys, datanodes }: RedirectContext): DatanodeId {
  const [target] = chooseTargets(datanodes, sys.random('NamenodeWebHdfsMethods'), {
    replicas: 1,
    writer: call.address,
    excluded: new Set(),
    chosen: [],
    blockSize: 0,
  });
  if (target) return target.node.registration;
  const advice = 'suggest to check cluster health. excludeDatanodes=null';
  throw ioError(`Failed to find datanode, ${advice}`);
}
