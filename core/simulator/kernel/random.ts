/**
 * One random stream per label, such as `m1/QuorumPeerMain/election`, so an extra draw affects no other stream.
 * For the same reason, a packet's jitter and loss come from a hash of its identity, not from a stream.
 */

import { hash } from 'node:crypto';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

type Generator = ReturnType<typeof xoroshiro128plus>;

const MILLION = 1_000_000;

export class RandomStream {
  /** Created lazily, because many streams are never used. */
  private lazyGenerator: Generator | undefined;

  constructor(
    private readonly seed: number,
    private readonly label: string,
  ) {}

  private get generator(): Generator {
    if (this.lazyGenerator) return this.lazyGenerator;
    const digest = hash('sha256', `${this.seed}/${this.label}`, 'buffer');
    this.lazyGenerator = xoroshiro128plus(digest.readInt32LE(0));
    return this.lazyGenerator;
  }

  /** An integer from `min` to `max`, inclusive. */
  int(min: number, max: number): number {
    return uniformInt(this.generator, min, max);
  }

  chance(ppm: number): boolean {
    return this.int(0, MILLION - 1) < ppm;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.int(0, items.length - 1)]!;
  }

  shuffle<T>(items: readonly T[]): T[] {
    const shuffled = [...items];
    for (let last = shuffled.length - 1; last > 0; last--) {
      const drawn = this.int(0, last);
      [shuffled[last], shuffled[drawn]] = [shuffled[drawn]!, shuffled[last]!];
    }
    return shuffled;
  }

  bytes(length: number): Uint8Array {
    const { generator } = this;
    const bytes = new Uint8Array(length);
    // Storing into the byte array keeps the low 8 bits, which gives the same value as `int(0, 255)`.
    for (let at = 0; at < length; at++) bytes[at] = generator.next();
    return bytes;
  }
}

/** Hashes `identity` (integers below 2^31) to an integer in [0, `bound`), using MurmurHash3's finalizer. */
export function hashToInt(bound: number, ...identity: number[]): number {
  let mixed = 0x9747b28c;
  for (const part of identity) {
    mixed ^= part;
    mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
    mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
    mixed ^= mixed >>> 16;
  }
  return (mixed >>> 0) % bound;
}
