/** Tells the daemons that do not work at the end of a failed run from those that do. It observes, and infers nothing. */

import { unique } from '../../../core/base/util/lists.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { leadingStates } from '../../../core/plugin/declarations/service.ts';
import type { BrokenDaemon, DaemonHealth } from '../../../core/result/failure.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { TimelineRun } from '../../../core/timeline/timeline-run.ts';
import { type FailedCommand, lastErrorOf, type SymptomSources } from '../causes/symptoms.ts';
import type { HostProgram } from '../events/trace-index.ts';
import { endingOf } from './endings.ts';

export async function daemonHealth(
  timelineRun: TimelineRun,
  sources: SymptomSources,
  command?: FailedCommand,
): Promise<DaemonHealth> {
  const broken: BrokenDaemon[] = [];
  let healthy = 0;
  const unstartedDaemons: Pick<BrokenDaemon, 'host' | 'role'>[] = [];

  for (const host of timelineRun.scenario.cluster.hosts) {
    for (const role of unique(timelineRun.viewSources.members.daemonsOn(host))) {
      const daemon = { lane: host.index, program: role };
      const state = brokenState(timelineRun, host, role);
      if (state === undefined) healthy++;
      else if (state === 'gone' && sources.traceIndex.changesOf(daemon).length === 0)
        unstartedDaemons.push({ host: host.name, role });
      else {
        const nextStart = timelineRun.supervisor.nextStartOf(host, role);
        const reason = await reasonOf(daemon, state, sources);
        const hasDefect = timelineRun.view
          .running(role)
          .some(({ published }) => published.defect === state);
        const hasOnlyState = !reason.error && !hasDefect;
        if (hasOnlyState && isUninvolvedWorker(timelineRun, host, role, command)) {
          healthy++;
          continue;
        }

        broken.push({
          host: host.name,
          role,
          state,
          ...(hasDefect && { hasDefect }),
          ...reason,
          ...(nextStart && { nextStart }),
        });
      }
    }
  }

  const unstarted = unstartedDaemons.length;
  const quorum = unstarted === 0 && remainingQuorum(broken, timelineRun);
  return {
    broken,
    healthy,
    unstarted,
    ...(unstarted > 0 && { unstartedDaemons }),
    ...(quorum && { quorum }),
  };
}

function remainingQuorum(
  broken: readonly BrokenDaemon[],
  { registry, scenario }: TimelineRun,
): DaemonHealth['quorum'] {
  const [role, ...otherRoles] = unique(broken.map((daemon) => daemon.role));
  if (!role || otherRoles.length > 0) return undefined;
  if (masterRoleQuorums(registry.plugins).get(role) !== 'majority') return undefined;

  const size = scenario.cluster.hosts.filter(({ roles }) => roles.includes(role)).length;
  const working = size - broken.length;
  return 2 * working > size ? { role, working, size } : undefined;
}

/**
 * Whether the leading master counts this running worker as live, and the failed command ended without calling it.
 * Its own state then only lags behind, as a DataNode's does for one heartbeat after a failover.
 */
function isUninvolvedWorker(
  { view, registry }: TimelineRun,
  host: HostPlan,
  role: string,
  command: FailedCommand | undefined,
): boolean {
  if (!command?.hasExited) return false;
  if (command.peers.some(({ lane, program }) => lane === host.index && program === role))
    return false;

  const masterRole = registry.roles.get(role)?.definition.joins?.master;
  const worker = view.running(role).find((process) => process.host === host.name);
  if (!masterRole || !worker?.state || worker.stopped) return false;

  const leading = leadingStates(registry.roles.get(masterRole)!.definition);
  return view
    .running(masterRole)
    .filter(({ state = '', stopped }) => !stopped && leading.includes(state))
    .some((master) => view.liveMembers.has(master, role, host.name));
}

async function reasonOf(
  daemon: HostProgram,
  state: string,
  sources: SymptomSources,
): Promise<Pick<BrokenDaemon, 'error' | 'ending'>> {
  const { traceIndex, usage } = sources;
  const lastChange = traceIndex.changesOf(daemon).at(-1);
  const hasEnded = state === 'gone' && lastChange?.kind === EVENT_KIND.exited;
  const ending = hasEnded ? endingOf(lastChange, traceIndex, usage) : undefined;
  // What a daemon logs while it shuts down on request is not why it is gone.
  const error = ending?.signal ? undefined : await lastErrorOf(daemon, sources);
  // The role last ran as a command, such as a format. That clean exit does not explain why the daemon is missing.
  if (!error && hasEnded && !ending?.signal && traceIndex.endsCommand(lastChange)) return {};
  return { ...(error && !error.isVague && { error: error.message }), ...(ending && { ending }) };
}

/**
 * Undefined for a daemon that works. A standby counts as broken while its role has no leader.
 *
 * The result is the first that applies: `powered off`, `gone`, `paused`, `starting` (it has not reported a state
 * yet), the defect that it has published, or its own state. Its own state counts as broken if the role lacks a leader
 * or the state is classified as `seeks` (not ready), but never if it is the daemon's idle state.
 */
function brokenState(timelineRun: TimelineRun, host: HostPlan, role: string): string | undefined {
  const { view, registry } = timelineRun;
  if (!view.isPowered(host.name)) return 'powered off';

  const processes = view.running(role);
  const daemon = processes.find((process) => process.host === host.name);
  const definition = registry.roles.get(role)?.definition;
  if (!daemon || !definition) return 'gone';
  if (daemon.stopped) return 'paused';
  if (daemon.state === undefined) return definition.states.length > 0 ? 'starting' : undefined;

  const { defect, idleState = definition.idleState?.(host) } = daemon.published;
  if (defect) return defect;
  if (daemon.state === idleState) return undefined;

  const leading = leadingStates(definition);
  const hasLeader = processes.some(
    ({ state = '', stopped }) => !stopped && leading.includes(state),
  );
  const lacksLeader = leading.length > 0 && !hasLeader;
  return lacksLeader || definition.standing?.[daemon.state] === 'seeks' ? daemon.state : undefined;
}

export function isDown({ state }: BrokenDaemon): boolean {
  return ['gone', 'paused', 'powered off'].includes(state);
}
