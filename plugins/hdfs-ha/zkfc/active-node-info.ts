/** `ActiveNodeInfo` of `HAZKInfo.proto`: the data in the election's lock and breadcrumb znodes. */

import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

export interface ActiveNodeInfo {
  readonly nameserviceId: string;
  readonly namenodeId: string;
  readonly hostname: string;
  readonly port: number;
  readonly zkfcPort: number;
}

/** The protobuf fields in field-number order, starting at 1. The first three are strings. */
const FIELDS = ['nameserviceId', 'namenodeId', 'hostname', 'port', 'zkfcPort'] as const;
const wireTypeOf = (number: number) => (number <= 3 ? WireType.LengthDelimited : WireType.Varint);

export function encodeActiveNodeInfo(info: ActiveNodeInfo): Uint8Array {
  const out = new BinaryWriter();
  for (const [at, name] of FIELDS.entries()) {
    const value = info[name];
    out.tag(at + 1, wireTypeOf(at + 1));
    if (typeof value === 'string') out.string(value);
    else out.int32(value);
  }
  return out.finish();
}

/** Undefined for an invalid message; all fields are required. */
export function decodeActiveNodeInfo(bytes: Uint8Array): ActiveNodeInfo | undefined {
  const info: Record<string, string | number> = {};
  try {
    const input = new BinaryReader(bytes);
    while (input.pos < input.len) {
      const [number, type] = input.tag();
      const name = FIELDS[number - 1];
      if (!name || type !== wireTypeOf(number)) input.skip(type, number);
      else info[name] = type === WireType.Varint ? input.int32() : input.string();
    }
  } catch {
    // The reader throws various errors for truncated or invalid data.
    return undefined;
  }

  return FIELDS.every((name) => name in info) ? (info as unknown as ActiveNodeInfo) : undefined;
}

/** The text format of protocol buffers: `nameserviceId: "hdfs-cluster"`, one field per line. */
export function activeNodeInfoText(info: ActiveNodeInfo): string {
  return FIELDS.map((name) => `${name}: ${JSON.stringify(info[name])}\n`).join('');
}
