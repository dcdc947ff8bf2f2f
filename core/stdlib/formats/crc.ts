/** A 32-bit CRC with a reflected polynomial, computed four bytes at a time ("slicing by four"). */

export class Crc {
  /** Four tables of 256 entries, for a byte that is followed by none, one, two and three more. */
  private readonly tables = new Int32Array(1_024);

  constructor(polynomial: number) {
    const { tables } = this;
    for (let byte = 0; byte < 256; byte++) {
      let crc = byte;
      for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1;
      tables[byte] = crc;
    }
    for (let at = 256; at < tables.length; at++) tables[at] = this.addByte(tables[at - 256]!, 0);
  }

  addByte(crc: number, byte: number): number {
    return (crc >>> 8) ^ this.tables[(crc ^ byte) & 0xff]!;
  }

  addBytes(before: number, bytes: Uint8Array, start = 0): number {
    const { tables } = this;
    let crc = before | 0;
    let at = start;
    for (; at + 4 <= bytes.length; at += 4) {
      crc ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
      crc =
        tables[768 + (crc & 0xff)]! ^
        tables[512 + ((crc >>> 8) & 0xff)]! ^
        tables[256 + ((crc >>> 16) & 0xff)]! ^
        tables[crc >>> 24]!;
    }

    for (; at < bytes.length; at++) crc = this.addByte(crc, bytes[at]!);
    return crc;
  }
}
