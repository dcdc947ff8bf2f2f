/** `createHash` and `hash` of Node's `crypto`, for the algorithms that the simulated software uses. */

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { Bytes } from './bytes.ts';

const ALGORITHMS = { md5, sha1, sha256, sha512 };

type Sum = ReturnType<(typeof ALGORITHMS)['sha256']['create']>;

export function createHash(algorithm: string): Hash {
  const known = ALGORITHMS[algorithm.replace('-', '').toLowerCase() as keyof typeof ALGORITHMS];
  if (!known) throw new Error(`the hash ${algorithm} is not available in a browser`);
  return new Hash(known.create() as unknown as Sum);
}

export function hash(
  algorithm: string,
  data: string | Uint8Array,
  encoding = 'hex',
): Bytes | string {
  const sum = createHash(algorithm).update(data);
  return encoding === 'buffer' ? sum.digest() : sum.digest(encoding);
}

class Hash {
  constructor(private readonly sum: Sum) {}

  update(data: string | Uint8Array): this {
    this.sum.update(typeof data === 'string' ? new TextEncoder().encode(data) : data);
    return this;
  }

  copy(): Hash {
    return new Hash(this.sum.clone());
  }

  digest(): Bytes;
  digest(encoding: string): string;
  digest(encoding?: string): Bytes | string {
    const bytes = new Bytes(this.sum.digest());
    return encoding === undefined ? bytes : bytes.toString(encoding);
  }
}
