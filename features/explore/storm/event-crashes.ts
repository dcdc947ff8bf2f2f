/**
 * Crashes a user's daemon at each event that its plugin declares: by a kill, by a power failure, and by a kill with an
 * immediate restart. Authors emit events where their code changes something that matters, so these points go before
 * all others.
 *
 * The run without faults waits for the events, and the opening has a crash at each one that it shows. An event that
 * needs a fault, such as an election, is crashed later, by replaying the first storm that shows it.
 */

import { areBuiltIn } from '../../../core/plugin/loading/reserved.ts';
import { RandomStream } from '../../../core/simulator/kernel/random.ts';
import type { Point } from '../../../core/trace/point.ts';
import { unusedName } from '../../trials/handles.ts';
import { COMBINATION_NAMES, OPENING_NAMES } from '../../trials/identifiers.ts';
import { Link, pointName } from '../chain/link.ts';
import { actionsBefore } from '../chain/windows.ts';
import { hostsWithRole, type ScenarioUnderTest } from '../subject.ts';
import { mayInject, obeysRules } from './budget.ts';
import { untilEvent } from './fault-generator.ts';
import { CRASHES } from './round.ts';
import { type ChainStorm, drawnFaults, type Storm, type StormAction } from './storm.ts';

/**
 * How long the run without faults waits for events. Most plugins have an event that never comes, and each crash replays
 * the run up to its event. So a quiet service gets more time than a busy one: `traceEvents` take about a second.
 */
const WAIT_LIMIT = { traceEvents: 3_000, minMs: 90_000, maxMs: 600_000 };

/** Each event gets one power failure. By default that would keep a single unsynced write with every other seed. */
const WORST_LOSS = { 'drop-unsynced': true };

/** The daemon returns before a failover, while its peers still rely on what it had only in memory. */
const KILL_AND_RESTART = COMBINATION_NAMES.withRestart('kill');

export interface EventCrash {
  /** Its name in the report. */
  readonly name: string;
  readonly storm: ChainStorm;
}

/**
 * The events that the user's plugins declare. Built-in plugins have too many to try first, so chains reach those. A
 * real process cannot be replayed up to an event.
 */
export function customEvents({ own, isReal, registry }: ScenarioUnderTest): string[] {
  if (!own || isReal) return [];
  return [...registry.events].flatMap(([name, { plugin }]) => (areBuiltIn([plugin]) ? [] : name));
}

/** Waits until each custom event has occurred. The steps share one time limit. */
export function untilCustomEvents(subject: ScenarioUnderTest): StormAction[] {
  const events = customEvents(subject);
  if (events.length === 0) return [];

  const since = unusedName('calm', subject.takenNames);
  const limitMs = waitLimitMs(subject);
  return [
    { step: { wait: '1ms', as: since } },
    ...events.map((event) => ({ step: { ...untilEvent({ event }, limitMs), since } })),
  ];
}

function waitLimitMs({ firstRuns, cluster }: ScenarioUnderTest): number {
  const { virtualTimeMs, traceEvents } = firstRuns[0]!.output.result;
  const affordableMs = (virtualTimeMs * WAIT_LIMIT.traceEvents) / traceEvents;
  // The other half of the run is for the startup and the recovery.
  const availableMs = cluster.limits.time / 1_000 / 2;
  return Math.min(Math.max(affordableMs, WAIT_LIMIT.minMs), WAIT_LIMIT.maxMs, availableMs);
}

/**
 * Of the points that a run reaches only because it waits for events, keeps those in new code. The others would give
 * chains only slower routes to the points that they know.
 */
export function withoutLateRepeats(storm: Storm, points: readonly Point[]): readonly Point[] {
  const usualWaitMs = storm.kind === 'base' ? storm.usualWaitMs : undefined;
  const [first] = points;
  if (usualWaitMs === undefined || !first) return points;

  const usualEndMs = first.atMs - first.delayMs + usualWaitMs;
  const isEarly = ({ atMs }: Point) => atMs < usualEndMs;
  const siteOf = (point: Point) =>
    COMBINATION_NAMES.site(pointName(point), point.state, point.role);
  const earlySites = new Set(points.filter(isEarly).map(siteOf));
  return points.filter((point) => isEarly(point) || !earlySites.has(siteOf(point)));
}

export class EventCrashes {
  private readonly events: ReadonlySet<string>;
  /** The names of all crashes so far, whether pending or taken. */
  private readonly planned = new Set<string>();
  private readonly pending: EventCrash[] = [];

  constructor(private readonly subject: ScenarioUnderTest) {
    this.events = new Set(customEvents(subject));
  }

  /** Plans the crashes at each new event of a storm that passed, at the first occurrence that the rules allow. */
  learn(storm: Storm, points: readonly Point[]): void {
    const eventPoints = points.filter(
      ({ kind, name }) => kind === 'event' && this.events.has(name),
    );

    for (const point of eventPoints) {
      for (const kind of [...CRASHES, KILL_AND_RESTART]) {
        const name = OPENING_NAMES.crash(kind, point.name, point.role);
        const crash = this.planned.has(name) ? undefined : this.crashAt(kind, point, storm);
        if (!crash) continue;

        this.planned.add(name);
        this.pending.push({ name, storm: crash });
      }
    }
  }

  takeNext(): EventCrash | undefined {
    return this.pending.shift();
  }

  takeAll(): EventCrash[] {
    return this.pending.splice(0);
  }

  /** Returns undefined if the rules forbid the crash. */
  private crashAt(kind: string, point: Point, storm: Storm): ChainStorm | undefined {
    const { subject, seed, uptimeUs, keys } = storm;
    const before = actionsBefore(storm, point);
    const link = new Link(this.subject, before, point, new RandomStream(seed, point.name));
    link.strikeInside(
      kind === 'power-off'
        ? link.powerOff([point.host], WORST_LOSS)
        : link.ofProcess('kill', point),
    );
    if (!this.isAllowed(link.actions, before)) return undefined;

    // Earlier faults end too, so that every peer can reach the new process.
    if (kind === KILL_AND_RESTART) link.endEarlierFaults();

    // A replica that stays up would hide what this one has lost.
    const replicas = hostsWithRole(this.subject, (role) => role === point.role).filter(
      (host) => host !== point.host,
    );
    const blackout = link.powerOff(replicas, WORST_LOSS);
    const hasReplicasToCut = kind === 'power-off' && replicas.length > 0;
    if (hasReplicasToCut && this.isAllowed([...link.actions, blackout], before)) {
      link.actions.push(blackout);
      link.wait(0.1, 0.3);
    } else link.wait(1.3, 1.8);

    const { actions } = link;
    return {
      kind: 'chain',
      subject,
      seed,
      uptimeUs,
      keys,
      actions,
      paced: {},
      isCrashAtEvent: true,
    };
  }

  private isAllowed(actions: readonly StormAction[], before: readonly StormAction[]): boolean {
    const added = drawnFaults({ actions: actions.slice(before.length) });
    return (
      added.every((fault) => mayInject(fault, this.subject)) &&
      obeysRules({ actions }, this.subject)
    );
  }
}
