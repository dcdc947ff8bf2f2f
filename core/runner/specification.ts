/** The data that a thread needs to build hosts, created from a scenario and a seed. */

import type { ClusterModel, ScenarioModel } from '../scenario/model.ts';
import type { PeerHost } from '../simulator/host/network/peers.ts';
import type { PageStore } from '../simulator/kernel/page-store.ts';
import type { ConsoleOptions } from './plugin-console.ts';

export interface RunSpecification {
  readonly seed: number;
  readonly image: ScenarioModel['image'];
  readonly cluster: ClusterModel;
  /** Minimum delay of messages between hosts, and to the timeline, in microseconds. */
  readonly lookahead: number;
  /** Proxy hosts that stand in for external programs. Empty in a normal run. */
  readonly outside: readonly OutsidePlan[];
  /** The hosts on which connections of external clients can originate. */
  readonly clientHosts?: readonly string[] | undefined;
  /** Set only with real processes. Their hosts run inline, so it need not be cloned. */
  readonly pageStore?: PageStore | undefined;
  /** The hosts of these roles record every call. */
  readonly recordedRoles?: readonly string[] | undefined;
  readonly console?: ConsoleOptions;
  /** The call log also gets the short scalar arguments and results. */
  readonly keepsCallValues?: boolean | undefined;
}

/** The maximum look-ahead, which bounds the delay before the timeline observes a host's event. */
const MAX_LOOKAHEAD_US = 1_000;

export interface NeighbourPlan {
  readonly name: string;
  readonly ports: readonly number[];
}

/** A proxy host for external programs: clients of the cluster, or a server ("neighbour") that its hosts connect to. */
export interface OutsidePlan extends PeerHost {
  readonly ports: readonly number[];
}

/**
 * Lifts the event limit if `neighbours` is given, since external programs then take part. A neighbour whose name is a
 * loopback address keeps that address; any other gets the next free loopback address.
 */
export function createRunSpecification(
  scenario: ScenarioModel,
  seed: number,
  neighbours?: readonly NeighbourPlan[],
): RunSpecification {
  const { cluster, image } = scenario;
  const { latency } = cluster.network;
  const firstOutsideLane = cluster.hosts.length + 1;
  const outside = neighbours ? planOutsideHosts(neighbours, firstOutsideLane) : [];
  const lookahead =
    cluster.hosts.length + outside.length > 1
      ? Math.min(latency, MAX_LOOKAHEAD_US)
      : MAX_LOOKAHEAD_US;

  const limits = { ...cluster.limits, events: Number.MAX_SAFE_INTEGER };
  const effectiveCluster = neighbours ? { ...cluster, limits } : cluster;
  return { seed, image, cluster: effectiveCluster, lookahead, outside };
}

const CLIENTS: NeighbourPlan = { name: 'outside', ports: [] };

function planOutsideHosts(neighbours: readonly NeighbourPlan[], firstLane: number): OutsidePlan[] {
  const taken = new Set(neighbours.map(({ name }) => name));
  let lastOctet = 0;
  const nextFreeAddress = (): string => {
    const address = `127.0.0.${++lastOctet}`;
    return taken.has(address) ? nextFreeAddress() : address;
  };
  return [CLIENTS, ...neighbours].map(({ name, ports }, at) => {
    return {
      lane: firstLane + at,
      name,
      ports,
      address: isLoopback(name) ? name : nextFreeAddress(),
    };
  });
}

export function isLoopback(text: string): boolean {
  return /^127(\.\d{1,3}){3}$/.test(text);
}
