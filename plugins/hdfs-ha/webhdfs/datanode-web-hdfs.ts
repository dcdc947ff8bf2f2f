/** `WebHdfsHandler`: a DataNode reads and writes files for clients that a NameNode has redirected to it. */

import type { System } from '../../../core/plugin/index.ts';
import { illegalArgument, json } from '../../../core/stdlib/java/index.ts';
import {
  type Configuration,
  commonKeys,
  type HttpRequest,
  type HttpResponse,
  ioException,
  JAVA,
  JavaException,
  kerberosUserOf,
  loggerOf,
  RpcClient,
} from '../../hadoop-common/api.ts';
import { DFSClient } from '../client/dfs-client.ts';
import { fileChecksum } from '../client/file-checksum.ts';
import { DFSInputStream } from '../client/streams/dfs-input-stream.ts';
import { DFSOutputStream } from '../client/streams/dfs-output-stream.ts';
import type { FileOutput } from '../client/streams/stream-client.ts';
import { hdfsKeys } from '../keys/index.ts';
import { HDFS_EXCEPTION } from '../namenode/namesystem/exceptions.ts';
import { WebHdfsParameters } from './parameters.ts';
import { remoteException, statusOfError } from './remote-exception.ts';
import { tokenOf } from './web-login.ts';

const FILE_PERMISSION = 0o644;
/** The padded length of a checksum: Hadoop prints the whole buffer, including unused bytes. */
const CHECKSUM_HEX_DIGITS = 64;
const ANY_ORIGIN = { 'Access-Control-Allow-Origin': '*' } as const;
const JSON_TYPE = { 'Content-Type': 'application/json; charset=utf-8' } as const;

interface DataRequest {
  readonly request: HttpRequest;
  readonly parameters: WebHdfsParameters;
  readonly src: string;
  readonly client: DFSClient;
}

const OPERATIONS: Readonly<Record<string, (asked: DataRequest) => Promise<HttpResponse>>> = {
  async 'PUT CREATE'({ request, parameters, src, client }) {
    const { conf } = client;
    const stream = await DFSOutputStream.create(client, src, {
      ...parameters.createModes(FILE_PERMISSION),
      overwrite: parameters.is('overwrite'),
      createParent: parameters.is('createparent', true),
      replication: parameters.number('replication') ?? conf.read(hdfsKeys['dfs.replication']),
      blockSize: parameters.number('blocksize') ?? conf.read(hdfsKeys['dfs.blocksize']),
    });
    await store(stream, request.body);
    const Location = `hdfs://${client.authority}${src}`;
    return { status: 201, headers: { Location, ...ANY_ORIGIN } };
  },
  async 'POST APPEND'({ request, src, client }) {
    await store(await DFSOutputStream.append(client, src), request.body);
    return { status: 200 };
  },
  async 'GET OPEN'({ parameters, src, client }) {
    const stream = await DFSInputStream.open(client, src);
    const offset = parameters.number('offset') ?? 0;
    const body = await stream.read(offset, parameters.number('length'));
    const type = { 'Content-Type': 'application/octet-stream' };
    const headers = { 'Access-Control-Allow-Methods': 'GET', ...ANY_ORIGIN, ...type };
    return { status: 200, headers, body };
  },
  async 'GET GETFILECHECKSUM'({ src, client }) {
    const status = await client.namenode.getFileInfo({ src });
    if (!status) throw new JavaException(JAVA.fileNotFound, `File does not exist: ${src}`);
    const { algorithm, bytes } = await fileChecksum(await DFSInputStream.open(client, src), status);
    const padded = bytes.padEnd(CHECKSUM_HEX_DIGITS, '0');
    const FileChecksum = { algorithm, bytes: padded, length: bytes.length / 2 };
    return { status: 200, headers: JSON_TYPE, body: json({ FileChecksum }) };
  },
};

export async function serveWebHdfsData(
  sys: System,
  conf: Configuration,
  request: HttpRequest,
): Promise<HttpResponse> {
  const { method, target, address } = request;
  const log = (status: number) =>
    loggerOf(sys).info('datanode.webhdfs', `${address} ${method} ${target} ${status}`);
  try {
    const response = await answer(sys, conf, request);
    log(response.status);
    return response;
  } catch (error) {
    const thrown = ioException(error);
    // The request log records 500 for every error, whatever status is sent.
    log(500);
    return { status: statusOfError(thrown), headers: JSON_TYPE, body: remoteException(thrown) };
  }
}

async function answer(
  sys: System,
  conf: Configuration,
  request: HttpRequest,
): Promise<HttpResponse> {
  const parameters = new WebHdfsParameters(request);
  const op = parameters.text('op')?.toUpperCase() ?? 'null';
  const operation = OPERATIONS[`${request.method} ${op}`];
  if (!operation) throw illegalArgument(`Invalid operation ${op}`);

  const authority = parameters.text('namenoderpcaddress');
  if (authority === undefined) throw illegalArgument('java.net.UnknownHostException: null');

  const user = tokenHolder(sys, conf, parameters) ?? parameters.user;
  const usual = conf.read(commonKeys['hadoop.http.staticuser.user']);
  const client = new DFSClient(sys, conf, authority, new RpcClient(sys, conf, user ?? usual));
  try {
    return await operation({ request, parameters, src: parameters.src, client });
  } finally {
    client.close();
  }
}

/** The user of the request's delegation token; undefined without Kerberos. @throws JavaException if it has none */
function tokenHolder(sys: System, conf: Configuration, parameters: WebHdfsParameters) {
  const self = kerberosUserOf(sys, conf);
  if (!self) return undefined;
  const text = parameters.text('delegation');
  if (text !== undefined) return self.holding(tokenOf(text));
  throw new JavaException(HDFS_EXCEPTION.illegalArgument, 'Invalid argument, newValue is null');
}

async function store(stream: FileOutput, bytes: Uint8Array): Promise<void> {
  if (bytes.length > 0) await stream.write(bytes);
  await stream.close();
}
