/** Looks up what plugins declare about each role: its rollout procedure, start order and the settings it reads. */

import { posix } from 'node:path';
import { groupBy, maxBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import type { Procedure, Setting } from '../../../core/plugin/declarations/procedure.ts';
import { keyCatalogue } from '../../../core/plugin/keys/key-catalogue.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { asAccount } from '../../../core/plugin/service-accounts.ts';
import { formatDuration } from '../../../core/plugin/values/duration.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { masterRoleQuorums } from '../../../core/scenario/single-points.ts';
import {
  readyCheck,
  sortByDependencies,
  startCommand,
} from '../../../core/scenario/validate/start-roles.ts';
import { needsRestart } from '../../changes/launch-changes.ts';
import { hostNamed, type RolloutClusters } from '../../changes/subject.ts';
import { listFailureModes } from '../../trials/failure-modes.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import { builtInHelpers, type Helpers } from '../runbook/helpers.ts';
import type { TrialDaemon } from './plan.ts';

/** A check times out after this long plus the startup time of the slowest daemon. */
const STEP_TIMEOUT_MS = 600_000;

export function formatMillis(ms: number): string {
  return formatDuration(Math.round(ms) * 1_000);
}

export class RoleCatalog {
  readonly registry: Registry;
  /** All roles in start order: dependencies first. */
  readonly order: readonly string[];
  /** The timeout of a check, as a value for `within`. */
  readonly checkTimeout: string;
  readonly checkTimeoutMs: number;
  /** The bash functions of all procedures. */
  readonly helpers: Helpers;
  /** The host that runs the loops over other hosts: the one with the most masters among those in both OLD and NEW. */
  readonly adminHost: string;
  /** The hosts without a master, which the runbook handles in a loop. Empty if the runbook uses no such loops. */
  readonly workers: readonly HostPlan[];
  private readonly model: ClusterModel;
  private readonly procedures: ReadonlyMap<string, Procedure>;
  /** File and key -> the roles that must restart when it changes, as declared by failure modes. */
  private readonly knownReaders: ReadonlyMap<string, readonly string[]>;

  constructor(private readonly subject: RolloutClusters) {
    const { model, registry } = subject.cluster;
    this.model = model;
    this.registry = registry;

    const plugins = sortByDependencies(registry.plugins);
    this.procedures = new Map(plugins.flatMap(({ procedures = {} }) => Object.entries(procedures)));

    const roles = plugins.flatMap(({ procedures, roles }) =>
      Object.keys({ ...procedures, ...roles }),
    );
    this.order = [...new Set([...roles, ...registry.roles.keys()])];

    this.knownReaders = readersByKey(registry, model);
    this.helpers = Object.assign(
      {},
      builtInHelpers(),
      ...[...this.procedures.values()].map(({ helpers }) => helpers),
    );

    const admin = pickAdminHost(subject);
    this.adminHost = admin.name;
    this.workers = listLoopedWorkers(subject, admin);

    const startsMs = Object.values(model.restartTimes ?? {}).map(({ maxMs }) => maxMs);
    this.checkTimeoutMs = STEP_TIMEOUT_MS + Math.max(0, ...startsMs);
    this.checkTimeout = formatMillis(this.checkTimeoutMs);
  }

  /** Whether the daemon is one of several workers, whose steps are a loop. */
  isLooped({ host, role }: TrialDaemon): boolean {
    const peers = this.workers.filter(({ roles }) => roles.includes(role));
    return peers.length > 1 && hostNamed(peers, host) !== undefined;
  }

  procedureOf(role: string): Procedure | undefined {
    return this.procedures.get(role);
  }

  /**
   * Whether a change of the setting makes the daemon outdated. A setting without a `key` stands for a whole file. The
   * daemon must load the setting, or a script that names its file. Several daemons may share a launch script, so for
   * such a script `needsRestart` decides whether the change concerns this one.
   */
  reads(role: string, setting: Setting, host: HostPlan): boolean {
    const scripts = scriptsThatName(setting.file, host);
    if (scripts.some((file) => this.loads(role, { file }, host))) return true;
    if (!this.loads(role, setting, host)) return false;
    const launch = setting.key === undefined && this.procedureOf(role)?.launch?.(host);
    if (!launch) return true;
    const { launches, launchScripts } = this.subject.sourceChanges;
    const script = posix.basename(setting.file);
    return (
      !launchScripts.has(script) ||
      needsRestart(launches, script, { role, hosts: [host.name], launch })
    );
  }

  private loads(role: string, setting: Setting, host: HostPlan): boolean {
    const opaque = this.subject.opaqueFiles.get(setting.file);
    if (opaque) return !opaque.readLike || this.loads(role, { file: opaque.readLike }, host);
    const declaredReaders = this.knownReaders.get(settingId(setting));
    if (declaredReaders?.includes(role)) return true;
    const isLoaded = this.procedureOf(role)?.reads(setting, host) ?? false;
    return isLoaded && keyCatalogue(this.registry).isReadBy(role, setting, host);
  }

  /** Returns the roles of all plugins that depend on this role's plugin. */
  dependentsOf(role: string): string[] {
    const { plugin } = this.registry.roles.get(role)!;
    const dependents = this.registry.plugins.filter(({ requires = {} }) => plugin in requires);
    return dependents.flatMap(({ procedures = {} }) => Object.keys(procedures));
  }

  sorted<T extends TrialDaemon>(daemons: readonly T[]): T[] {
    return daemons.toSorted((a, b) => this.order.indexOf(a.role) - this.order.indexOf(b.role));
  }

  startLine(daemon: TrialDaemon): string {
    const { definition } = this.registry.roles.get(daemon.role)!;
    return (
      this.installationCommand('start', daemon) ?? startCommand(daemon.role, definition, this.model)
    );
  }

  /** Returns a step that starts the daemon, and passes even if it is already running. */
  startStep(daemon: TrialDaemon): Plain {
    return { host: daemon.host, run: this.startLine(daemon), exit: 'any' };
  }

  /** Like `startStep`, but never starts a second process, whose abort would count as harm. */
  startIfDownStep(daemon: TrialDaemon): Plain {
    const { startedWith } = this.registry.roles.get(daemon.role)!.definition;
    // Start scripts and systemd already refuse to start a second process.
    if (startedWith ?? this.installationCommand('start', daemon)) return this.startStep(daemon);
    const isRunning = `pgrep -f '(^|[ /.])${daemon.role}( |$)' >/dev/null`;
    return {
      ...this.startStep(daemon),
      run: `if ! ${isRunning}; then ${this.startLine(daemon)} fi`,
    };
  }

  stopLine(daemon: TrialDaemon): string {
    const { account } = this.registry.roles.get(daemon.role)!.definition;
    return (
      this.installationCommand('stop', daemon) ??
      asAccount(this.model, account, this.procedureOf(daemon.role)!.stoppedWith)
    );
  }

  /** Returns checks that these daemons are running in a settled state, such as leader or follower. */
  readyChecks(daemons: readonly TrialDaemon[]): Plain[] {
    return this.order.flatMap((role): Plain[] => {
      const hosts = daemons.flatMap((daemon) => (daemon.role === role ? daemon.host : []));
      const { definition } = this.registry.roles.get(role)!;
      return groupBy(hosts, (host) => this.idleStateOf({ host, role }) ?? '').flatMap(
        (sameState) => {
          const idle = this.idleStateOf({ host: sameState[0]!, role });
          const standing = { ...definition.standing, ...(idle && { [idle]: 'follows' as const }) };
          return [readyCheck(role, { ...definition, standing }, sameState)].flat() as Plain[];
        },
      );
    });
  }

  /**
   * Returns the daemon's `idleState`. Checks both the old and the new configuration, since it may be running with
   * either.
   */
  private idleStateOf({ host, role }: TrialDaemon): string | undefined {
    const { definition } = this.registry.roles.get(role)!;
    const plans = [...this.model.hosts, ...this.subject.target.hosts].filter(
      ({ name }) => name === host,
    );
    return plans.map((plan) => definition.idleState?.(plan)).find(Boolean);
  }

  /** Returns the command that the host's installation needs in place of the role's usual one. */
  private installationCommand(verb: 'start' | 'stop', daemon: TrialDaemon): string | undefined {
    const host = hostNamed(this.model.hosts, daemon.host)!;
    return (
      this.systemctl(verb, daemon) ?? this.procedureOf(daemon.role)?.commandOfRelease?.(verb, host)
    );
  }

  /** Returns the `systemctl` command if systemd manages the daemon, since systemd would undo a stop by script. */
  private systemctl(verb: string, { host, role }: TrialDaemon): string | undefined {
    const { systemd } = this.model;
    if (!systemd || systemd.hosts?.includes(host) === false) return undefined;
    if (systemd.roles?.includes(role) === false) return undefined;
    return `systemctl ${verb} ${this.registry.roles.get(role)!.definition.aliases?.[0] ?? role}`;
  }
}

function readersByKey(registry: Registry, model: ClusterModel): Map<string, readonly string[]> {
  const changes = listFailureModes(registry, model).flatMap(({ set = [] }) => set);
  return new Map(
    changes.flatMap(({ file, key, restart }) =>
      restart ? [[settingId({ file, key }), restart]] : [],
    ),
  );
}

function settingId({ file, key }: Setting): string {
  return `${file} ${key}`;
}

function pickAdminHost({ cluster, target }: RolloutClusters): HostPlan {
  const oldServers = cluster.model.hosts.filter(hasDaemons);
  const newServers = target.hosts.filter(hasDaemons);
  const staying = oldServers.filter(({ name }) => hostNamed(newServers, name));

  const withMostMasters = maxBy(staying, (host) => countMasters(host, cluster.registry));
  return withMostMasters ?? oldServers[0] ?? newServers[0]!;
}

function listLoopedWorkers(
  { cluster, target, pods, leftOut }: RolloutClusters,
  admin: HostPlan,
): HostPlan[] {
  const hasMaster = (host: HostPlan) => countMasters(host, cluster.registry) > 0;
  const usesLoops = pods.size === 0 && (hasMaster(admin) || leftOut.length > 0);
  if (!usesLoops) return [];

  const servers = [...cluster.model.hosts, ...target.hosts].filter(hasDaemons);
  const masterHosts = servers.filter(hasMaster);
  return uniqueBy(servers, ({ name }) => name).filter(({ name }) => !hostNamed(masterHosts, name));
}

function hasDaemons({ roles }: HostPlan): boolean {
  return roles.length > 0;
}

function countMasters({ roles }: HostPlan, { plugins }: Registry): number {
  const masters = masterRoleQuorums(plugins);
  return roles.filter((role) => masters.has(role)).length;
}

/** Returns the daemon scripts that refer to this path (a JAAS file, for example), directly or through other scripts. */
function scriptsThatName(path: string, { conf }: HostPlan): string[] {
  if (!path.startsWith('/')) return [];
  const scripts = Object.values(conf).filter(({ name }) => /\.(sh|env)$/.test(name));
  const reached = new Set([path]);
  for (const file of reached) {
    const baseName = file.slice(file.lastIndexOf('/') + 1);
    for (const { name, text } of scripts) if (text.includes(`/${baseName}`)) reached.add(name);
  }
  return [...reached].filter((name) => !name.startsWith('/'));
}
