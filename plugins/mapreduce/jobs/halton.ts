/**
 * The Halton sequence (Halton, 1960), with which `pi` samples a square evenly. The coordinates of point n are
 * n in base 2 and in base 3, with the digits mirrored at the radix point.
 */

/** How many of the points from `after + 1` to `after + count` are inside the circle. */
export function pointsInside(after: number, count: number): number {
  const [xs, ys] = [coordinates(2, 12, after + 1, count), coordinates(3, 8, after + 1, count)];
  let inside = 0;
  for (let at = 0; at < count; at++) {
    const x = xs[at]! - 0.5;
    const y = ys[at]! - 0.5;
    if (x * x + y * y <= 0.25) inside++;
  }
  return inside;
}

function mirrored(n: number, base: number): number {
  return n === 0 ? 0 : ((n % base) + mirrored(Math.floor(n / base), base)) / base;
}

/** One coordinate of `count` consecutive points. Uses a lookup table for the lowest `digits` digits, for speed. */
function coordinates(base: number, digits: number, first: number, count: number): Float64Array {
  const size = base ** digits;
  const ends = Float64Array.from({ length: size }, (_, n) => mirrored(n, base));
  const all = new Float64Array(count);
  for (let at = -(first % size); at < count; at += size) {
    const shared = mirrored(first + at, base);
    for (let n = Math.max(0, -at); n < size && at + n < count; n++) all[at + n] = shared + ends[n]!;
  }
  return all;
}
