/** The input and the result of a WebHDFS operation. */

import type { RpcCall, RpcImplementation } from '../../hadoop-common/api.ts';
import type { ClientProtocol } from '../protocols/client-protocol.ts';
import type { WebHdfsParameters } from './parameters.ts';

export interface OperationRequest {
  readonly op: string;
  readonly parameters: WebHdfsParameters;
  /** {@link WebHdfsParameters.src} */
  readonly src: string;
  readonly namenode: RpcImplementation<ClientProtocol>;
  readonly call: RpcCall;
  /** `DFSClient_…`, for operations that need a lease. */
  readonly clientName: string;
  /** Address of the NameNode in delegation tokens. */
  readonly service: string;
}

/** The response body: an object to serialize, a string that is already JSON, or nothing. */
type Answer = object | string | null | void;
export type Operation = (asked: OperationRequest) => Answer | Promise<Answer>;
