/**
 * The faults that a chain can inject at a point. They depend only on the kind of point, never on a specific service.
 *
 * `link.wait(min, max)` counts in multiples of the service's failover time.
 */

import type { Point } from '../../../core/trace/point.ts';
import { COMBINATION_NAMES } from '../../trials/identifiers.ts';
import { ALWAYS, type Chance, NEVER, ODDS } from '../storm/odds.ts';
import { systemOf } from '../storm/role-use.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';
import type { Link } from './link.ts';

export interface PointFault {
  readonly name: string;
  fits(point: Point): boolean;
  add(link: Link): void;
}

/** Losing the response to a read changes little, so it is tried last. */
export function isAnswerToRead(point: Point): boolean {
  return point.kind === 'answer' && isRead(point);
}

/** Guesses from the method's name, which is good enough to order a search. */
export function isRead({ name }: Point): boolean {
  return /\/(get|exists|list|read|multiRead|scan|fetch)/.test(name);
}

function isRequest({ kind }: Point): boolean {
  return kind === 'request';
}

/**
 * Whether to try signals at this point. A response would duplicate its request, and a system call qualifies only if a
 * step can identify the process.
 */
function canSignal({ kind, nthOfProcess }: Point): boolean {
  return kind === 'system-call' ? nthOfProcess !== undefined : kind !== 'answer';
}

/** Whether the timeline can wait for this point, as `Link.strike` requires. */
function isSeenFromOutside({ kind }: Point): boolean {
  return kind !== 'system-call' && kind !== 'answer';
}

/** Waits long enough for the other daemons to fail over. Earlier faults may end first. */
function waitForFailover(link: Link, { heals }: { heals: Chance }): void {
  if (heals(link.random)) link.endEarlierFaults();
  link.wait(1.3, 1.8);
  // A custom fault usually switches a code path, which has an effect only while its daemon runs. So bring the daemon
  // back.
  if (!link.hasUsersFault) return;
  link.endBuiltInFaults();
  link.wait(0.3, 0.6);
}

/**
 * The daemon's next write often repairs the damage of a failed call. With `isReplaced`, the daemon is replaced first,
 * so that its successor reads the damaged state.
 */
function failedCall(
  kind: 'lose-answer' | 'fail-call',
  { isReplaced }: { isReplaced: boolean },
): PointFault {
  return {
    name: isReplaced ? COMBINATION_NAMES.withRestart(kind) : kind,
    fits: (point) => point.kind === (kind === 'lose-answer' ? 'answer' : 'request'),
    add(link) {
      link.disturbCall(kind);
      if (!isReplaced) return link.wait(0.6, 1);
      link.wait(0.03, 0.08);
      link.replaceDaemon();
    },
  };
}

function signalFault(
  name: string,
  kind: 'kill' | 'pause',
  { heals }: { heals: Chance },
): PointFault {
  return {
    name,
    fits: canSignal,
    add(link) {
      link.strikeInside(link.ofProcess(kind, link.point));
      waitForFailover(link, { heals });
    },
  };
}

const CALL_FAULTS: readonly PointFault[] = [
  failedCall('lose-answer', { isReplaced: false }),
  failedCall('lose-answer', { isReplaced: true }),
  failedCall('fail-call', { isReplaced: false }),
  failedCall('fail-call', { isReplaced: true }),
  {
    name: 'hold-call',
    fits: isRequest,
    add(link) {
      link.disturbCall('hold-call');
      waitForFailover(link, { heals: ODDS.chain.healsEarlierFaults.holdCall });
    },
  },
];

const DAEMON_FAULTS: readonly PointFault[] = [
  signalFault('kill', 'kill', { heals: NEVER }),
  // The daemon restarts before its peers notice, and finds the state that its previous process left behind.
  signalFault(COMBINATION_NAMES.withRestart('kill'), 'kill', { heals: ALWAYS }),
  // At a call, the request goes out, and its answer is stale when the daemon reads it.
  signalFault('pause', 'pause', { heals: ODDS.chain.healsEarlierFaults.pause }),
  {
    name: COMBINATION_NAMES.pauseBeforeSending,
    fits: isRequest,
    add(link) {
      link.strikeBeforeSending(link.ofProcess('pause', link.point));
      waitForFailover(link, { heals: ODDS.chain.healsEarlierFaults.pause });
    },
  },
  // Partitions the daemon from other daemons, but not from its clients.
  {
    name: 'partition',
    fits: isSeenFromOutside,
    add(link) {
      const { host, peer } = link.point;
      const onlyPeers = peer !== undefined && ODDS.chain.partitionsOnlyFromPeerRole(link.random);
      const farSide = hostsWithRole(link.subject, (role) => !onlyPeers || role === peer.role);
      link.strike(link.cut(host, farSide));
      waitForFailover(link, { heals: ODDS.chain.healsEarlierFaults.partition });
    },
  },
  {
    name: 'power-off',
    fits: ({ kind }) => kind !== 'answer',
    add(link) {
      if (ODDS.chain.rebootsAtOnce(link.random)) link.reboot();
      else link.strikeInside(link.powerOff([link.point.host]));
      waitForFailover(link, { heals: NEVER });
    },
  },
  // A daemon may start despite a torn record, and fail only when it rereads what it appended after that record.
  {
    name: COMBINATION_NAMES.tornWrite,
    fits: ({ kind, name }) => kind === 'system-call' && name === 'fsync',
    add(link) {
      link.reboot({ torn: true });
      link.wait(1.3, 1.8);
      link.replaceDaemon();
    },
  },
  {
    name: 'disk',
    fits: ({ kind, name }) => kind === 'system-call' && name !== 'send',
    add(link) {
      const is = link.point.name === 'write' ? 'full' : 'failing';
      link.strikeInside(link.ofHosts('disk', [link.point.host], { is }), ALWAYS);
      link.wait(0.1, 1.5);
    },
  },
  // A state change is often caused by a timeout, which no longer looks expired once the clock is set back.
  {
    name: 'clock',
    fits: ({ kind }) => kind === 'state',
    add(link) {
      const step = link.random.pick([{ behind: '1h' }, { behind: '1m' }, { offset: '1m' }]);
      link.strike(link.ofHosts('clock', [link.point.host], step));
      waitForFailover(link, { heals: NEVER });
    },
  },
  {
    name: 'expire-session',
    fits: (point) => isRequest(point) && point.name.startsWith('zookeeper/'),
    add(link) {
      link.strike(link.ofProcess('expire-session', link.point));
      link.wait(0.3, 1);
    },
  },
];

const PEER_FAULTS: readonly PointFault[] = [
  {
    name: COMBINATION_NAMES.lostPeer,
    fits: (point) => point.peer !== undefined && isSeenFromOutside(point),
    add(link) {
      const peer = link.point.peer!;
      const daemonHosts = hostsWithRole(link.subject, () => true);
      const faults = {
        kill: link.ofProcess('kill', peer),
        pause: link.ofProcess('pause', peer),
        partition: link.cut(peer.host, daemonHosts),
        'power-off': link.powerOff([peer.host]),
      };
      link.strikeWithAny(ODDS.chain.lostPeer.map((kind) => faults[kind]));
      waitForFailover(link, { heals: ODDS.chain.healsEarlierFaults.lostPeer });
    },
  },
  // Takes down the whole system that the daemon is calling: ZooKeeper, or HDFS with its DataNodes.
  {
    name: COMBINATION_NAMES.lostStorage,
    fits: ({ kind, role, peer }) => kind === 'request' && peer !== undefined && peer.role !== role,
    add(link) {
      const { role } = link.point.peer!;
      const system = (name: string) => systemOf(name, link.subject.registry);
      const hosts = hostsWithRole(link.subject, (candidate) => system(candidate) === system(role));
      const faults = {
        'power-off': link.powerOff(hosts),
        kill: link.ofRole('kill', role),
        pause: link.ofRole('pause', role),
      };
      link.strikeWithAny(ODDS.chain.lostStorage.map((kind) => faults[kind]));
      link.wait(0.1, 1.5);
    },
  },
];

/** A fault or command of a user's plugin draws its own options, with the daemon of the point as its preferred target. */
function userFault(kind: string): PointFault {
  return {
    name: kind,
    fits: isSeenFromOutside,
    add(link) {
      const fault = link.drawn(kind);
      if (fault) link.strike(fault);
      waitForFailover(link, { heals: ODDS.chain.healsEarlierFaults.customFault });
    },
  };
}

export function pointFaultsOf({ generator }: ScenarioUnderTest): PointFault[] {
  return [...CALL_FAULTS, ...DAEMON_FAULTS, ...PEER_FAULTS, ...generator.usersKinds.map(userFault)];
}
