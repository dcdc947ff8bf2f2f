/** Writes the daemon placement into the cluster file, using as few YAML keys as possible. */

import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { HostPlan, MissingConf } from '../../core/plugin/declarations/define.ts';
import type { Versions } from '../../core/plugin/declarations/releases.ts';
import { statementOf } from '../../core/plugin/declarations/statement.ts';
import { qualifiedName, unqualifiedName } from '../../core/plugin/loading/registry.ts';
import type { RestartPolicy } from '../../core/scenario/cluster-model.ts';
import type { HostEntry } from './cluster-file.ts';
import type { DraftHostFiles, DraftLoader, LoadedDraft } from './draft.ts';
import type { DiscoveredHost } from './hosts.ts';
import type { RolePlacer } from './placement.ts';
import type { PluginChoice } from './plugins.ts';

export interface PlacedCluster {
  readonly placement: RolePlacer;
  readonly client: string;
  /** Assumptions of the import that are not tied to a configuration file. */
  readonly remarks: readonly string[];
  readonly software: Versions;
  readonly distribution: string | undefined;
  readonly assumed: readonly Assumption[];
  readonly diskGb: number | undefined;
  readonly startTimes: Readonly<Record<string, number>> | undefined;
  readonly restartPolicies: readonly RestartPolicy[];
}

/** Loads the cluster with an explicit `daemons:` list on every host. @throws ImportAborted */
export function loadWithExplicitDaemons(
  draft: DraftLoader,
  placed: PlacedCluster,
): Promise<LoadedDraft> {
  return draft.load(entriesOf(draft, placed, (host) => ({ daemons: rolesOf(placed, host) })));
}

/**
 * Loads the cluster with roles derived from the configuration files, so that later edits to them take effect. Writes
 * `roles:` only where the files assign none. Returns undefined if the files would place a daemon on the wrong host.
 */
export async function loadWithImpliedRoles(
  draft: DraftLoader,
  placed: PlacedCluster,
  files: DraftHostFiles,
  { loaded, listed }: PluginChoice,
): Promise<LoadedDraft | undefined> {
  const { hosts } = placed.placement;
  const isImplied = (role: string, host: DiscoveredHost) =>
    loaded.some(({ roles }) => roles?.[role]?.runsOn?.(files.of(host)));

  // Each host's `roles:` entry. The added client host is looked up as `undefined`, and has none.
  const claims = new Map<DiscoveredHost | undefined, string[]>();
  for (const host of hosts) {
    const explicitRoles = rolesOf(placed, host).filter((role) => !isImplied(role, host));
    if (explicitRoles.length > 0) claims.set(host, explicitRoles);
  }

  // Set `roles:` on at least one host, or a plugin with no configuration files would put its role on every host.
  const needsClaim = loaded.some(
    (definition) => definition.conf && definition.roles && !listed.includes(definition),
  );
  if (claims.size === 0 && needsClaim) claims.set(hosts[0], rolesOf(placed, hosts[0]).slice(0, 1));

  const result = await draft.tryLoad(
    entriesOf(draft, placed, (host) => ({ roles: claims.get(host) })),
  );
  const hasPlacedRoles = ({ roles }: HostPlan, at: number) =>
    roles.toSorted().join() === rolesOf(placed, hosts[at]).sort().join();
  return 'plan' in result && result.plan.hosts.every(hasPlacedRoles) ? result : undefined;
}

function rolesOf({ placement }: PlacedCluster, host: DiscoveredHost | undefined): string[] {
  return host ? [...placement.rolesOf(host).keys()] : [];
}

/** Builds the cluster file's entries. `wordsOf` returns a host's YAML keys, and gets no host for the added client. */
function entriesOf(
  { layers, choice }: DraftLoader,
  { placement, client, remarks, ...sections }: PlacedCluster,
  wordsOf: (host?: DiscoveredHost) => HostEntry['words'],
) {
  const hosts = placement.hosts.map(
    (host): HostEntry => ({
      name: host.name,
      words: { ...networkWordsOf(host), ...wordsOf(host) },
      conf: layers.ofHost(host.name),
      remark: describeGuessedRoles(placement, host),
    }),
  );
  if (!hosts.some(({ name }) => name === client)) {
    hosts.push({ name: client, words: wordsOf(), conf: [], remark: 'has no daemons' });
  }

  const assumedWithoutFiles = layers.assumed.filter(({ conf }) => Object.keys(conf).length === 0);
  return {
    hosts,
    ...sections,
    remarks: [...remarks, ...assumedWithoutFiles.map(({ why }) => why)],
    without: layers.assumed.flatMap((assumption) => silencedWarnings(assumption, choice)),
  };
}

function networkWordsOf({ address, aliases, rack }: DiscoveredHost): HostEntry['words'] {
  return { ip: address, aliases: aliases.size > 0 ? [...aliases] : undefined, rack };
}

function describeGuessedRoles(placement: RolePlacer, host: DiscoveredHost): string | undefined {
  const guessed = [...placement.rolesOf(host)]
    .filter(([, isGuessed]) => isGuessed)
    .map(([role]) => role);
  return guessed.length > 0 ? `guessed: ${guessed.join(', ')}` : undefined;
}

function silencedWarnings(
  assumption: MissingConf,
  choice: PluginChoice,
): { warning: string; because: string }[] {
  return (assumption.without ?? [])
    .flatMap((name) => warningCodes(name, choice))
    .map((warning) => ({ warning, because: `${statementOf(assumption).lead}.` }));
}

/** Expands an advice name to warning codes. A name without a plugin prefix matches in every loaded plugin. */
function warningCodes(name: string, { loaded }: PluginChoice): string[] {
  if (name.includes('/')) return [name];
  return loaded.flatMap((plugin) =>
    Object.keys(plugin.advice ?? {})
      .filter((key) => unqualifiedName(key) === name)
      .map((key) => qualifiedName(plugin.name, 'advice', key)),
  );
}
