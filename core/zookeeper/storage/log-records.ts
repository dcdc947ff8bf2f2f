/**
 * The file format of the transaction log (`FileHeader`, `FileTxnLog`): a header, then records that
 * each consist of an Adler-32 checksum, a length, the payload and the byte `B`.
 */

import { type JuteReader, JuteUnderflow, type JuteWriter } from '../protocol/jute.ts';
import { adler32 } from '../tree/checksum.ts';

/** `ZKLG` in ASCII. */
export const LOG_MAGIC = 0x5a4b4c47;
export const LOG_VERSION = 2;
export const LOG_HEADER_LENGTH = 16;
const END_OF_RECORD = 0x42; // B

export interface LogHeader {
  /** {@link LOG_MAGIC} in a valid log. */
  readonly magic: number;
  readonly version: number;
  readonly dbid: bigint;
}

/** A record without its end mark. */
export interface LogRecord {
  /** The checksum as stored in the file. Verify it with {@link isSound}. */
  readonly checksum: bigint;
  /** Null if the stored length is -1, which servers never write. */
  readonly bytes: Uint8Array | null;
}

/** @throws JuteUnderflow */
export function readLogHeader(input: JuteReader): LogHeader {
  return { magic: input.int(), version: input.int(), dbid: input.long() };
}

export function writeLogHeader(output: JuteWriter, header: LogHeader): void {
  output.int(header.magic);
  output.int(header.version);
  output.long(header.dbid);
}

/** Reads the next record. Returns undefined at end of file or where the zero padding starts. @throws JuteError */
export function readRecord(input: JuteReader): LogRecord | undefined {
  try {
    const record = { checksum: input.long(), bytes: input.buffer() };
    return record.bytes?.length === 0 ? undefined : record;
  } catch (error) {
    if (error instanceof JuteUnderflow) return undefined;
    throw error;
  }
}

/** Checks the end mark of a record. @throws JuteUnderflow */
export function readEndOfRecord(input: JuteReader): boolean {
  return input.byte() === END_OF_RECORD;
}

export function isSound(checksum: bigint, bytes: Uint8Array): boolean {
  return BigInt(adler32(bytes)) === checksum;
}

/** Writes a complete record. Pass `checksum` to preserve a corrupt checksum instead of computing it. */
export function writeRecord(output: JuteWriter, bytes: Uint8Array, checksum?: bigint): void {
  if (checksum === undefined) output.longNumber(adler32(bytes));
  else output.long(checksum);
  output.buffer(bytes);
  output.byte(END_OF_RECORD);
}
