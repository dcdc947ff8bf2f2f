/** Tells whether a server could have answered a request, so that a fault of the server itself is not counted against it. */

import type { Period } from '../../plugin/declarations/workload.ts';
import type { LinkRule } from '../../simulator/host/network/links.ts';
import type { RunContext } from '../run-context.ts';
import { Downtimes } from './audit/downtimes.ts';

const TRIPS_PER_REQUEST = 4;

export interface SentRequest extends Period {
  /** The client's host. */
  readonly client: string;
  readonly server: string;
  readonly serverRole: string;
}

export class Reachability {
  private readonly downtimes: Downtimes;

  /** Call before the run. */
  constructor(private readonly context: RunContext) {
    this.downtimes = new Downtimes(context);
  }

  /** Whether the server ran throughout the request, and no fault of its link to the client explains the wait. */
  couldAnswer({ client, server, serverRole, from, to }: SentRequest): boolean {
    const overlaps = (fromUs = Infinity, toUs = Infinity) => fromUs <= to && toUs >= from;
    const downtimes = this.downtimes.of(server, [serverRole]);
    if (downtimes.some(({ fromUs, toUs }) => overlaps(fromUs, toUs))) return false;

    const { linksOf, injected } = this.context.faultState;
    const port = this.context.scenario.cluster.programs?.find(
      ({ name }) => name === serverRole,
    )?.http;
    const isOnPath = (rule: LinkRule) =>
      (joins(rule, client, server) || joins(rule, server, client)) &&
      (port === undefined || rule.ports.length === 0 || rule.ports.includes(port)) &&
      canHoldUp(rule, to - from);
    return ![...linksOf].some(([fault, rules]) => {
      const { beganAt, endedAt } = injected.get(fault)?.times ?? {};
      return rules.some(isOnPath) && overlaps(beganAt, endedAt);
    });
  }
}

/** A delay explains a timeout only if it takes a good part of the time, over the four trips of a request. */
function canHoldUp(
  { cut, blocksNew, lossPpm, delayMs = 0, jitterMs = 0 }: LinkRule,
  waitUs: number,
) {
  const addedUs = TRIPS_PER_REQUEST * (delayMs + jitterMs) * 1_000;
  return Boolean(cut || blocksNew || lossPpm) || addedUs >= waitUs / 4;
}

function joins({ from, to }: LinkRule, sender: string, receiver: string): boolean {
  return sender !== receiver && from.includes(sender) && to.includes(receiver);
}
