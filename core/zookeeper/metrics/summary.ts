/** The kinds of metrics: counters, summaries with and without percentiles, and sets of them by key. */

import { concurrentMapOrder, javaDouble, type RawJson } from '../../stdlib/java/index.ts';

export type MetricValue = string | number | RawJson;

/** An average as the server prints it: a double, rounded to four digits. */
export function roundedAverage(sum: number, count: number): RawJson {
  return javaDouble(count === 0 ? 0 : Math.round((sum / count) * 10_000) / 10_000);
}
export type MetricLine = readonly [name: string, value: MetricValue];

export interface Metric {
  /** Returns name and value pairs, named as in `mntr` but without the `zk_` prefix. */
  lines(): Iterable<MetricLine>;
  /** The Prometheus type. */
  readonly kind: 'counter' | 'summary';
  samples(): readonly (readonly [suffix: string, value: number])[];
  reset(): void;
}

export class CounterMetric implements Metric {
  readonly kind = 'counter';
  value = 0;

  constructor(private readonly name: string) {}

  add(count = 1): void {
    this.value += count;
  }

  reset(): void {
    this.value = 0;
  }

  lines(): MetricLine[] {
    return [[this.name, this.value]];
  }

  samples() {
    return [['', this.value]] as const;
  }
}

/** Average, minimum, maximum, count and sum of integers. */
export class Summary implements Metric {
  readonly kind = 'summary';
  count = 0;
  sum = 0;
  min = 0;
  max = 0;

  constructor(protected readonly name: string) {}

  /** Adds a sample, rounded down, since Java's clock reports whole milliseconds. */
  add(value: number): void {
    const whole = Math.floor(value);
    if (this.count === 0 || whole < this.min) this.min = whole;
    if (this.count === 0 || whole > this.max) this.max = whole;
    this.count++;
    this.sum += whole;
  }

  reset(): void {
    this.count = 0;
    this.sum = 0;
    this.min = 0;
    this.max = 0;
  }

  lines(): MetricLine[] {
    const { name, count, sum, min, max } = this;
    return [
      [`avg_${name}`, roundedAverage(sum, count)],
      [`min_${name}`, min],
      [`max_${name}`, max],
      [`cnt_${name}`, count],
      [`sum_${name}`, sum],
    ];
  }

  samples() {
    const { count, sum } = this;
    return [
      ['_count', count],
      ['_sum', sum],
    ] as const;
  }
}

/** The size of the reservoir from which percentiles are computed. */
const RESERVOIR = 4_096;

/** A summary that also reports p50, p95, p99 and p999, computed by reservoir sampling. */
export class PercentileSummary extends Summary {
  /** Empty while all samples are equal, as they stay for most metrics. */
  private reservoir: number[] = [];

  private get isConstant(): boolean {
    return this.min === this.max;
  }

  override add(value: number): void {
    const { min: sameValue, isConstant: wasConstant } = this;
    super.add(value);
    if (this.isConstant) return;
    const { count } = this;
    if (wasConstant) this.reservoir = new Array(Math.min(count - 1, RESERVOIR)).fill(sameValue);
    const place = count <= RESERVOIR ? count - 1 : Math.floor(pseudoRandom(count) * count);
    if (place < RESERVOIR) this.reservoir[place] = Math.floor(value);
  }

  override reset(): void {
    super.reset();
    this.reservoir = [];
  }

  override lines(): MetricLine[] {
    const sorted = this.isConstant ? [this.min] : [...this.reservoir].sort((a, b) => a - b);
    const rank = (quantile: number) => Math.round(quantileOf(sorted, quantile));
    return [
      ...super.lines(),
      [`p50_${this.name}`, rank(0.5)],
      [`p95_${this.name}`, rank(0.95)],
      [`p99_${this.name}`, rank(0.99)],
      [`p999_${this.name}`, rank(0.999)],
    ];
  }
}

/** Hashes `count` to a deterministic pseudo-random number in [0, 1), using MurmurHash3's finalizer. */
function pseudoRandom(count: number): number {
  let bits = Math.imul(count ^ (count >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return ((bits ^ (bits >>> 16)) >>> 0) / 0x1_0000_0000;
}

/** Computes a quantile by Hyndman and Fan's definition 6: the k-th of n samples is the quantile k / (n + 1). */
function quantileOf(sorted: readonly number[], quantile: number): number {
  const rank = Math.min(Math.max(quantile * (sorted.length + 1), 1), sorted.length);
  const [low = 0, high = 0] = [sorted[Math.floor(rank) - 1], sorted[Math.ceil(rank) - 1]];
  return low + (rank % 1) * (high - low);
}

export class MetricSet<M extends Metric> implements Metric {
  private readonly members = new Map<string, M>();

  constructor(
    private readonly name: string,
    private readonly make: (name: string) => M,
  ) {}

  get kind(): Metric['kind'] {
    return this.make('').kind;
  }

  samples() {
    return [...this.members].flatMap(([key, member]) =>
      member.samples().map(([suffix, value]) => [`${suffix}{key="${key}",}`, value] as const),
    );
  }

  of(key: string): M {
    let member = this.members.get(key);
    if (member === undefined) {
      member = this.make(`${key}_${this.name}`);
      this.members.set(key, member);
    }
    return member;
  }

  reset(): void {
    for (const member of this.members.values()) member.reset();
  }

  *lines(): Generator<MetricLine> {
    for (const key of concurrentMapOrder([...this.members.keys()])) yield* this.of(key).lines();
  }
}
