/** Tells whether a server could have answered a request, so that a fault of the server itself is not counted against it. */

import type { Period } from '../../plugin/declarations/workload.ts';
import type { LinkRule } from '../../simulator/host/network/links.ts';
import type { RunContext } from '../run-context.ts';
import { Downtimes } from './audit/downtimes.ts';

/** Two for the handshake, the request and the response. */
const TRIPS_PER_REQUEST = 4;
/** A delay explains a timeout only if it takes this share of the wait. */
const MIN_DELAYED_SHARE = 0.25;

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

  /**
   * Whether the server ran and could be reached throughout the second half of the wait. A request that arrives during a
   * pause of 3 s must still be answered within 10 s. One that a power cut has interrupted gets not even a reset, though.
   */
  couldAnswer(request: SentRequest): boolean {
    const { server, serverRole, from, to } = request;
    const { powerVictimsOf, linksOf, injected } = this.context.faultState;
    const timesOf = (fault: string) => injected.get(fault)?.times;

    const isInterrupted = [...powerVictimsOf].some(
      ([fault, hosts]) => hosts.includes(server) && (timesOf(fault)?.beganAt ?? -1) >= from,
    );
    if (isInterrupted) return false;

    const isLate = (fromUs = Infinity, toUs = Infinity) => fromUs <= to && toUs >= (from + to) / 2;
    const downtimes = this.downtimes.of(server, [serverRole]);
    if (downtimes.some(({ fromUs, toUs }) => isLate(fromUs, toUs))) return false;

    return ![...linksOf].some(
      ([fault, rules]) =>
        isLate(timesOf(fault)?.beganAt, timesOf(fault)?.endedAt) &&
        rules.some((rule) => this.isOnPath(rule, request) && canHoldUp(rule, to - from)),
    );
  }

  private isOnPath(rule: LinkRule, { client, server, serverRole }: SentRequest): boolean {
    const { programs = [] } = this.context.scenario.cluster;
    const port = programs.find(({ name }) => name === serverRole)?.http;
    const hasPort = port === undefined || rule.ports.length === 0 || rule.ports.includes(port);
    return hasPort && (joins(rule, client, server) || joins(rule, server, client));
  }
}

function canHoldUp(
  { cut, blocksNew, lossPpm, delayMs = 0, jitterMs = 0 }: LinkRule,
  waitUs: number,
): boolean {
  const addedUs = TRIPS_PER_REQUEST * (delayMs + jitterMs) * 1_000;
  return Boolean(cut || blocksNew || lossPpm) || addedUs >= waitUs * MIN_DELAYED_SHARE;
}

function joins({ from, to }: LinkRule, sender: string, receiver: string): boolean {
  return sender !== receiver && from.includes(sender) && to.includes(receiver);
}
