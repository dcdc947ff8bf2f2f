/**
 * Transactions in proposals and in the log (`org.apache.zookeeper.txn`): a header, the change, and
 * an optional digest of the resulting tree. Proposals and the log share the same serialized bytes.
 */

import { type Codec, JuteError, JuteReader, JuteWriter } from './jute.ts';
import { Op } from './opcodes.ts';
import {
  bool,
  buffer,
  type DecodedValue,
  int,
  list,
  long,
  longNumber,
  presentText,
  record,
  text,
  texts,
} from './record.ts';
import { acls } from './records.ts';

/** `time` is the leader's wall clock, in milliseconds. */
export const TxnHeader = record({
  clientId: long,
  cxid: int,
  zxid: long,
  time: longNumber,
  type: int,
});
export type TxnHeader = DecodedValue<typeof TxnHeader>;

/** The path of a created or deleted node. Rejects a path without `/`, on which the real server fails. */
const pathWithParent: Codec<string> = {
  read(input) {
    const path = input.presentText();
    if (!path.includes('/')) throw new JuteError(`A path without a parent: ${path}`);
    return path;
  },
  write: presentText.write,
};

/** The ephemeral znodes that a closeSession deletes. The field is absent if `closeSessionTxn.enabled=false`. */
const ephemerals: Codec<readonly string[]> = {
  read: (input) => (input.remaining > 0 ? input.strings() : []),
  write: texts.write,
};

const creation = { path: pathWithParent, data: buffer, acl: acls } as const;
const Create = record({ ...creation, ephemeral: bool, parentCVersion: int });
const CreateContainer = record({ ...creation, parentCVersion: int });
const CreateTtl = record({ ...creation, parentCVersion: int, ttlMs: long });
const Delete = record({ path: pathWithParent });
/** `version` is the new version. */
const SetData = record({ path: presentText, data: buffer, version: int });
const SetAcl = record({ path: presentText, acl: acls, version: int });
/** A version check, which occurs only inside a multi and changes nothing. */
const CheckVersion = record({ path: text, version: int });
const CreateSession = record({ timeoutMs: int });
const CloseSession = record({ paths: ephemerals });
/** A rejected write: uses a zxid and changes nothing. */
const ErrorTxn = record({ err: int });

type Of<T extends number, C> = { readonly type: T } & DecodedValue<C>;

export type CreateTxn = Of<typeof Op.create | typeof Op.create2, typeof Create>;
export type SetDataTxn = Of<typeof Op.setData | typeof Op.reconfig, typeof SetData>;

export type SingleTxn =
  | CreateTxn
  | Of<typeof Op.createContainer, typeof CreateContainer>
  | Of<typeof Op.createTTL, typeof CreateTtl>
  | Of<typeof Op.delete | typeof Op.deleteContainer, typeof Delete>
  | SetDataTxn
  | Of<typeof Op.setACL, typeof SetAcl>
  | Of<typeof Op.check, typeof CheckVersion>
  | Of<typeof Op.error, typeof ErrorTxn>;

interface MultiTxn {
  readonly type: typeof Op.multi;
  readonly txns: readonly SingleTxn[];
}

export type Txn =
  | SingleTxn
  | Of<typeof Op.createSession, typeof CreateSession>
  | Of<typeof Op.closeSession, typeof CloseSession>
  | MultiTxn;

const SINGLE: ReadonlyMap<number, Codec<unknown>> = new Map<number, Codec<unknown>>([
  [Op.create, Create],
  [Op.create2, Create],
  [Op.createContainer, CreateContainer],
  [Op.createTTL, CreateTtl],
  [Op.delete, Delete],
  [Op.deleteContainer, Delete],
  [Op.setData, SetData],
  [Op.reconfig, SetData],
  [Op.setACL, SetAcl],
  [Op.check, CheckVersion],
  [Op.error, ErrorTxn],
]);

/** The codec for each transaction type, including the types that are not allowed in a multi. */
const RECORDS = new Map([
  ...SINGLE,
  [Op.createSession, CreateSession] as const,
  [Op.closeSession, CloseSession] as const,
]);

/** `TxnDigest`: the sum of the digests of all nodes after the transaction. */
export interface TxnDigest {
  readonly version: number;
  readonly treeDigest: number;
}

export interface TxnEntry {
  readonly header: TxnHeader;
  readonly txn: Txn;
  readonly digest: TxnDigest | undefined;
}

function writeTxn(output: JuteWriter, txn: Txn): void {
  if (txn.type !== Op.multi) return RECORDS.get(txn.type)?.write(output, txn);
  output.vector(txn.txns, (_, inner) => {
    const body = new JuteWriter();
    writeTxn(body, inner);
    InnerRecord.write(output, { type: inner.type, data: body.finish() });
  });
}

/** An undecoded transaction of a multi (`org.apache.zookeeper.txn.Txn`). */
const InnerRecord = record({ type: int, data: buffer });
const innerRecords = list(InnerRecord);

/** Returns the undecoded transactions of a multi. @throws JuteError */
export function readInnerRecords(input: JuteReader): readonly DecodedValue<typeof InnerRecord>[] {
  return innerRecords.read(input);
}

/** @throws JuteError for an unknown type */
export function readTxn(input: JuteReader, type: number): Txn {
  if (type !== Op.multi) return readRecord(RECORDS, input, type) as Txn;
  const txns = readInnerRecords(input).map((inner) => {
    if (inner.data === null) throw new JuteError('A multi holds a transaction without a body');
    return readRecord(SINGLE, new JuteReader(inner.data), inner.type) as SingleTxn;
  });
  return { type, txns };
}

function readRecord(
  records: ReadonlyMap<number, Codec<unknown>>,
  input: JuteReader,
  type: number,
): object {
  const codec = records.get(type);
  // The literal `%d` is intended: the real server's message has it too.
  if (codec === undefined) throw new JuteError(`Unsupported Txn with type=%d${type}`);
  return { type, ...(codec.read(input) as object) };
}

/** Writes header, record and digest, as they are proposed and logged. */
export function writeTxnEntry(output: JuteWriter, entry: TxnEntry): void {
  TxnHeader.write(output, entry.header);
  writeTxn(output, entry.txn);
  if (entry.digest === undefined) return;
  output.int(entry.digest.version);
  output.longNumber(entry.digest.treeDigest);
}

/** Reverses {@link writeTxnEntry}. @throws JuteError */
export function readTxnEntry(bytes: Uint8Array): TxnEntry {
  const input = new JuteReader(bytes);
  const header = TxnHeader.read(input);
  const txn = readTxn(input, header.type);
  const digest =
    input.remaining >= 12 ? { version: input.int(), treeDigest: input.longNumber() } : undefined;
  return { header, txn, digest };
}

export function readEntryType(bytes: Uint8Array): number {
  return new JuteReader(bytes, 28).int();
}

/** Reads the zxid from a serialized transaction without decoding the rest. */
export function readEntryZxid(bytes: Uint8Array): bigint {
  return new JuteReader(bytes, 12).long();
}
