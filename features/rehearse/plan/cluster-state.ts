/** The files and the running daemons of a cluster at one point of a plan, and how commands change them. */

import { groupBy } from '../../../core/base/util/lists.ts';
import type { ClusterPlan, HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import {
  changesBetween,
  type FilesByHost,
  type HostConfFiles,
  withEdits,
} from '../../changes/settings.ts';
import type { PlannedCommand } from '../runbook/shell-commands.ts';
import { daemonId, type StepCommands, subtractDaemons, type TrialDaemon } from './plan.ts';

export interface RunningDaemon extends TrialDaemon {
  /** The configuration that the daemon last loaded. Undefined forces a restart. */
  readonly loaded: HostConfFiles | undefined;
  /**
   * True from the daemon's start until its health checks pass. Pre-stop checks for other daemons ignore it meanwhile.
   */
  readonly isUnchecked?: boolean;
}

export interface ClusterState {
  readonly files: FilesByHost;
  /** Ordered by their latest start or refresh, oldest first. */
  readonly daemons: readonly RunningDaemon[];
  /** The changes of the files so far, oldest first. */
  readonly history: readonly Revision[];
}

export interface Revision {
  readonly before: ClusterState;
  /** The commands that undo the change. Undefined if it is irreversible. */
  readonly undo: StepCommands | undefined;
  /** True if the daemons made the change themselves, so that it needs no restart. */
  readonly isLive: boolean;
}

/** Returns the hosts with the files and the daemons of a state. */
export function clusterIn(
  { files, daemons }: ClusterState,
  { name, hosts }: ClusterPlan,
): ClusterPlan {
  const byHost = new Map(
    groupBy(daemons, ({ host }) => host).map((sameHost) => [sameHost[0]!.host, sameHost]),
  );
  const withState = (host: HostPlan) => ({
    ...host,
    conf: files.get(host.name)!,
    roles: (byHost.get(host.name) ?? []).map(({ role }) => role),
    loaded: Object.fromEntries(
      (byHost.get(host.name) ?? []).map(({ role, loaded }) => [role, loaded]),
    ),
  });

  return { name, hosts: hosts.map(withState) };
}

export function afterCommand(
  state: ClusterState,
  { host, effect, verifies, refreshes }: PlannedCommand,
): ClusterState {
  const { files, daemons } = state;
  const changed = refreshes ?? (effect && { host, role: effect.role });
  if (changed) {
    const isUnchecked = effect !== undefined && effect.is !== 'refresh';
    const daemon = { ...changed, loaded: files.get(changed.host), isUnchecked };
    const unaffected = subtractDaemons(daemons, [daemon]);
    return { ...state, daemons: effect?.is === 'stop' ? unaffected : [...unaffected, daemon] };
  }
  if (!verifies) return state;

  const checked = daemons.map((daemon) =>
    daemonId(daemon) === daemonId(verifies) ? { ...daemon, isUnchecked: false } : daemon,
  );
  return { ...state, daemons: checked };
}

/**
 * Returns the state after a live reconfiguration, in which the daemons rewrite their files and apply them without a
 * restart.
 */
export function afterLiveEdit(
  state: ClusterState,
  files: FilesByHost,
  registry: Registry,
): ClusterState {
  const daemons = state.daemons.map((daemon) => {
    const { host, loaded } = daemon;
    const changes = changesBetween(state.files.get(host)!, files.get(host)!, registry);
    return { ...daemon, loaded: loaded && withEdits(loaded, changes) };
  });
  return { ...state, files, daemons };
}
