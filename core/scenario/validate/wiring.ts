/**
 * Clusters by roles: asks the plugins for the keys that connect the daemons under `roles:`, and adds the unset ones.
 *
 * Adding those keys is called wiring. A role is listed if some host has it under `roles:`. The configuration places a
 * role on a host if the role's `runsOn` accepts that host, as a `server.N` line does for ZooKeeper. Wiring makes the
 * placed roles match the listed ones.
 *
 * Plugins are wired in dependency order, and each sees the keys added before it. How much is added depends on what the
 * user's own configuration already places (wiring-modes.ts).
 */

import type { HostPlan, PluginDefinition } from '../../plugin/declarations/define.ts';
import type { Wiring } from '../../plugin/declarations/wiring.ts';
import type { Span } from '../../plugin/values/source.ts';
import type { ConfContext, LayeredFiles } from './conf-layers.ts';
import type { HostSource } from './hosts.ts';
import { locateConfErrors } from './invalid-conf-value.ts';
import type { ConfOrigins } from './origins.ts';
import { sortByDependencies } from './start-roles.ts';
import { WiredHostFiles, type WiredSetting } from './wired-files.ts';
import { type UserConfiguration, WIRING_MODES, wiringModeOf } from './wiring-modes.ts';
import { type Misplacement, WiringProblems } from './wiring-problems.ts';

export interface WiredCluster {
  /** For each host: the generated configuration layers. They contain only properties that the host does not set. */
  readonly layers: readonly (readonly LayeredFiles[])[];
  /** Whether a daemon stays off a host although the written files would put it there, as `workers` may. */
  isLeftOut(role: string, host: string): boolean;
  /** The roles cannot run as they are listed, and that has been reported. */
  readonly isIncomplete: boolean;
  /** The keys that were added although the user's own keys place every daemon. */
  readonly essentialKeys: readonly string[];
  /** All keys that were added. */
  readonly wiredKeys: readonly string[];
}

interface Draft {
  readonly plans: readonly HostPlan[];
  readonly origins: ConfOrigins;
}

export interface WiringContext extends ConfContext {
  readonly name: string;
  readonly at: Span;
  /** Plans the hosts with more layers on top. It reports nothing. */
  draft(layers: WiredCluster['layers']): Draft;
}

/** Undefined if no host lists a role that a plugin can wire. */
export function wireRoles(
  hosts: readonly HostSource[],
  context: WiringContext,
): WiredCluster | undefined {
  const claims = hosts.flatMap(({ claims, isExact }) => (isExact ? [] : claims));
  const listed = new Set(claims.map(({ role }) => role));
  const plugins = sortByDependencies(context.registry.plugins).filter(
    (plugin) => plugin.wiring && rolesOf(plugin).some((role) => listed.has(role)),
  );
  if (plugins.length === 0) return undefined;
  const cluster = new ClusterWiring(hosts, listed, plugins, context);
  for (const plugin of plugins) cluster.wire(plugin);
  return cluster.result();
}

function rolesOf({ roles = {} }: PluginDefinition): string[] {
  return Object.keys(roles);
}

class ClusterWiring {
  #layers: WiredCluster['layers'];
  /** The hosts with the user's configuration alone. */
  readonly #userDraft: Draft;
  /** The hosts with the keys that have been added so far. */
  #plans: readonly HostPlan[];
  /** The roles of the plugins that are wired, or have not been asked yet. */
  readonly #wiredRoles: Set<string>;
  /** The listed roles of plugins without `wiring`, which the keys of another plugin may place. */
  readonly #helperRoles: readonly string[];
  /** The files of the systems that keep their defaults. Systems that share a file are configured as one. */
  readonly #filesKeepingDefaults = new Set<string>();
  readonly #essentialKeys = new Set<string>();
  readonly #wiredKeys = new Set<string>();
  readonly #problems: WiringProblems;

  constructor(
    private readonly hosts: readonly HostSource[],
    private readonly listed: ReadonlySet<string>,
    plugins: readonly PluginDefinition[],
    private readonly context: WiringContext,
  ) {
    this.#layers = hosts.map(() => []);
    this.#userDraft = context.draft(this.#layers);
    this.#plans = this.#userDraft.plans;
    this.#wiredRoles = new Set(plugins.flatMap(rolesOf));
    const helpers = context.registry.plugins.filter(({ wiring }) => !wiring);
    this.#helperRoles = helpers.flatMap(rolesOf).filter((role) => listed.has(role));
    this.#problems = new WiringProblems(hosts, context.reporter, context.at);
  }

  wire(plugin: PluginDefinition): void {
    const hosts = this.#intendedHosts();
    const { name } = this.context;
    const wiring = locateConfErrors(hosts, (plans) => plugin.wiring!({ name, hosts: plans }));
    const roles = rolesOf(plugin);
    const isWired = wiring !== undefined && this.#apply(wiring, roles, hosts);
    if (!isWired) for (const role of roles) this.#wiredRoles.delete(role);
  }

  result(): WiredCluster {
    const intendedRoles = new Map(this.#intendedHosts().map(({ name, roles }) => [name, roles]));
    return {
      layers: this.#layers,
      isLeftOut: (role, host) =>
        this.#wiredRoles.has(role) && !intendedRoles.get(host)!.includes(role),
      isIncomplete: this.#problems.hasErrors,
      essentialKeys: [...this.#essentialKeys],
      wiredKeys: [...this.#wiredKeys],
    };
  }

  /** Returns false, and adds nothing, if the user's files decide for this system. */
  #apply(wiring: Wiring, roles: readonly string[], hosts: readonly HostPlan[]): boolean {
    const filesByHost = this.#filesOf(wiring, hosts);
    const files = [...new Set(filesByHost)];
    const mode = WIRING_MODES[wiringModeOf(this.#describe(wiring, roles, hosts, files))];
    if (mode.adds === 'none') return false;

    const added = this.#addLayers(filesByHost, (setting, hostFiles) => {
      if (!mode.addsToWholeFiles && hostFiles.wholeFileAt(setting.file)) return false;
      const isEssential =
        hostFiles.shared.includes(setting) || wiring.essential?.includes(setting.key);
      return mode.adds === 'all' || isEssential === true;
    });
    for (const { key } of added) this.#wiredKeys.add(key);
    if (mode.adds === 'essential') {
      for (const file of computedFiles(files)) this.#filesKeepingDefaults.add(file);
      for (const { key } of added) this.#essentialKeys.add(key);
    }
    for (const code of wiring.without ?? []) this.context.reporter.disable?.(code);

    const { conflicts = [], missing = [] } = mode.checksRoles ? wiring : {};
    for (const conflict of conflicts) this.#problems.conflict(conflict, files);
    if (conflicts.length > 0) return true;
    for (const role of missing) this.#problems.missing(role);
    if (missing.every(({ isOptional }) => isOptional)) this.#checkPlacement(roles, filesByHost);
    return true;
  }

  #describe(
    wiring: Wiring,
    roles: readonly string[],
    hosts: readonly HostPlan[],
    files: readonly WiredHostFiles[],
  ): UserConfiguration {
    const placedIn = wiring.placedIn ?? (this.#placesListed(roles) ? computedFiles(files) : []);
    const namesMasters = placedIn.length > 0;
    const sharesOwnFiles = computedFiles(files).some((file) =>
      this.#filesKeepingDefaults.has(file),
    );

    return {
      namesMasters,
      hasRealFiles: placedIn.some((name) => files.some((hostFiles) => hostFiles.wholeFileAt(name))),
      placesUnlisted: namesMasters && this.#placesUnlisted(roles),
      placesExactly: this.#placesExactly(roles, hosts),
      hasOwnValues: sharesOwnFiles || files.some((hostFiles) => hostFiles.hasOverrides()),
    };
  }

  /** Hosts with the same `conf` share one object, so that their files are built once. */
  #filesOf(wiring: Wiring, hosts: readonly HostPlan[]): WiredHostFiles[] {
    const filesByOrigins = new Map<object, WiredHostFiles>();
    const { registry } = this.context;
    return hosts.map((host) => {
      const origins = this.#userDraft.origins.get(host.name)!;
      const files =
        filesByOrigins.get(origins) ?? new WiredHostFiles(wiring, host, origins, registry);
      filesByOrigins.set(origins, files);
      return files;
    });
  }

  /** Returns the settings that it has added. */
  #addLayers(
    filesByHost: readonly WiredHostFiles[],
    isWanted: (setting: WiredSetting, files: WiredHostFiles) => boolean,
  ): WiredSetting[] {
    const addedSettings: WiredSetting[] = [];
    const layers = new Map<WiredHostFiles, LayeredFiles>();
    for (const files of new Set(filesByHost)) {
      const added = files.unset().filter((setting) => isWanted(setting, files));
      this.#problems.completed(files, added);
      layers.set(files, files.layersOf(added, this.context.at));
      addedSettings.push(...added);
    }

    this.#layers = filesByHost.map((files, at) => [...this.#layers[at]!, layers.get(files)!]);
    this.#plans = this.context.draft(this.#layers).plans;
    return addedSettings;
  }

  /**
   * Reports daemons that are still not placed as `roles:` says. To find the cause, undoes the user's settings one at a
   * time, and blames the first that changes the answer of `runsOn`. Reports nothing if no single setting does.
   */
  #checkPlacement(roles: readonly string[], filesByHost: readonly WiredHostFiles[]): void {
    const misplacements: Misplacement[] = [];
    for (const [at, host] of this.#intendedHosts().entries()) {
      if (this.hosts[at]!.isExact) continue;

      const files = filesByHost[at]!;
      for (const role of [...roles, ...this.#helperRoles]) {
        const runs = this.#runsOn(role, host);
        if (runs && roles.includes(role)) this.#problems.repeated(role, host);
        if (runs === undefined || runs === host.roles.includes(role)) continue;
        if (runs && this.#runsAnywhere(role, host)) continue;
        const cause = files.written.find(
          (setting) => this.#runsOn(role, files.without(setting, host)) !== runs,
        );
        if (cause) misplacements.push({ cause, role, host: host.name, isExtra: runs });
      }
    }
    this.#problems.misplaced(misplacements);
  }

  /** The hosts with the roles that they list. The user's files place only the roles that no host lists. */
  #intendedHosts(): HostPlan[] {
    return this.#userDraft.plans.map((userPlan, at) => {
      const claimed = this.hosts[at]!.claims.map(({ role }) => role);
      const isFromFiles = (role: string) => {
        if (claimed.includes(role) || this.#helperRoles.includes(role)) return false;
        if (!this.#wiredRoles.has(role)) return true;
        return !this.listed.has(role) && !this.#runsAnywhere(role, userPlan);
      };
      return { ...this.#plans[at]!, roles: [...claimed, ...userPlan.roles.filter(isFromFiles)] };
    });
  }

  /** Whether the user's configuration alone places these roles on every host that lists them. */
  #placesListed(roles: readonly string[]): boolean {
    return this.#userDraft.plans.every((plan, at) => {
      const { claims, isExact } = this.hosts[at]!;
      const wiredClaims = isExact ? [] : claims.filter(({ role }) => roles.includes(role));
      return wiredClaims.every(({ role }) => this.#runsOn(role, plan));
    });
  }

  /** Whether the user's configuration names a host for one of these roles that no host lists. */
  #placesUnlisted(roles: readonly string[]): boolean {
    const unlisted = roles.filter((role) => !this.listed.has(role));
    return this.#userDraft.plans.some((plan) =>
      unlisted.some((role) => plan.roles.includes(role) && !this.#runsAnywhere(role, plan)),
    );
  }

  #placesExactly(roles: readonly string[], intendedHosts: readonly HostPlan[]): boolean {
    return this.#userDraft.plans.every((userPlan, at) =>
      roles.every(
        (role) => userPlan.roles.includes(role) === intendedHosts[at]!.roles.includes(role),
      ),
    );
  }

  /**
   * Whether `runsOn` accepts a host regardless of its name. Such a placement is a default, which `roles:` overrides.
   */
  #runsAnywhere(role: string, host: HostPlan): boolean {
    return this.#runsOn(role, { ...host, name: '(any)', address: '(any)', aliases: [] }) ?? false;
  }

  #runsOn(role: string, host: HostPlan): boolean | undefined {
    const { definition } = this.context.registry.roles.get(role)!;
    return locateConfErrors([host], ([plan]) => definition.runsOn?.(plan!));
  }
}

function computedFiles(files: readonly WiredHostFiles[]): string[] {
  return files.flatMap(({ computed }) => computed.map(({ file }) => file));
}
