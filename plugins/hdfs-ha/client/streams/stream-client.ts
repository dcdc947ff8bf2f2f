/** The types and time-outs that the file streams of a client share. */

import type { Configuration, HadoopKey } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import type { KeyedTimeout } from '../../transfer/channel.ts';

/** The file that a pipeline writes. */
export interface WrittenFile {
  readonly src: string;
  readonly fileId: number;
  readonly blockSize: number;
  readonly replication: number;
  /** The addresses of the DataNodes that new blocks should be on. */
  readonly favoredNodes?: readonly string[] | undefined;
}

export const STREAMER_LOG = 'hdfs.DataStreamer';

/** `FSDataOutputStream`: an open file. */
export interface FileOutput {
  /** @throws JavaException the error that closed the stream */
  write(bytes: Uint8Array): Promise<void>;
  /** Waits until new readers can see the written data. @throws JavaException */
  hflush(): Promise<void>;
  /** Waits until the data is on the disks of the DataNodes. @throws JavaException */
  hsync(): Promise<void>;
  /** @throws JavaException if the stream has failed or the file cannot be completed */
  close(): Promise<void>;
  /** Drops the stream without flushing. Unacknowledged data may be lost, and the file stays open at the NameNode. */
  abort(): void;
  /** Calls `handler` as soon as the stream fails, even between writes. Not for erasure-coded files. */
  onBroken?(handler: (why: Error) => void): void;
  /** Reports each DataNode that fails. Not for erasure-coded files. */
  onLost?(handler: (address: string, uuid: string) => void): void;
  /** Keeps new blocks off these DataNodes. Not for erasure-coded files. */
  exclude?(uuids: readonly string[]): void;
  /** The DataNodes of the current pipeline. Not for erasure-coded files. */
  dataNodeUuids?(): readonly string[];
}

/** `HdfsConstants.READ_TIMEOUT_EXTENSION`, `WRITE_TIMEOUT_EXTENSION`, per DataNode. */
const EXTENSION_MS = 5_000;

/** The time-out for a pipeline grows with its number of DataNodes. */
function pipelineTimeout(key: HadoopKey<number>) {
  return ({ conf }: { readonly conf: Configuration }, nodes: number): KeyedTimeout => ({
    ms: conf.read(key) + EXTENSION_MS * nodes,
    key: key.name,
  });
}

export const readTimeout = pipelineTimeout(hdfsKeys['dfs.client.socket-timeout']);
export const writeTimeout = pipelineTimeout(hdfsKeys['dfs.datanode.socket.write.timeout']);
