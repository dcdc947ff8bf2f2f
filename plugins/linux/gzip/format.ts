/** The gzip file format (RFC 1952): members, each with a header, a DEFLATE stream and a checksum. */

import { joinBytes } from '../../../core/plugin/internal.ts';
import { NotModelled } from '../lib/errors.ts';
import { BitReader, DamagedData } from './bits.ts';
import { deflate } from './deflate.ts';
import { inflate } from './inflate.ts';

/** The magic number, the method, no flags, no time, and Unix. */
const HEADER = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3];
const FLAGS = { checksum: 2, extra: 4, name: 8, comment: 16 };
const CRC_POLYNOMIAL = 0xedb88320;

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === HEADER[0] && bytes[1] === HEADER[1];
}

export function compress(data: Uint8Array): Uint8Array {
  const trailer = new DataView(new ArrayBuffer(8));
  trailer.setUint32(0, crc32(data), true);
  trailer.setUint32(4, data.length, true);
  return joinBytes([Uint8Array.from(HEADER), deflate(data), new Uint8Array(trailer.buffer)]);
}

/** @throws DamagedData, NotModelled */
export function expand(bytes: Uint8Array): Uint8Array {
  if (bytes.length < 2) throw new DamagedData('unexpected end of file');
  if (!isGzip(bytes)) throw new DamagedData('not in gzip format');

  const reader = new BitReader(bytes);
  const members: Uint8Array[] = [];
  while (isGzip(reader.rest())) members.push(readMember(reader));
  if (reader.rest().length > 0) throw new NotModelled('other data after the compressed data');
  return joinBytes(members);
}

function readMember(reader: BitReader): Uint8Array {
  skipHeader(reader);
  const data = inflate(reader);
  if (reader.bits(32) !== crc32(data)) throw new DamagedData('invalid compressed data--crc error');
  if (reader.bits(32) !== data.length)
    throw new DamagedData('invalid compressed data--length error');
  return data;
}

function skipHeader(reader: BitReader): void {
  const flags = HEADER.map(() => reader.bits(8))[3]!;
  const skipText = () => {
    while (reader.bits(8) !== 0);
  };

  if (flags & FLAGS.extra) reader.bits(8 * reader.bits(16));
  if (flags & FLAGS.name) skipText();
  if (flags & FLAGS.comment) skipText();
  if (flags & FLAGS.checksum) reader.bits(16);
}

let crcTable: Int32Array | undefined;

function crc32(data: Uint8Array): number {
  crcTable ??= Int32Array.from({ length: 256 }, (_, byte) => {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? CRC_POLYNOMIAL : 0);
    return crc;
  });

  let crc = -1;
  for (const byte of data) crc = (crc >>> 8) ^ crcTable[(crc ^ byte) & 0xff]!;
  return ~crc >>> 0;
}
