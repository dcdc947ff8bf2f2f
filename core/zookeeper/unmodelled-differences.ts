/** What older releases of ZooKeeper do differently, and the simulation only notes. */

import { msg } from '../base/errors/message.ts';
import { assumeBackport } from '../simulator/host/records/backports.ts';
import {
  noteDifference,
  type UnmodelledDifference,
} from '../simulator/host/records/release-difference.ts';
import { isVersionInRange } from '../simulator/host/release.ts';
import type { System } from '../simulator/host/system.ts';

const product = { name: 'zookeeper', title: 'ZooKeeper' };

export const UNMODELLED_DIFFERENCES = {
  slowElection: {
    product,
    releases: { before: '3.6.1', except: [{ since: '3.5.8', before: '3.6' }] },
    name: msg`[slow-election] The slow election`,
    what: msg`[attempt-delays-election] each attempt to reach an unresponsive server delays an election by 5 s`,
    isLenient: true,
    source: '`QuorumCnxManager` of 3.4.6, 3.5.7, 3.5.8, 3.6.0 and 3.6.1',
  },
  stalePeerAddress: {
    product,
    releases: { before: '3.4.7' },
    name: msg`[stale-peer-address] A stale peer address`,
    what: msg`[peer-resolved-once] a server never re-resolves a peer's address`,
    source: '`QuorumPeer` of 3.4.6 and 3.4.7',
  },
  staleServerAddress: {
    product,
    releases: { before: '3.4.13' },
    name: msg`[old-client-lookup] The old client's name resolution`,
    what: msg`[client-resolves-once] a client resolves its servers only once, and before 3.4.11 it fails if any name is unknown`,
    source: '`StaticHostProvider` of 3.4.10 to 3.4.13',
  },
  wallClockSessions: {
    product,
    releases: { before: '3.4.11' },
    name: msg`[sessions-by-wall-clock] The effect of a clock step on sessions`,
    what: msg`[step-moves-expiry] a server times sessions by its wall clock, so a step expires them early or late`,
    source: '`SessionTrackerImpl` of 3.4.6 to 3.4.11',
  },
  otherElectionAlgorithm: {
    product,
    releases: { before: '3.6' },
    name: 'electionAlg',
    what: msg`[other-election-algorithm] a value other than 3 selects another election algorithm`,
    source: '`QuorumPeerConfig` of 3.4.14, 3.5.10 and 3.6.0',
  },
  ignoredCliCommand: {
    product,
    releases: { since: '3.4.6', before: '3.4.7' },
    name: msg`[ignored-cli-command] A bug of zkCli.sh`,
    what: msg`[cli-ignores-arguments] Apache's build ignores a command that is given as arguments`,
    isLenient: true,
    source: '`ZooKeeperMain` of 3.4.5 to 3.4.7',
  },
  unquotedCliWords: {
    product,
    releases: { before: '3.4.7' },
    name: msg`[old-cli-parser] The old parser of zkCli.sh`,
    what: msg`[cli-ignores-quotes] quotes are ordinary characters`,
    source: '`ZooKeeperMain` of 3.4.6 and 3.4.7',
  },
} satisfies Record<string, UnmodelledDifference>;

/** The first release with each request type, script and script option that is simulated in all releases. */
const ADDED_IN: ReadonlyMap<string, string> = new Map([
  ['zkTxnLogToolkit.sh', '3.4.13'],
  ['--config', '3.5'],
  ['zkServer-initialize.sh', '3.5'],
  ['checkWatches', '3.5'],
  ['create2', '3.5'],
  ['createContainer', '3.5'],
  ['createTTL', '3.5'],
  ['reconfig', '3.5'],
  ['removeWatches', '3.5'],
  ['zkSnapShotToolkit.sh', '3.6'],
  ['addWatch', '3.6'],
  ['getAllChildrenNumber', '3.6'],
  ['getEphemerals', '3.6'],
  ['multiRead', '3.6'],
  ['zkSnapshotComparer.sh', '3.7'],
  ['whoAmI', '3.7'],
]);

export function lacksFeature(sys: System, feature: string): boolean {
  const version = sys.release.versions[product.name];
  return version !== undefined && !isVersionInRange(version, { since: ADDED_IN.get(feature) });
}

/** Notes the use of a request type, script or script option, if the release does not have it yet. */
export function noteIfNewer(sys: System, feature: string): void {
  const before = ADDED_IN.get(feature);
  if (before === undefined) return;
  if (lacksFeature(sys, feature) && assumeBackport(sys, feature)) return;

  noteDifference(sys, {
    product,
    releases: { before },
    name: msg`[absence-of] The absence of ${feature}`,
    what: msg`[added-later] using it fails, because it was added in ${before}`,
    isLenient: true,
    source: '`ZooDefs` and `bin/` of 3.4.12 to 3.7.2',
  });
}
