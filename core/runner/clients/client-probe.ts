/**
 * Stops the timeline of a replay at one moment, and lets a new client of each system write.
 *
 * A system is a plugin with a running role. Its client starts on one host, and on the others if the first fails or is
 * slow. One successful write is enough for a system, but every system must succeed. Setting `outcome` ends the replay.
 */

import { messageAt, msg } from '../../base/errors/message.ts';
import type { ErrorCode } from '../../base/errors/table.ts';
import type { Truth } from '../../base/util/truth.ts';
import { BUILT_IN_PLUGINS } from '../../plugin/loading/reserved.ts';
import type { CheckWorld } from '../../plugin/matchers/world.ts';
import { errorOfFailedEvent, FAILED_EVENT } from '../../simulator/kernel/failure.ts';
import { hostOfLane } from '../../simulator/kernel/host-lanes.ts';
import { SECOND } from '../../simulator/kernel/time.ts';
import type { RecordOf } from '../../simulator/kernel/trace.ts';
import type { ClientOutcome } from '../../timeline/assertions/client-evidence.ts';
import { type Instant, spread } from '../../timeline/temporal/client-moments.ts';
import type { TimelineRun } from '../../timeline/timeline-run.ts';
import { ATTEMPT_ENDED, clientProgramName } from './client-program.ts';
import { SERVER_CHOSEN } from './server-choice.ts';

/** Long enough for an HDFS client to time out on three unresponsive DataNodes. */
const PATIENCE_MINUTES = 5;
/** The other client hosts join in if the first has failed, or has not finished by then. */
const HEAD_START_US = 5 * SECOND;
const MAX_CLIENT_HOSTS = 16;
/**
 * Hitting one of these limits leaves the write's outcome unknown. Any other error, in a client or a server, fails it.
 */
const SIMULATOR_LIMITS: readonly ErrorCode[] = ['kernel/too-many-events', 'kernel/too-many-bytes'];
const BEST_FIRST: readonly Truth[] = [true, 'unknown', false];
const WORST_FIRST: readonly Truth[] = [false, 'unknown', true];

/** The clients of one system. */
interface Attempts {
  /** The result of the plugin's `writes.target`, as JSON. */
  readonly target: string;
  readonly remainingHosts: string[];
  readonly outcomes: ClientOutcome[];
  /** The largest number of servers among which a client has chosen. */
  servers: number;
}

export interface ProbeOutcome extends ClientOutcome {
  /** For a client that has failed: the number of servers among which it chose at random. */
  readonly servers?: number;
}

export class ClientProbe {
  outcome: ProbeOutcome | undefined;
  private readonly systems = new Map<string, Attempts>();
  private hosts: readonly string[] = [];

  constructor(
    private readonly timelineRun: TimelineRun,
    /** The index of the server that each client tries first. If undefined, clients choose at random. */
    private readonly firstServer: number | undefined,
  ) {
    const { timeline } = timelineRun;
    timeline.on(ATTEMPT_ENDED, (record) => this.onAttemptEnded(record));
    timeline.on(SERVER_CHOSEN, ({ data }) => {
      const attempts = this.systems.get(data.system)!;
      attempts.servers = Math.max(attempts.servers, data.servers);
    });
    timeline.on(FAILED_EVENT, ({ data }) => {
      const error = errorOfFailedEvent(data);
      const holds = SIMULATOR_LIMITS.includes(error.code) ? 'unknown' : false;
      this.outcome ??= { holds, why: messageAt(error, 'message') };
    });
  }

  /**
   * Starts the clients at `atUs`, once the timeline has taken `actionsBefore` actions. The count picks a point between
   * actions that share a virtual time, such as a heal and the next fault. Call this before the run starts, so that the
   * clients precede the later actions at that time.
   */
  schedule({ atUs, actionsBefore = 0 }: Instant): void {
    const { timeline } = this.timelineRun;
    let isDue = false;
    const suspendIfDue = () => {
      if (!isDue || timeline.actionCount < actionsBefore) return;
      isDue = false;
      this.suspend();
      // The heal or fault that is under way first finishes its own bookkeeping.
      timeline.lane.at(atUs, () => this.startProbing());
    };

    timeline.onAction(suspendIfDue);
    timeline.lane.at(atUs, () => {
      isDue = true;
      suspendIfDue();
    });
  }

  private suspend(): void {
    const { armed, timeline } = this.timelineRun;
    // A fault that waits for its trigger lies in the future, and the clients must not set it off.
    for (const { disarm } of [...armed.values()]) disarm();
    timeline.suspend();
  }

  private startProbing(): void {
    const { timelineRun } = this;
    const { timeline } = timelineRun;
    const world = timelineRun.stepView(timelineRun, 'clients');
    this.hosts = clientHosts(world);

    for (const { name, writes } of world.systems) {
      if (!writes?.attempt) continue;
      const target = JSON.stringify(writes.target?.(world) ?? null);
      this.systems.set(name, { target, remainingHosts: [...this.hosts], outcomes: [], servers: 0 });
      this.startClients(name, 1);
      timeline.lane.at(timeline.now + HEAD_START_US, () => this.startClients(name));
    }

    timeline.lane.at(timeline.now + PATIENCE_MINUTES * 60 * SECOND, () => this.finish());
    if (this.systems.size === 0) this.finish();
  }

  /** Starts a client on each of the next `count` hosts, unless a client of this system has already written. */
  private startClients(system: string, count = MAX_CLIENT_HOSTS): void {
    const { target, remainingHosts, outcomes } = this.systems.get(system)!;
    if (hasSuccess(outcomes)) return;

    const program = clientProgramName(system);
    const argv = [program, target];
    if (this.firstServer !== undefined) argv.push(`${this.firstServer}`);

    for (const host of remainingHosts.splice(0, count))
      this.timelineRun.timeline.deliver(host, { verb: 'start', program, argv });
  }

  private onAttemptEnded({ lane, data }: RecordOf<'client/attempt-ended'>): void {
    const { system, holds, saw, untested } = data;
    const host = hostOfLane(this.timelineRun.scenario.cluster.hosts, lane)!.name;
    const why = msg`[client-failed] a new \`${system}\` client on ${host} could not write: ${saw.split('\n')[0]!}`;
    this.systems.get(system)!.outcomes.push({ holds, why, untested });
    this.startClients(system);

    const hasResult = ({ outcomes }: Attempts) =>
      outcomes.length === this.hosts.length || hasSuccess(outcomes);
    if ([...this.systems.values()].every(hasResult)) this.finish();
  }

  /** Reports the first system that fails, because later systems depend on earlier ones. */
  private finish(): void {
    const outcomes = this.timelineRun.viewSources.systems.map(({ name }) => this.outcomeOf(name));
    const { untested } = outcomes.find((outcome) => outcome.untested) ?? {};
    this.outcome ??= { ...preferredOutcome(outcomes, WORST_FIRST)!, untested };
  }

  private outcomeOf(system: string): ProbeOutcome {
    const attempts = this.systems.get(system);
    if (!attempts) {
      const why = msg`[plugin-has-no-client] the plugin \`${system}\` does not declare \`writes.attempt\``;
      // A built-in plugin without a client only supports another system, and that system's client tests both.
      return { holds: BUILT_IN_PLUGINS.includes(system) ? true : 'unknown', why };
    }

    const why = msg`[client-hangs] a new \`${system}\` client on ${this.hosts.join(', ')} did not complete a write within ${PATIENCE_MINUTES} minutes`;
    const outcome = preferredOutcome(attempts.outcomes, BEST_FIRST) ?? {
      holds: false,
      why,
    };
    return outcome.holds === false ? { ...outcome, servers: attempts.servers } : outcome;
  }
}

function hasSuccess(outcomes: readonly ClientOutcome[]): boolean {
  return outcomes.some(({ holds }) => holds === true);
}

/** Returns the first outcome whose `holds` is `order[0]`, or else the first with `order[1]`, and so on. */
function preferredOutcome(
  outcomes: readonly ProbeOutcome[],
  order: readonly Truth[],
): ProbeOutcome | undefined {
  return order.flatMap((truth) => outcomes.filter(({ holds }) => holds === truth))[0];
}

/** Picks the hosts on which clients run: powered hosts without daemons or, if there are none, any powered hosts. */
function clientHosts(world: CheckWorld): readonly string[] {
  const powered = world.cluster.hosts.filter(({ name }) => world.isPowered(name));
  const withoutDaemons = powered.filter(({ roles }) => roles.length === 0);
  return spread(withoutDaemons.length > 0 ? withoutDaemons : powered, MAX_CLIENT_HOSTS).map(
    ({ name }) => name,
  );
}
