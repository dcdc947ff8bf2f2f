/**
 * Draws storms ahead of their runs, in an order that does not depend on the number of threads.
 *
 * The given storms of the opening come first, or alternate with regular storms. Those are drawn in turn from the
 * generators (`guides`), with a long outage after 4, 12, 24, … of them. A storm's index counts from 0 within this
 * queue. Its number counts from 1 across all shards.
 *
 * The opening's outages at events are expensive, and a plugin can declare any number of events. So they come last, and
 * get only a fixed share of the storms. Two cheap versions of each precede them: a brief one, and one with slow clients.
 *
 * Crashes at events begin at the same time, one after each regular storm. They take no turn from any other storm.
 */

import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { Shard } from '../../../report/reporter.ts';
import type { OpeningStorm, Storm } from './storm.ts';
import type { StormGenerator } from './storm-generator.ts';

/**
 * Storm N is generated once storm N − 32 has been evaluated, and storms are evaluated in order. This keeps the
 * result independent of the thread count, and keeps up to 32 threads busy.
 */
export const MAX_STORMS_IN_FLIGHT = 32;
/**
 * Storms for a custom service build on their immediate predecessors. So only `first` are in flight initially, and one
 * more after every `everyStorms` storms.
 */
const GROWING_FLIGHT = { first: 2, everyStorms: 16 };
/** Long outages are expensive, and there are few different ones. So the number of storms between two of them grows. */
const OUTAGE_GAP = { growth: 4, max: 100 };
/** During the opening of a simulated custom service, every nth storm is a regular one. */
const REGULAR_EVERY = 3;
/** After the rest of that opening, every nth storm is an outage at an event, or a cheap version of one. */
const EVENT_OUTAGE_EVERY = { cheap: 2, full: 4 };
const ONLY_SHARD: Shard = { index: 1, count: 1 };

interface QueueOptions {
  /** The total number of storms across all shards. The opening is among them, and is never cut short. */
  readonly runs: number;
  readonly seed: number;
  readonly shard: Shard | undefined;
  readonly isGuided: boolean;
  readonly hasOwnService: boolean;
  /** True if the storms run real processes, in which case none builds on another. */
  readonly isReal: boolean;
  /** The opening of all shards together. */
  readonly opening: readonly OpeningStorm[];
  /** True if the search must finish its opening before its time is up. Nothing then delays the faults at events. */
  readonly isOpeningUrgent?: boolean;
  /** How many storms this shard has already run. */
  readonly earlier: number;
}

interface NumberedStorm {
  readonly number: number;
  readonly storm: Storm;
  readonly isRegular: boolean;
}

/** Long outages and crashes at events are counted apart from the regular storms, which are the same without them. */
export class StormQueue {
  /** Storms that have been generated but not yet evaluated, keyed by index. */
  private readonly waiting = new Map<number, NumberedStorm>();
  private readonly openingLeft: OpeningStorm[];
  private readonly cheapOutagesLeft: Storm[];
  /** The opening's crashes at events, which are not in `openingLeft`. */
  private readonly crashesLeft: OpeningStorm[];
  private drawnCrashes = 0;
  private nextIndex = 0;
  private isAfterRegular = false;
  private readonly regular = { drawn: 0, judged: 0 };
  private readonly outages = { drawn: 0, nextAfterRegular: OUTAGE_GAP.growth };

  constructor(
    private readonly guides: readonly StormGenerator[],
    private readonly options: QueueOptions,
  ) {
    const share = shareOfOpening(options.opening, options.shard);
    this.crashesLeft = share.filter(({ isCrashAtEvent }) => isCrashAtEvent);
    const others = share.filter(({ isCrashAtEvent }) => !isCrashAtEvent);
    const postponed = others.filter((storm) => this.isPostponed(storm));
    this.openingLeft = [...others.filter((storm) => !this.isPostponed(storm)), ...postponed];
    this.cheapOutagesLeft = [
      ...postponed.map((outage) => guides[outage.subject]!.briefly(outage)),
      ...postponed.flatMap((outage) => guides[outage.subject]!.withSlowClients(outage) ?? []),
    ];
    this.drawAhead();
  }

  at(index: number): NumberedStorm | undefined {
    return this.waiting.get(index);
  }

  /** Call it once the guides have learnt from the storm. */
  markJudged(index: number): void {
    if (this.waiting.get(index)!.isRegular) this.regular.judged++;
    this.waiting.delete(index);
    this.drawAhead();
  }

  private get stormsInFlight(): number {
    if (!this.options.hasOwnService || this.options.isReal) return MAX_STORMS_IN_FLIGHT;
    const { first, everyStorms } = GROWING_FLIGHT;
    return Math.min(MAX_STORMS_IN_FLIGHT, first + Math.floor(this.regular.drawn / everyStorms));
  }

  private drawAhead(): void {
    const { regular, outages } = this;

    while (this.openingStormsLeft > 0 || this.nextNumber <= this.options.runs) {
      const crash = this.takeDueCrash();
      if (crash) {
        this.drawnCrashes++;
        this.enqueue(crash, { isRegular: false });
        continue;
      }
      if (!this.hasRoom) return;

      const regularBefore = regular.drawn;
      let storm: Storm | undefined;
      if (this.isOpeningDue) storm = this.takeOpening();
      else if (regular.drawn === outages.nextAfterRegular) storm = this.drawOutage();
      else storm = this.drawRegular();

      if (storm) this.enqueue(storm, { isRegular: regular.drawn > regularBefore });
    }
  }

  private enqueue(storm: Storm, { isRegular }: { isRegular: boolean }): void {
    this.waiting.set(this.nextIndex, { number: this.nextNumber, storm, isRegular });
    this.nextIndex++;
    this.isAfterRegular = isRegular;
  }

  /** The opening's crashes come first, and then those at the events that storms have shown since. */
  private takeDueCrash(): Storm | undefined {
    const [next] = this.openingLeft;
    const isTooEarly = next !== undefined && next.outageMs === undefined;
    if (isTooEarly) return undefined;

    const { isOpeningUrgent, isReal } = this.options;
    const isUrgent = isOpeningUrgent || isReal || !this.hasRunToSpare;
    if (this.crashesLeft.length > 0)
      return this.isAfterRegular || isUrgent ? this.crashesLeft.shift() : undefined;
    if (!this.isAfterRegular || !this.hasRunToSpare) return undefined;

    for (const guide of this.guides) {
      const crash = guide.crashAtEvent();
      if (crash) return crash;
    }
    return undefined;
  }

  private get openingStormsLeft(): number {
    return this.openingLeft.length + this.crashesLeft.length;
  }

  /** The opening builds on no other storm, so only regular storms have to wait for earlier ones. */
  private get hasRoom(): boolean {
    const { drawn, judged } = this.regular;
    if (this.isOpeningDue) return true;
    // The first regular storm builds on what the opening has reached so far.
    if (drawn === 0) return this.waiting.size < this.stormsInFlight;
    return drawn < judged + this.stormsInFlight;
  }

  private get isOpeningDue(): boolean {
    const { hasOwnService, isReal } = this.options;
    if (this.openingLeft.length === 0) return false;
    if (!hasOwnService || isReal || !this.hasRunToSpare) return true;

    const turn = this.nextIndex - this.drawnCrashes + 1;
    if (this.isInFirstPart) return turn % REGULAR_EVERY !== 0;
    return turn % EVENT_OUTAGE_EVERY[this.cheapOutagesLeft.length > 0 ? 'cheap' : 'full'] === 0;
  }

  /** No other storm takes the place of the opening in a search that has few `runs`. */
  private get hasRunToSpare(): boolean {
    const { earlier, runs } = this.options;
    return this.numberOf(earlier + this.nextIndex + this.openingStormsLeft) <= runs;
  }

  /** Whether the opening has more left than faults at events. */
  private get isInFirstPart(): boolean {
    const [next] = this.openingLeft;
    return next !== undefined && !this.isPostponed(next);
  }

  private isPostponed({ outageMs }: OpeningStorm): boolean {
    const { isReal, isOpeningUrgent } = this.options;
    return outageMs !== undefined && !isReal && !isOpeningUrgent;
  }

  private takeOpening(): Storm | undefined {
    const isCheapDue = !this.isInFirstPart && this.hasRunToSpare;
    return (isCheapDue ? this.cheapOutagesLeft.shift() : undefined) ?? this.openingLeft.shift();
  }

  private drawRegular(): Storm {
    const { seed, isGuided } = this.options;
    // The cheap storms of the opening come before the first long outage.
    if (this.isInFirstPart) this.outages.nextAfterRegular++;

    const index = this.regular.drawn++;
    const random = new RandomStream(seed, `storm/${this.numberOf(index)}`);
    return this.guides[index % this.guides.length]!.next(random, isGuided);
  }

  private drawOutage(): Storm | undefined {
    const { guides, outages } = this;
    const turn = this.numberOf(outages.drawn++) - 1;
    outages.nextAfterRegular += Math.min(OUTAGE_GAP.max, OUTAGE_GAP.growth * (outages.drawn + 1));
    const random = new RandomStream(this.options.seed, `outage/${turn}`);
    return guides[turn % guides.length]!.outage(Math.floor(turn / guides.length), random);
  }

  private get nextNumber(): number {
    return this.numberOf(this.options.earlier + this.nextIndex);
  }

  private numberOf(index: number): number {
    return stormNumber(index, this.options.shard);
  }
}

/** Numbers begin at 1, and the shards take them in turn. */
export function stormNumber(index: number, shard: Shard = ONLY_SHARD): number {
  return index * shard.count + shard.index;
}

/** The storms of the opening that this shard runs. */
export function shareOfOpening<S extends Storm>(opening: readonly S[], shard?: Shard): S[] {
  return opening.filter((_, at) => isInShard(at + 1, shard));
}

function isInShard(number: number, shard: Shard = ONLY_SHARD): boolean {
  return (number - shard.index) % shard.count === 0;
}
