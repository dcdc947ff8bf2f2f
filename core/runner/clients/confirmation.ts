/**
 * Compares what a run has assumed about `cluster: serving` with what clients find, one replay per moment.
 *
 * A claim is a moment at which a check relied on whether clients could write. At first, a run takes the servers' word
 * for it. If the clients in a replay find otherwise, a bisection finds the time at which their outcome changed. That
 * change is recorded, and the run is repeated with it, until no tested claim is contradicted.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Note } from '../../result/note.ts';
import { noteKey } from '../../rules/judge.ts';
import type { Leaf } from '../../scenario/step-parts.ts';
import {
  type ClientChange,
  type ClientOutcome,
  NO_CLIENT_ASKED,
  type ServingClaim,
} from '../../timeline/assertions/client-evidence.ts';
import { type Instant, spread, timeOfChange } from '../../timeline/temporal/client-moments.ts';

/** For `momentBudget`: the bounds on the number of moments, and the trace events that their replays may total. */
const MOMENTS = { min: 4, max: 32, traceEvents: 300_000 };
/**
 * After this many changes, the search stops once the clients are assumed to fail, so that flapping cannot prolong it.
 */
const MAX_CHANGES = 32;

export interface Unconfirmed {
  readonly check: Leaf;
  readonly why: Text;
}

/** All that the replays with clients have contributed to a run. */
export interface ClientObservations {
  readonly changes: readonly ClientChange[];
  readonly notes: readonly Note[];
}

export class Confirmation {
  /** What the next run must assume, in order. */
  readonly changes: ClientChange[] = [];
  readonly unconfirmed: Unconfirmed[] = [];
  /** The checks for which the clients have written, but have left something untested. */
  readonly incomplete: Unconfirmed[] = [];

  /** @param tryClients replays the run with the `changes` so far, and starts clients at that instant */
  constructor(private readonly tryClients: (instant: Instant) => Promise<ClientOutcome>) {}

  /** Returns false if a client contradicts the run, which must then be repeated with one more change. */
  async confirms(claims: readonly ServingClaim[], maxMoments: number): Promise<boolean> {
    // Up to the last change, the run is the same as the one before, so only later claims are open. Without a change, -1
    // leaves all of them open, including one at time 0.
    const { atUs: settledUs, ...assumed } = this.changes.at(-1) ?? { ...NO_CLIENT_ASKED, atUs: -1 };
    const outcomes = new Map<string, Promise<ClientOutcome>>();
    const unsettledClaims = claims.filter(({ atUs }) => atUs > settledUs);
    for (const claim of this.sampleClaims(unsettledClaims, maxMoments)) {
      const { check, servers, atUs, sinceUs, actionsBefore = 0 } = claim;
      const outcomeAt = (timeUs: number) => {
        const instant = { atUs: timeUs, actionsBefore: timeUs === atUs ? actionsBefore : 0 };
        return outcomes.getOrInsertComputed(JSON.stringify(instant), () =>
          this.tryClients(instant),
        );
      };
      // If the clients cannot tell, the servers' answer stands.
      const truthWith = ({ holds }: ClientOutcome) => (holds === 'unknown' ? servers : holds);
      const contradicts = async (timeUs: number) =>
        truthWith(await outcomeAt(timeUs)) !== truthWith(assumed);

      const { holds, why, untested } = await outcomeAt(atUs);
      if (holds === true && untested) this.incomplete.push({ check, why: untested });
      if (holds === 'unknown' && servers === true) this.unconfirmed.push({ check, why });
      if (!(await contradicts(atUs))) continue;
      if (assumed.holds === false && this.changes.length >= MAX_CHANGES) {
        const erratic = msg`[clients-erratic] clients alternate between success and failure, so the check counts as false after the last failure`;
        this.unconfirmed.push({ check, why: erratic });
        return true;
      }
      // Search strictly after the last change, so that every repetition makes progress.
      const moment = { atUs, sinceUs: Math.max(sinceUs, settledUs + 1) };
      const changedUs = await timeOfChange(moment, contradicts);
      this.changes.push({ ...(await outcomeAt(changedUs)), atUs: changedUs });
      return false;
    }

    return true;
  }

  /**
   * Samples about `count` claims to test. Always keeps each check's last claim, and every claim for which the servers'
   * answer is unknown. The rounds of a loop count as one check.
   */
  private sampleClaims(claims: readonly ServingClaim[], count: number): readonly ServingClaim[] {
    const lastByCheck = new Map(claims.map((claim) => [noteKey(claim.check), claim]));
    const chosen = new Set([
      ...spread(
        claims.filter(({ servers }) => servers === true),
        count,
      ),
      ...claims.filter(({ servers }) => servers === 'unknown'),
      ...lastByCheck.values(),
    ]);
    const why = msg`[clients-sampled] clients tested only ${chosen.size} of ${claims.length} points in time; a strict run tests all of them`;
    const skipped = claims.filter((claim) => !chosen.has(claim)).map(({ check }) => check);
    for (const check of new Set(skipped)) this.unconfirmed.push({ check, why });
    return claims.filter((claim) => chosen.has(claim));
  }
}

/** A replay costs up to a whole run, so a large run gets fewer. */
export function momentBudget(traceEvents: number): number {
  const count = Math.floor(MOMENTS.traceEvents / traceEvents);
  return Math.max(MOMENTS.min, Math.min(MOMENTS.max, count));
}
