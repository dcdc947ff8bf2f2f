/** Encodes and decodes the data of znodes and `hbase:meta` cells: the prefix `PBUF`, then a protobuf message. */

import {
  create,
  type DescMessage,
  fromBinary,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from '@bufbuild/protobuf';
import {
  MasterSchema,
  MetaRegionServerSchema,
  type RegionInfo as RegionInfoMessage,
  RegionInfoSchema,
  type ServerName as ServerNameMessage,
  TableStateSchema,
} from '../proto/hbase_pb.ts';
import { type Bytes, bytesOf, bytesOfText, rawBytes, textOfBytes } from './bytes.ts';
import { regionInfo, serverAddress, tableNameOf, tableParts } from './names.ts';
import type { RegionInfo, RegionState, ServerName } from './regions.ts';
import { REGION_STATES } from './regions.ts';
import { TABLE_STATES, type TableState } from './tables.ts';

const MAGIC = 'PBUF';

/** Encodes a protobuf message after the prefix `PBUF`. */
export function encodeWithMagic<D extends DescMessage>(
  schema: D,
  fields: MessageInitShape<D>,
): Bytes {
  return MAGIC + bytesOf(toBinary(schema, create(schema, fields)));
}

/** Decodes the result of {@link encodeWithMagic}. Undefined for other data. */
export function decodeWithMagic<D extends DescMessage>(
  schema: D,
  data: Bytes,
): MessageShape<D> | undefined {
  if (!data.startsWith(MAGIC)) return undefined;
  try {
    return fromBinary(schema, rawBytes(data.slice(MAGIC.length)));
  } catch {
    // Treat any error as invalid data, because the protobuf reader throws several different types.
    return undefined;
  }
}

/**
 * `RecoverableZooKeeper.appendMetaData`: prefixes the content with the writer's id, so that the writer can
 * recognize its own write after a lost reply. `identifier` is like `master:16000`; the salt has 8 bytes.
 */
export function znodeData(identifier: string, salt: Uint8Array, content: Bytes): Uint8Array {
  const writer = bytesOfText(identifier) + bytesOf(salt);
  const length = new Uint8Array(4);
  new DataView(length.buffer).setInt32(0, writer.length);
  return rawBytes(`\xff${bytesOf(length)}${writer}${content}`);
}

/** The data of a znode without the header that HBase puts before it. */
export function znodeContent(data: Uint8Array): Bytes {
  if (data[0] !== 0xff || data.length < 5) return bytesOf(data);
  const length = new DataView(data.buffer, data.byteOffset).getInt32(1);
  return bytesOf(data.subarray(5 + length));
}

/** The fields of a `ServerName` message. */
export function serverNameFields(name: ServerName) {
  const { host, port, startCode } = serverAddress(name);
  return { hostName: host, port, startCode: BigInt(startCode) };
}

export function serverNameOf({ hostName, port, startCode }: ServerNameMessage): ServerName {
  return `${hostName},${port},${startCode}`;
}

/** `/hbase/master` and `/hbase/backup-masters/…` */
export function masterContent(server: ServerName, infoPort: number): Bytes {
  return encodeWithMagic(MasterSchema, {
    master: serverNameFields(server),
    rpcVersion: 0,
    infoPort,
  });
}

export function readMaster(content: Bytes): ServerName | undefined {
  const server = decodeWithMagic(MasterSchema, content)?.master;
  return server && serverNameOf(server);
}

/** `/hbase/meta-region-server` */
export function metaLocationContent(name: ServerName, state: RegionState): Bytes {
  const server = serverNameFields(name);
  return encodeWithMagic(MetaRegionServerSchema, {
    server,
    rpcVersion: 0,
    state: REGION_STATES[state],
  });
}

/** Parses the meta location znode. Returns undefined unless `hbase:meta` is open. */
export function readMetaLocation(content: Bytes): ServerName | undefined {
  const location = decodeWithMagic(MetaRegionServerSchema, content);
  if (!location?.server || location.state !== REGION_STATES.OPEN) return undefined;
  return serverNameOf(location.server);
}

/** Encodes a table state without `PBUF`, as in the `table:state` cell. `/hbase/table/…` adds the prefix. */
export function tableStateMessage(state: TableState): Bytes {
  const message = create(TableStateSchema, { state: TABLE_STATES.indexOf(state) });
  return bytesOf(toBinary(TableStateSchema, message));
}

export function readTableState(message: Bytes): TableState | undefined {
  return TABLE_STATES[fromBinary(TableStateSchema, rawBytes(message)).state];
}

/** `info:regioninfo` */
export function regionInfoContent(region: RegionInfo): Bytes {
  return encodeWithMagic(RegionInfoSchema, regionInfoMessage(region));
}

export function regionInfoMessage(region: RegionInfo): RegionInfoMessage {
  const [namespace, qualifier] = tableParts(region.tableName);
  return create(RegionInfoSchema, {
    regionId: BigInt(region.regionId),
    tableName: {
      namespace: rawBytes(bytesOfText(namespace)),
      qualifier: rawBytes(bytesOfText(qualifier)),
    },
    startKey: rawBytes(region.startKey),
    endKey: rawBytes(region.endKey),
    offline: region.offline,
    split: region.split,
    replicaId: 0,
  });
}

export function readRegionInfo(content: Bytes): RegionInfo | undefined {
  const message = decodeWithMagic(RegionInfoSchema, content);
  return message && regionOfMessage(message);
}

export function regionOfMessage(message: RegionInfoMessage): RegionInfo | undefined {
  if (!message.tableName) return undefined;
  const { namespace, qualifier } = message.tableName;
  const place = {
    tableName: tableNameOf(textOfBytes(bytesOf(namespace)), textOfBytes(bytesOf(qualifier))),
    startKey: bytesOf(message.startKey),
    endKey: bytesOf(message.endKey),
    regionId: Number(message.regionId),
  };
  return regionInfo(place, { offline: message.offline, split: message.split });
}
