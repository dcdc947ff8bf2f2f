/** Snapshot descriptions, and their encodings for znodes and for the `.snapshotinfo` file. */

import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import {
  type SnapshotDescription as SnapshotDescriptionMessage,
  SnapshotDescriptionSchema,
} from '../proto/hbase_pb.ts';
import type { Bytes } from './bytes.ts';
import { decodeWithMagic, encodeWithMagic } from './messages.ts';
import type { TableName } from './regions.ts';

/** Snapshot types, indexed by their protobuf enum number. */
export const SNAPSHOT_TYPES = ['DISABLED', 'FLUSH', 'SKIPFLUSH'] as const;
export type SnapshotType = (typeof SNAPSHOT_TYPES)[number];

export interface SnapshotDescription {
  readonly name: string;
  readonly table: TableName;
  readonly type: SnapshotType;
  readonly creationTime: number;
  /** 0 keeps the snapshot until somebody deletes it. */
  readonly ttlSeconds: number;
}

/** `ClientSnapshotDescriptionUtils.toString` */
export function snapshotText({ name, table, type, ttlSeconds }: SnapshotDescription): string {
  return `{ ss=${name} table=${table} type=${type} ttl=${ttlSeconds} }`;
}

export function isExpired({ creationTime, ttlSeconds }: SnapshotDescription, now: number): boolean {
  return ttlSeconds > 0 && creationTime + ttlSeconds * 1_000 < now;
}

/** The manifest format version (`SnapshotManifestV2`). */
const FORMAT = 2;

function messageOf({ name, table, type, creationTime, ttlSeconds }: SnapshotDescription) {
  return create(SnapshotDescriptionSchema, {
    name,
    table,
    creationTime: BigInt(creationTime),
    type: SNAPSHOT_TYPES.indexOf(type),
    version: FORMAT,
    ttl: BigInt(ttlSeconds),
  });
}

function snapshotOf(message: SnapshotDescriptionMessage): SnapshotDescription {
  const { name, table, type, creationTime, ttl } = message;
  return {
    name,
    table,
    type: SNAPSHOT_TYPES[type] ?? 'FLUSH',
    creationTime: Number(creationTime),
    ttlSeconds: Number(ttl),
  };
}

/** Encodes the contents of the `.snapshotinfo` file. */
export function encodeSnapshotFile(snapshot: SnapshotDescription): Uint8Array {
  return toBinary(SnapshotDescriptionSchema, messageOf(snapshot));
}

export function readSnapshotFile(content: Uint8Array): SnapshotDescription {
  return snapshotOf(fromBinary(SnapshotDescriptionSchema, content));
}

/** Encodes the data of a znode in `/hbase/online-snapshot/acquired`. */
export function encodeSnapshotZnode(snapshot: SnapshotDescription): Bytes {
  return encodeWithMagic(SnapshotDescriptionSchema, messageOf(snapshot));
}

/** Decodes a snapshot's znode. Returns undefined if the data is not a snapshot description. */
export function readSnapshot(content: Bytes): SnapshotDescription | undefined {
  const message = decodeWithMagic(SnapshotDescriptionSchema, content);
  return message && snapshotOf(message);
}
