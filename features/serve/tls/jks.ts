/**
 * Reads Java key stores (JKS), so that the files of real servers can be used unchanged.
 *
 * A file has a magic number, a version, the number of entries, the entries, and a SHA-1 digest that depends on the
 * password. An entry has a kind, an alias and a date, followed by a trusted certificate or by a key with its chain.
 */

import { createHash } from 'node:crypto';
import { partsOf } from '../../../core/zookeeper/tls/der.ts';

export interface JavaStore {
  /** The first private key (PKCS#8) and its certificate chain, leaf first. All in DER. */
  readonly key: Uint8Array | undefined;
  readonly chain: readonly Uint8Array[];
  readonly trusted: readonly Uint8Array[];
}

const MAGIC = 0xfeedfeed;
const MAGIC_BYTES = 4;
const DATE_BYTES = 8;
/** The length of a key's salt, and also of a SHA-1 digest. */
const SALT_BYTES = 20;
/** The fixed text that Java includes in the file's digest. */
const WHITENER = 'Mighty Aphrodite';
const PRIVATE_KEY = 1;

export const isJks = (bytes: Buffer): boolean =>
  bytes.length > MAGIC_BYTES && bytes.readUInt32BE(0) === MAGIC;

/** Parses a JKS file. Returns undefined if the password is wrong. @throws RangeError for a damaged file */
export function readJks(bytes: Buffer, password: string): JavaStore | undefined {
  const secret = Buffer.from(password, 'utf16le').swap16();
  const digestOffset = bytes.length - SALT_BYTES;
  const digest = sha1(secret, Buffer.from(WHITENER), bytes.subarray(0, digestOffset));
  if (!digest.equals(bytes.subarray(digestOffset))) return undefined;

  const input = new ByteReader(bytes);
  const version = input.skip(MAGIC_BYTES).readInt();

  const readCertificate = () => {
    // Skip the certificate's type, such as `X.509`.
    if (version > 1) input.skip(input.readShort());
    return input.readBytes(input.readInt());
  };

  let key: Uint8Array | undefined;
  let chain: readonly Uint8Array[] = [];
  const trusted: Uint8Array[] = [];

  for (let entriesLeft = input.readInt(); entriesLeft > 0; entriesLeft--) {
    const kind = input.readInt();
    // Skip the alias and the date.
    input.skip(input.readShort()).skip(DATE_BYTES);

    if (kind !== PRIVATE_KEY) {
      trusted.push(readCertificate());
      continue;
    }

    const encrypted = input.readBytes(input.readInt());
    const certificates = Array.from({ length: input.readInt() }, readCertificate);
    if (key !== undefined) continue;

    const [_algorithm, encryptedData] = partsOf(encrypted);
    key = decryptKey(Buffer.from(encryptedData!.content), secret);
    if (key === undefined) return undefined;

    chain = certificates;
  }

  return { key, chain, trusted };
}

/** Decrypts a private key. JKS uses a SHA-1 key stream, and appends a SHA-1 checksum. */
function decryptKey(encrypted: Buffer, secret: Buffer): Buffer | undefined {
  const body = encrypted.subarray(SALT_BYTES, encrypted.length - SALT_BYTES);
  const plain = Buffer.alloc(body.length);
  let mask = encrypted.subarray(0, SALT_BYTES);
  for (let at = 0; at < body.length; at++) {
    if (at % SALT_BYTES === 0) mask = sha1(secret, mask);
    plain[at] = body[at]! ^ mask[at % SALT_BYTES]!;
  }
  return sha1(secret, plain).equals(encrypted.subarray(-SALT_BYTES)) ? plain : undefined;
}

function sha1(...parts: readonly Uint8Array[]): Buffer {
  const hash = createHash('sha1');
  for (const part of parts) hash.update(part);
  return hash.digest();
}

class ByteReader {
  private at = 0;

  constructor(private readonly bytes: Buffer) {}

  skip(count: number): this {
    this.at += count;
    return this;
  }

  readShort(): number {
    return this.bytes.readUInt16BE(this.advance(2));
  }

  readInt(): number {
    return this.bytes.readInt32BE(this.advance(4));
  }

  readBytes(count: number): Uint8Array {
    const start = this.advance(count);
    return this.bytes.subarray(start, start + count);
  }

  /** Moves past `count` bytes, and returns the offset at which they start. */
  private advance(count: number): number {
    const start = this.at;
    this.skip(count);
    return start;
  }
}
