/**
 * Decides on the next storm. Runs are deterministic, so a storm that begins like an earlier one comes to
 * the same moments, and can strike in the rarest of them.
 */

import type { RandomStream } from '../../kernel/random.ts';
import type { Moment, Reach } from '../../scenario/run/reach.ts';
import type { Subject } from '../subject.ts';
import { isWithinBudget } from './budget.ts';
import { asTrap } from './deck.ts';
import {
  durationOf,
  faultsOf,
  IF_POSSIBLE,
  isOwn,
  type Move,
  type Plain,
  RESTART,
  type Storm,
} from './storm.ts';

/** A kind of moment, such as the change of a NameNode to `active`. */
interface Lead {
  /** How many storms have struck in it. */
  tried: number;
  /** By the kind of the fault before it: the storm that came to it soonest. */
  readonly witnesses: Map<string | undefined, { readonly storm: Storm; readonly moment: Moment }>;
}

const MOST_KEPT = 500;
/** After so many storms over the budget, one without faults is played. */
const MOST_DRAWS = 200;
/** A fault in the lead of a later moment would hardly meet the fault before it. */
const LONGEST_DELAY_MS = 120_000;

export class Guide {
  private readonly seen = new Set<string>();
  /** Storms that reached something new. */
  private readonly kept: Storm[] = [];
  private readonly leads = new Map<string, Lead>();
  private readonly cures: Plain[] = [];
  private lasting: readonly Move[];

  constructor(private readonly subject: Subject) {
    this.lasting = [...subject.lasting, ...subject.lasting];
  }

  /** Takes note of a storm that passed. */
  learn(storm: Storm, { pairs, transitions, moments }: Reach): void {
    const isNew = (feature: string) => !this.seen.has(feature) && Boolean(this.seen.add(feature));
    let news = [...pairs, ...transitions.map(String)].filter(isNew).length;
    for (const moment of moments) {
      const move = storm.moves[stepOf(moment) - 1];
      const isHealing = stepOf(moment) === storm.moves.length + 1;
      const name = `${moment.role} ${moment.state ?? moment.event}`;
      if (!(move || isHealing) || moment.delayMs > LONGEST_DELAY_MS) continue;
      const lead = this.leads.get(name) ?? { tried: 0, witnesses: new Map() };
      this.leads.set(name, lead);
      const known = lead.witnesses.get(move?.kind)?.moment;
      if (!known) news++;
      if (!known || stepOf(moment) <= stepOf(known))
        lead.witnesses.set(move?.kind, { storm, moment });
    }
    if (news > 0 && this.kept.push(storm) > MOST_KEPT) this.kept.shift();
  }

  /** The cluster has not survived this fault. Waiting for that again takes longest, so it comes less often. */
  avoid(lasting: Move): void {
    const at = this.lasting.indexOf(lasting);
    if (at >= 0) this.lasting = this.lasting.toSpliced(at, 1);
  }

  /** Most later storms have these keys, to look beyond a cause that is known. */
  cure(keys: Plain): void {
    this.cures.push(keys);
  }

  next(random: RandomStream, isGuided: boolean): Storm {
    const { nemesis, cluster } = this.subject;
    for (let draws = 0; draws < MOST_DRAWS; draws++) {
      const way = isGuided && this.kept.length > 0 ? random.int(0, 2) : 0;
      const storm = [this.fresh, this.aimed, this.varied][way]!.call(this, random);
      const drawn = faultsOf(storm).filter(({ isOwn }) => !isOwn).length;
      const fits = drawn > 0 && drawn <= nemesis.faults;
      if (fits && isWithinBudget(storm, nemesis.spare ?? [], cluster)) return storm;
    }
    return this.subject.calm(random);
  }

  private fresh(random: RandomStream): Storm {
    const { deck, nemesis, variations } = this.subject;
    const calm = this.subject.calm(random);
    const hand = deck.hand(random);
    const moves: Move[] = [];
    const count = random.int(Math.min(2, nemesis.faults), nemesis.faults);
    for (let at = 0; at < count; at++) moves.push(...deck.next(hand, moves.at(-1), random));
    return {
      ...calm,
      keys: [
        ...variations.flatMap((choices) => (random.int(0, 1) ? [random.pick(choices)] : [])),
        ...this.cures.filter(() => random.int(0, 4) > 0),
      ],
      moves: [...calm.moves, ...moves, deck.gap(random, true)],
      lasting: this.drawLasting(random),
    };
  }

  /** An earlier storm up to a moment that few faults have struck in, and a fault right then. */
  private aimed(random: RandomStream): Storm {
    const { deck } = this.subject;
    const all = [...this.leads.values()];
    if (all.length === 0) return this.fresh(random);
    const lead = [0, 1, 2]
      .map(() => random.pick(all))
      .reduce((least, one) => (one.tried < least.tried ? one : least));
    lead.tried++;
    const { storm, moment } = random.pick([...lead.witnesses.values()]);
    const { host, role, state, event, delayMs } = moment;
    const aim = random.int(0, 3) > 0 ? { host, role } : {};
    const hand = deck.hand(random);
    const fault = deck.fault(random.pick(hand), random, aim);
    if (!fault) return this.fresh(random);
    const wait = { event, host, ...(state !== undefined && { role, state }) };
    const within = durationOf((Math.ceil(delayMs / 10_000) + 1) * 10_000);
    const trap = aim.host && !state && random.int(0, 1) && asTrap(fault, { after: { event } });
    const strike = trap ? [trap] : [{ step: { wait, within, [IF_POSSIBLE]: true } }, fault];
    const count = stepOf(moment);
    const before = storm.moves.slice(0, Math.max(count, storm.moves.findLastIndex(isOwn) + 1));
    const healing = count > storm.moves.length ? [{ step: { heal: 'everything' } }] : [];
    // What follows such a strike is new too, so more faults are worth their time.
    const more = random.int(0, 1) ? deck.next(hand, fault, random) : [];
    const moves = [...before, ...healing, ...strike, ...more, deck.gap(random, true)];
    return { ...storm, moves, lasting: this.drawLasting(random) };
  }

  /** An earlier storm with one more fault, and some of its faults for another time. */
  private varied(random: RandomStream): Storm {
    const { deck } = this.subject;
    const storm = random.pick(this.kept);
    const moves = storm.moves.map((move) => (random.int(0, 2) ? move : deck.retimed(move, random)));
    const at = random.int(Math.min(moves.findLastIndex(isOwn) + 2, moves.length), moves.length);
    const before = moves.slice(0, at).findLast(({ victims }) => victims);
    const more = deck.next(deck.hand(random), before, random);
    moves.splice(at, random.int(0, 1), ...more, ...random.pick([[], [], [RESTART]]));
    const end = 'wait' in moves.at(-1)!.step ? [] : [deck.gap(random, true)];
    return { ...storm, moves: [...moves, ...end], lasting: this.drawLasting(random) };
  }

  /** Damage that a storm leaves behind often shows only at the next failover. */
  private drawLasting(random: RandomStream): Move | undefined {
    return this.lasting.length > 0 && random.int(0, 2) === 0
      ? random.pick(this.lasting)
      : undefined;
  }
}

/** The number of the move that came before it, from 1. */
function stepOf({ step }: Moment): number {
  return Number.parseInt(step, 10);
}
