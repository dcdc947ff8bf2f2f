/** The faults that a chain can add at a point. They know kinds of points, and no service. */

import type { Point } from '../../scenario/run/point.ts';
import { systemOf } from '../storm/role-use.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { Link } from './link.ts';

export interface PointFault {
  /** The kinds of faults of which it needs one. */
  readonly kinds: readonly string[];
  /** How many chains end with it, compared with the others. */
  readonly share: number;
  /** Otherwise the points of recoveries come first: their code runs rarely, and so has most of the bugs. */
  readonly prefersRoutine?: boolean;
  /** How much the point promises for this fault, compared with others. 0 if the fault cannot be there. */
  weigh(point: Point): number;
  /** `isRoutine` tells whether the point comes also without a fault. */
  add(link: Link, isRoutine: boolean): void;
}

/** A guess from the name. It only decides what is tried first. */
function isRead({ name }: Point): boolean {
  return /\/(get|exists|list|read|scan|fetch)/.test(name);
}

/** What a daemon leaves with another role outlives it, and what it has read there can go stale. */
function callsOtherRole({ kind, role, peer }: Point): boolean {
  return (kind === 'request' || kind === 'answer') && peer?.role !== role;
}

/** A fault of the daemon itself fits every point. An answer is the same place as its request. */
function anywhere({ kind, name }: Point): number {
  if (kind === 'answer') return 0;
  return kind === 'event' ? 2 : name === 'send' ? 0.5 : 1;
}

/** A daemon that is out of touch for a while then acts on what it knew before. */
function beforeActing(point: Point): number {
  if (point.kind === 'request' && callsOtherRole(point)) return isRead(point) ? 4 : 2;
  return point.kind === 'system-call' ? 0.5 : anywhere(point);
}

/** Only its own host can stop a daemon at a system call, and only if a step can name the process. */
function canSignal({ kind, nthOfProcess }: Point): boolean {
  return kind !== 'system-call' || nthOfProcess !== undefined;
}

function isSeenFromOutside({ kind }: Point): boolean {
  return kind !== 'system-call' && kind !== 'answer';
}

/** Lets the others notice a loss and get over it. Those who were lost before mostly return meanwhile. */
function outlast(link: Link, returnPercent: number): void {
  if (link.chance(returnPercent)) link.endEarlierFaults();
  link.wait(1.3, 1.8);
  // A user's fault mostly switches code, which shows only while its daemon runs.
  if (!link.hasUsersFault) return;
  link.endBuiltInFaults();
  link.wait(0.3, 0.6);
}

/** The next routine write mostly repairs what a failed call has left, so a successor must read it before that. */
function afterFailedCall(link: Link, isRoutine: boolean): void {
  if (!link.chance(isRoutine ? 85 : 20)) return link.wait(0.3, 0.6);
  link.wait(0.03, 0.08);
  link.replaceDaemon();
  link.wait(0.1, 0.3);
}

const OF_CALLS: readonly PointFault[] = [
  {
    kinds: ['lose-answer'],
    share: 7,
    // In production, the writes that are made all the time lose the most answers.
    prefersRoutine: true,
    weigh(point) {
      if (point.kind !== 'answer') return 0;
      return isRead(point) ? 0.3 : callsOtherRole(point) ? 3 : 1;
    },
    add(link, isRoutine) {
      link.disturbCall('lose-answer');
      afterFailedCall(link, isRoutine);
    },
  },
  {
    kinds: ['fail-call'],
    share: 1,
    weigh: ({ kind }) => Number(kind === 'request'),
    add(link, isRoutine) {
      link.disturbCall('fail-call');
      afterFailedCall(link, isRoutine);
    },
  },
  {
    kinds: ['hold-call'],
    share: 1,
    weigh: (point) => (point.kind !== 'request' ? 0 : isRead(point) ? 0.5 : 2),
    add(link) {
      link.disturbCall('hold-call');
      outlast(link, 50);
    },
  },
];

const OF_DAEMON: readonly PointFault[] = [
  {
    kinds: ['kill'],
    share: 2,
    weigh: (point) => (canSignal(point) ? anywhere(point) : 0),
    add(link) {
      link.strikeInside(link.ofProcess('kill', link.point));
      outlast(link, 0);
    },
  },
  // It is back before the others have noticed, and meets what it has left.
  {
    kinds: ['kill'],
    share: 2,
    weigh: (point) => (canSignal(point) ? anywhere(point) : 0),
    add(link) {
      link.strikeInside(link.ofProcess('kill', link.point));
      outlast(link, 100);
    },
  },
  {
    kinds: ['pause'],
    share: 3,
    weigh: (point) => (canSignal(point) ? beforeActing(point) : 0),
    add(link) {
      link.strikeInside(link.ofProcess('pause', link.point));
      outlast(link, 80);
    },
  },
  // Clients still reach it.
  {
    kinds: ['partition'],
    share: 2,
    weigh: (point) => (isSeenFromOutside(point) ? beforeActing(point) : 0),
    add(link) {
      const { host, peer } = link.point;
      const onlyPeers = peer !== undefined && link.chance(50);
      const others = link.hostsOf((role) => !onlyPeers || role === peer.role);
      link.strike(link.cut(host, others));
      outlast(link, 80);
    },
  },
  {
    kinds: ['power-off'],
    share: 1.5,
    weigh: (point) => (point.kind === 'system-call' ? 2 : anywhere(point) / 2),
    add(link) {
      if (link.chance(50)) link.reboot();
      else link.strikeInside(link.powerOff([link.point.host]));
      outlast(link, 0);
    },
  },
  // A daemon may start with half a record, and fail only on what it appends to that.
  {
    kinds: ['power-off'],
    share: 0.5,
    weigh: ({ kind, name }) => Number(kind === 'system-call' && name === 'fsync'),
    add(link) {
      link.reboot({ torn: true });
      link.wait(1.3, 1.8);
      link.replaceDaemon();
      link.wait(0.1, 0.3);
    },
  },
  {
    kinds: ['disk'],
    share: 0.7,
    weigh: ({ kind, name }) => Number(kind === 'system-call' && name !== 'send'),
    add(link) {
      link.strikeInside(link.ofHosts('disk', [link.point.host], { is: 'failing' }), 100);
      link.wait(0.1, 1.5);
    },
  },
  // A change of state often comes from a time-out, which a step of the clock can take back.
  {
    kinds: ['clock'],
    share: 0.5,
    weigh: ({ kind }) => Number(kind === 'state'),
    add(link) {
      const step = link.pick([{ behind: '1h' }, { behind: '1m' }, { offset: '1m' }]);
      link.strike(link.ofHosts('clock', [link.point.host], step));
      outlast(link, 0);
    },
  },
  {
    kinds: ['expire-session'],
    share: 1,
    weigh: ({ kind, name }) => Number(kind === 'request' && name.startsWith('zookeeper/')),
    add(link) {
      link.strike(link.ofProcess('expire-session', link.point));
      link.wait(0.3, 1);
    },
  },
];

const OF_OTHERS: readonly PointFault[] = [
  {
    kinds: ['kill', 'pause', 'partition', 'power-off'],
    share: 2,
    weigh(point) {
      if (!point.peer || !isSeenFromOutside(point)) return 0;
      return point.peer.role === point.role ? 3 : 1;
    },
    add(link) {
      const peer = link.point.peer!;
      const daemons = link.hostsOf(() => true);
      const kill = link.ofProcess('kill', peer);
      const pause = link.ofProcess('pause', peer);
      const ofHost = [link.cut(peer.host, daemons), link.powerOff([peer.host])];
      link.strike(link.pick([kill, kill, pause, ...ofHost]));
      outlast(link, 40);
    },
  },
  // All of the system that the daemon calls: ZooKeeper, or HDFS with its DataNodes.
  {
    kinds: ['kill', 'pause', 'power-off'],
    share: 0.7,
    weigh: (point) => Number(point.kind === 'request' && !!point.peer && callsOtherRole(point)),
    add(link) {
      const { registry } = link.subject;
      const { role } = link.point.peer!;
      const hosts = link.hostsOf((other) => systemOf(other, registry) === systemOf(role, registry));
      const kind = link.pick(['power-off', 'power-off', 'kill', 'pause']);
      link.strike(kind === 'power-off' ? link.powerOff(hosts) : link.ofRole(kind, role));
      link.wait(0.1, 1.5);
    },
  },
];

/** A fault of a user's plugin draws its own options, with the daemon of the point as its preferred target. */
function ofUser(kind: string): PointFault {
  return {
    kinds: [kind],
    share: 2,
    weigh: (point) => Number(isSeenFromOutside(point)),
    add(link) {
      const fault = link.drawn(kind);
      if (fault) link.strike(fault);
      outlast(link, 30);
    },
  };
}

/** Returns the faults that the rules of the storms allow. */
export function pointFaultsOf({ kinds, generator, registry }: ScenarioUnderTest): PointFault[] {
  const own = generator.usersKinds.filter((kind) => registry.faults.has(kind)).map(ofUser);
  return [...OF_CALLS, ...OF_DAEMON, ...OF_OTHERS, ...own].filter((fault) =>
    fault.kinds.some((kind) => kinds.includes(kind)),
  );
}
