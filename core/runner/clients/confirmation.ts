/** Compares what a run has assumed about `cluster: serving` with what clients find, one replay per moment. */

import { msg, type Text } from '../../base/errors/message.ts';
import { getOrCreate } from '../../base/util/maps.ts';
import type { Leaf } from '../../scenario/step-parts.ts';
import { noteKey } from '../../scenario/strict.ts';
import type { ClientChange, ServingClaim } from '../../timeline/assertions/client-evidence.ts';
import { spread, timeOfChange } from '../../timeline/temporal/client-moments.ts';
import type { ClientOutcome } from './client-probe.ts';

const MOMENTS = { min: 4, max: 32, traceEvents: 300_000 };
const MAX_CHANGES = 32;

export interface Unconfirmed {
  readonly check: Leaf;
  readonly why: Text;
}

export class Confirmation {
  /** What the next run must assume, in order. */
  readonly changes: ClientChange[] = [];
  readonly unconfirmed: Unconfirmed[] = [];

  /** @param tryClients replays the run with the `changes` so far, and starts clients at that time */
  constructor(private readonly tryClients: (atUs: number) => Promise<ClientOutcome>) {}

  /** Returns false if a client contradicts the run, which must then be repeated with one more change. */
  async confirms(claims: readonly ServingClaim[], maxMoments: number): Promise<boolean> {
    // Up to the last change, the run is the same as the one before.
    const { atUs: settledUs = -1, failure } = this.changes.at(-1) ?? {};
    const outcomes = new Map<string, Promise<ClientOutcome>>();
    const outcomeAt = (atUs: number) =>
      getOrCreate(outcomes, String(atUs), () => this.tryClients(atUs));
    const failureAt = async (atUs: number) => {
      const { holds, why } = await outcomeAt(atUs);
      return holds === false ? why : undefined;
    };
    const contradicts = async (atUs: number) =>
      ((await failureAt(atUs)) === undefined) !== (failure === undefined);

    const open = claims.filter(({ atUs }) => atUs > settledUs);
    for (const { check, atUs, sinceUs } of this.affordable(open, maxMoments)) {
      const { holds, why } = await outcomeAt(atUs);
      if (holds === 'unknown') this.unconfirmed.push({ check, why });
      if (!(await contradicts(atUs))) continue;
      if (failure !== undefined && this.changes.length >= MAX_CHANGES) {
        const erratic = msg`[clients-erratic] clients alternate between success and failure, so it counts as false from the last failure on`;
        this.unconfirmed.push({ check, why: erratic });
        return true;
      }
      const moment = { atUs, sinceUs: Math.max(sinceUs, settledUs + 1) };
      const changedUs = await timeOfChange(moment, contradicts);
      this.changes.push({ atUs: changedUs, failure: await failureAt(changedUs) });
      return false;
    }
    return true;
  }

  /** Every check keeps at least its last moment. The rounds of a loop count as one check. */
  private affordable(claims: readonly ServingClaim[], count: number): readonly ServingClaim[] {
    const lastByCheck = new Map(claims.map((claim) => [noteKey(claim.check), claim]));
    const chosen = new Set([...spread(claims, count), ...lastByCheck.values()]);
    const why = msg`[clients-sampled] clients tried only ${chosen.size} of ${claims.length} moments; \`--strict-level 2\` tries all`;
    const incomplete = claims.filter((claim) => !chosen.has(claim)).map(({ check }) => check);
    for (const check of new Set(incomplete)) this.unconfirmed.push({ check, why });
    return claims.filter((claim) => chosen.has(claim));
  }
}

/** A replay costs up to a whole run, so a large run gets fewer. */
export function momentBudget(traceEvents: number): number {
  const count = Math.floor(MOMENTS.traceEvents / traceEvents);
  return Math.max(MOMENTS.min, Math.min(MOMENTS.max, count));
}
