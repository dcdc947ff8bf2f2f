/**
 * Gives each host its configuration files and its roles. The files determine the roles, and `roles:` must agree.
 * In a cluster by roles, the plugins write the keys that the user has not set.
 */

import { msg } from '../../base/errors/message.ts';
import type {
  ClusterPlan,
  ConfPlan,
  HostPlan,
  WrittenKeys,
} from '../../plugin/declarations/define.ts';
import type { ProgramPlan } from '../../plugin/declarations/programs.ts';
import { derivedKeys } from '../../plugin/keys/configuration-keys.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { clusterView } from '../../plugin/loading/registry.ts';
import { report, warning } from '../../plugin/values/problem.ts';
import type { MapNode, Span } from '../../plugin/values/source.ts';
import { buildConfFile } from './conf.ts';
import {
  type ConfContext,
  type ConfReporter,
  flattenLayers,
  type Layer,
  type LayeredFiles,
  readConf,
  referencedConfKeys,
} from './conf-layers.ts';
import type { HostSource } from './hosts.ts';
import { locateConfErrors } from './invalid-conf-value.ts';
import { type ConfOrigins, type FileOrigins, traceKeyOrigins } from './origins.ts';
import { entryOf } from './shape.ts';
import { checkEnsembleSize } from './size.ts';
import { type WiredCluster, wireRoles } from './wiring.ts';

export interface ClusterSource extends ConfContext {
  readonly file: string;
  readonly fallbackName: string;
  readonly root: MapNode;
  readonly origins: ConfOrigins;
  /** The source location of each role listed under `roles:`, keyed by host and role: `m1 QuorumPeerMain`. */
  readonly claims: Map<string, Span>;
  /** The resolved module specifiers of the cluster's plugins. */
  readonly plugins: readonly string[];
  readonly programs: readonly ProgramPlan[];
}

/**
 * A host's files are built from a stack of layers, lowest first:
 *
 * 1. Keys derived from the final roles (`derivedFiles`).
 * 2. The plugins' default files (`defaultFiles`).
 * 3. The cluster's `conf`, and then the host's.
 * 4. The keys that connect the listed roles, where the user has not set them (wiring.ts).
 *
 * The lowest layer depends on the roles, which depend on the other layers. So the hosts are planned without it first,
 * and then again with it.
 */
export function planHosts(
  hosts: readonly HostSource[],
  source: ClusterSource,
): { plans: HostPlan[]; essentialKeys: readonly string[]; wiredKeys: readonly string[] } {
  const { registry } = source;
  const shared = readConf(entryOf(source.root, 'conf'), source);
  const filesByHost = hosts.map((host) => readConf(host.conf, source, host.name));
  const defaults = defaultFiles(hosts, shared, filesByHost, source);
  const unwiredLayers = filesByHost.map((files) => [defaults, shared, files]);
  const withWiring = (wiringLayers: WiredCluster['layers'] = []) =>
    unwiredLayers.map((stack, at) => [...stack, ...(wiringLayers[at] ?? [])]);

  const wired = wireRoles(hosts, {
    ...source,
    name: source.fallbackName,
    at: entryOf(source.root, 'hosts')?.keyAt ?? source.root.at,
    draft(wiringLayers) {
      // A draft reports no problems, but still records origins, so that an invalid value can be traced to its line.
      const silentSource = { ...source, reporter: SILENT, claims: new Map() };
      const release = source.release && { release: source.release };
      const plans = planEach(hosts, withWiring(wiringLayers), silentSource).map((plan) => ({
        ...plan,
        ...release,
      }));
      return { plans, origins: new Map(source.origins) };
    },
  });
  const layers = withWiring(wired?.layers);
  const draftPlans = planEach(hosts, layers, source, wired);
  const derived = derivedFiles(draftPlans, source);
  const completeLayers = draftPlans.map((host, at) => [
    filesNeededOn(derived, host, registry),
    ...layers[at]!,
  ]);
  const plans = derived.size === 0 ? draftPlans : planEach(hosts, completeLayers, source, wired);

  return {
    plans: withImpliedRoles(plans, hosts, source),
    essentialKeys: wired?.essentialKeys ?? [],
    wiredKeys: wired?.wiredKeys ?? [],
  };
}

const SILENT: ConfReporter = { problem() {}, warning() {} };

/** Adds each role that no host lists to the host that its `impliedOn` picks, if any, and warns about that. */
function withImpliedRoles(
  plans: HostPlan[],
  hosts: readonly HostSource[],
  { registry, reporter, root, claims }: ClusterSource,
): HostPlan[] {
  const claimed = new Set(hosts.flatMap((host) => host.claims.map(({ role }) => role)));
  let completed = plans;
  for (const [role, { definition }] of registry.roles) {
    const candidates = completed.filter((_, at) => !hosts[at]!.isExact);
    const host = claimed.has(role) ? undefined : definition.impliedOn?.(candidates);
    if (host === undefined) continue;
    completed = completed.map((plan) =>
      plan.name === host ? { ...plan, roles: [...plan.roles, role] } : plan,
    );
    const at = entryOf(root, 'hosts')?.keyAt ?? root.at;
    claims.set(`${host} ${role}`, at);
    reporter.warning(warning('cluster/role-assumed', { role, host }, at));
  }

  return completed;
}

/**
 * Builds each host's files, and decides its roles. A role's `runsOn` decides from the files. The listed roles
 * (`claims`) count instead if it gives no answer, if the host uses `daemons:`, or if wiring has reported an error. A
 * listed role that the files deny is an error.
 */
function planEach(
  hosts: readonly HostSource[],
  layers: readonly (readonly LayeredFiles[])[],
  source: ClusterSource,
  wired?: WiredCluster,
): HostPlan[] {
  const { registry, reporter } = source;
  const hasRoles = hosts.some(({ claims }) => claims.length > 0);
  const filePlanner = new FilePlanner(source, hasRoles);

  return hosts.map((host, at) => {
    const { name, address, aliases, index, claims, isExact } = host;
    const conf = filePlanner.confOf(name, layers[at] ?? []);
    const withoutRoles = {
      name,
      address,
      ...(aliases.length > 0 && { aliases }),
      ...host.location,
      index,
      conf,
    };
    const roles = [...registry.roles].flatMap(([role, { definition }]) => {
      if (wired?.isLeftOut(role, name)) return [];
      const isPlacedByFiles =
        isExact || wired?.isIncomplete
          ? undefined
          : locateConfErrors([withoutRoles], ([plan]) => definition.runsOn?.(plan!));
      if (isPlacedByFiles !== undefined) return isPlacedByFiles ? [role] : [];
      return claims.filter((claim) => claim.role === role).map(() => role);
    });

    for (const { role, node } of claims) {
      source.claims.set(`${name} ${role}`, node.at);
      if (roles.includes(role)) continue;
      const keys = registry.roles.get(role)?.definition.decidedBy;
      const hint = keys && msg`[runs-where-says] its hosts are determined by ${keys}`;
      report(reporter, 'cluster/claim-denied', { role, host: name }, node.at, hint);
    }

    const planned = { ...withoutRoles, roles };
    checkPortsAndIds(planned, registry);
    return planned;
  });
}

/** Evaluates each role's ports and id now, so that an invalid value is reported with its source location. */
function checkPortsAndIds(host: HostPlan, registry: Registry): void {
  for (const role of host.roles) {
    const { definition } = registry.roles.get(role)!;
    locateConfErrors([host], ([plan]) => {
      return [definition.port?.(plan!), definition.webPort?.(plan!), definition.id?.(plan!)];
    });
  }
}

/** Computes default contents from the hosts' roles, for configuration files that plugins declare key by key. */
function derivedFiles(
  hosts: readonly HostPlan[],
  { registry, root, fallbackName }: ClusterSource,
): LayeredFiles {
  const view = clusterView({ name: fallbackName, hosts }, registry);
  const files = [...registry.configurationFiles].flatMap(([name, { definition }]) => {
    const keys = derivedKeys(definition, view);
    const hasDefaults = definition.closed === true || keys.length > 0;
    return hasDefaults ? [[name, { layers: [{ keys }], at: root.at }] as const] : [];
  });
  return new Map(files);
}

/** Selects a host's configuration files: those of plugins that have a role on it, or offer commands or workloads. */
function filesNeededOn(files: LayeredFiles, host: HostPlan, registry: Registry): LayeredFiles {
  const clientEntries = [...registry.commands.values(), ...registry.workloads.values()];
  const needed = [...files].filter(([name]) => {
    const plugin = registry.configurationFiles.get(name)?.plugin;
    const isEverywhere = clientEntries.some((entry) => entry.plugin === plugin);
    return isEverywhere || host.roles.some((role) => registry.roles.get(role)?.plugin === plugin);
  });
  return new Map(needed);
}

/** Plans the files of hosts. Each distinct file is built and validated once, and the hosts that have it share it. */
class FilePlanner {
  readonly #ids = new Map<Layer | Span, number>();
  readonly #firstHostByLayers = new Map<string, Pick<HostPlan, 'name' | 'conf'>>();
  readonly #files = new Map<string, { plan: ConfPlan; origins: FileOrigins }>();

  constructor(
    private readonly source: ClusterSource,
    private readonly hasRoles: boolean,
  ) {}

  confOf(host: string, stack: readonly LayeredFiles[]): HostPlan['conf'] {
    const { source } = this;
    const files = stack.flatMap((layered) => [...layered]);
    const key = files.map(([name, { layers }]) => `${name} ${this.#idsOf(layers)}`).join('\n');
    const representative = this.#firstHostByLayers.getOrInsertComputed(key, () => {
      const planned = { name: host, conf: this.#planFiles(host, stack) };
      checkEnsembleSize(planned, this.hasRoles, source);
      return planned;
    });

    source.origins.set(host, source.origins.get(representative.name)!);
    return representative.conf;
  }

  #planFiles(host: string, stack: readonly LayeredFiles[]): HostPlan['conf'] {
    const { source } = this;
    const origins = new Map<string, FileOrigins>();
    source.origins.set(host, origins);

    const names = new Set(stack.flatMap((files) => [...files.keys()]));
    const allLayers = stack.flatMap((files) => [...files.values()]).flatMap(({ layers }) => layers);
    const placeholders = referencedConfKeys(allLayers);

    const conf: Record<string, ConfPlan> = {};
    for (const name of names) {
      const versions = stack.flatMap((files) => files.get(name) ?? []);
      const layers = versions.flatMap((version) => version.layers);
      const { at } = versions.at(-1)!;

      const key = JSON.stringify([name, this.#idsOf([...layers, at]), ...placeholders]);
      const file = this.#files.getOrInsertComputed(key, () => ({
        origins: traceKeyOrigins(source.registry.configurationFiles.get(name)?.definition, layers),
        plan: buildConfFile(name, layers, at, { ...source, placeholders }),
      }));
      origins.set(name, file.origins);
      conf[name] = file.plan;
    }

    return conf;
  }

  /** Numbers objects by identity, in the order in which they are first seen. */
  #idsOf(objects: readonly (Layer | Span)[]): number[] {
    return objects.map((object) => this.#ids.getOrInsert(object, this.#ids.size));
  }
}

/** Asks the plugins for their default configuration, given the roles and the keys that the cluster sets. */
function defaultFiles(
  hosts: readonly HostSource[],
  shared: LayeredFiles,
  filesByHost: readonly LayeredFiles[],
  { registry, root, fallbackName }: ClusterSource,
): LayeredFiles {
  const plan: ClusterPlan = {
    name: fallbackName,
    hosts: hosts.map(({ name, address, location, index, claims }, at) => {
      const conf = keysByFile([shared, filesByHost[at]!], registry);
      return { name, address, ...location, index, conf, roles: claims.map(({ role }) => role) };
    }),
  };
  const userKeys = writtenKeys([shared, ...filesByHost]);

  const files = new Map<string, { layers: readonly Layer[]; at: Span }>();
  for (const plugin of registry.plugins) {
    for (const [name, content] of Object.entries(plugin.conf?.(plan, userKeys) ?? {})) {
      const { at } = root;
      const layer: Layer =
        typeof content === 'string'
          ? { text: content, at, placeAt: () => at, isComputed: true }
          : { keys: Object.entries(content) };
      files.set(name, { layers: [layer], at });
    }
  }

  return files;
}

/** A host's files with only the keys that the cluster file sets one by one. */
function keysByFile(stack: readonly LayeredFiles[], registry: Registry): HostPlan['conf'] {
  const conf: Record<string, ConfPlan> = {};
  for (const [name, { layers }] of stack.flatMap((files) => [...files])) {
    const path = registry.configurationFiles.get(name)?.definition.path ?? name;
    const keys = { ...conf[name]?.keys, ...Object.fromEntries(flattenLayers(layers).keys) };
    conf[name] = { name, path, text: '', keys };
  }
  return conf;
}

function writtenKeys(userFiles: readonly LayeredFiles[]): WrittenKeys {
  const keysOfFile: Record<string, string[]> = {};
  for (const [name, { layers }] of userFiles.flatMap((files) => [...files])) {
    const keys = layers.flatMap((layer) => ('keys' in layer ? layer.keys : []));
    keysOfFile[name] = [...(keysOfFile[name] ?? []), ...keys.map(([key]) => key)];
  }
  return keysOfFile;
}
