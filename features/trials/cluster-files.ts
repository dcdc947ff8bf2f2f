/**
 * Generates a self-contained copy of the simulated cluster: a cluster file and its configuration files.
 * The copy has only the values that the simulation reads, and may have fewer hosts or changed keys.
 */

import { dirname, isAbsolute, posix, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { groupBy } from '../../core/base/util/lists.ts';
import { toPosixPath } from '../../core/base/util/paths.ts';
import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import { BUILT_IN_PLUGINS } from '../../core/plugin/loading/reserved.ts';
import type { SourceNode } from '../../core/plugin/values/source.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { RestartPolicy } from '../../core/scenario/cluster-model.ts';
import { entryOf } from '../../core/scenario/validate/shape.ts';
import { placesDaemons, runsAnyRole } from '../../core/scenario/validate/surprises.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import { setKey } from '../../core/stdlib/formats/edit-keys.ts';
import { ConfFileRedactor } from '../../report/redaction/redacted-files.ts';
import type { Secrets } from '../../report/redaction/secrets.ts';
import { CLUSTER_FILE } from '../import/index.ts';
import { formatStartTimes, type StartTimes } from './start-times.ts';
import { formatYaml, toPlainData } from './yaml-text.ts';

export interface ClusterDraft {
  readonly original: LoadedCluster;
  readonly hosts: readonly HostPlan[];
  readonly secrets: Secrets;
  readonly edits: readonly ConfEdit[];
  /** Hosts that no configuration file lists. The generated cluster file must name their daemons explicitly. */
  readonly unlistedHosts?: readonly string[];
  /** Replaces the releases of the original. */
  readonly software?: Readonly<Record<string, string>>;
  readonly startTimes?: StartTimes;
  /** Not copied from the original, since a rehearsal ends and starts its containers itself. */
  readonly restartPolicies?: readonly RestartPolicy[] | undefined;
  /** Overrides the cluster's stages, in order to leave out services that fail to start. */
  readonly stages?: Readonly<Record<string, unknown>>;
}

const HEAD = 'The cluster that `quorate assess` simulated. Secrets in its files are replaced.';
/** Sections that are copied from the original cluster file. */
const KEPT = [
  'software',
  'programs',
  'network',
  'disk',
  'systemd',
  'service-accounts',
  'absent-programs',
  'clock',
  'startup',
  'stages',
];

const IDLE_PLUGINS = { warning: 'cluster/no-daemon', because: 'all loaded plugins are listed' };

/**
 * Returns the text of each generated file, by its path in `directory`.
 *
 * Each distinct version of a configuration file is written once. If all hosts have the file, its most common version
 * becomes `conf/NAME`, the cluster's default. Any other becomes `conf/HOST/NAME`, after the first host that has it.
 */
export function clusterFiles(draft: ClusterDraft, directory: string): ReadonlyMap<string, string> {
  const { original, hosts, startTimes = {} } = draft;
  const from = (path: string) => `./${toPosixPath(relative(directory, path))}`;
  const kept = original.root.entries.filter(({ key }) => KEPT.includes(key));
  const sections = toPlainData({ ...original.root, entries: kept }, ({ text, at }, keys) => {
    const key = keys.at(-1);
    const isPath = key === 'use' || key === 'script' || (key === 'model' && /[./]/.test(text));
    return isPath ? from(resolve(dirname(at.file), text)) : draft.secrets.inStep(text);
  }) as { readonly stages?: object };
  const redacted = new ConfFileRedactor([original], draft.secrets, JSON.stringify(sections));

  const files = new Map<string, string>();
  const shared: Record<string, string> = {};
  const own = new Map(hosts.map(({ name }) => [name, {} as Record<string, string>]));
  const names = new Set([
    ...hosts.flatMap(({ conf }) => Object.keys(conf)),
    ...draft.edits.map(({ file }) => file),
  ]);

  for (const name of names) {
    const file = original.registry.configurationFiles.get(name)?.definition;
    const edits = draft.edits.filter((edit) => edit.file === name);
    const having = hosts.filter(({ conf }) => conf[name] || edits.length > 0);
    const versions = groupBy(having, ({ conf }) =>
      JSON.stringify([conf[name]?.text, conf[name]?.keys]),
    );

    for (const [at, group] of versions.toSorted((a, b) => b.length - a.length).entries()) {
      const isShared = at === 0 && having.length === hosts.length;
      const path = `./${posix.join('conf', isShared ? '' : group[0]!.name, name)}`;
      let text = redacted.redactPlan(name, group[0]!.conf[name]);
      for (const { key, value } of edits) text = setKey(text, file!, key, value);
      files.set(path.slice(2), text);
      for (const conf of isShared ? [shared] : group.map((host) => own.get(host.name)!))
        conf[name] = path;
    }
  }

  const hasIdlePlugin = original.registry.plugins.some(
    (plugin) => placesDaemons(plugin) && !runsAnyRole({ hosts }, plugin),
  );
  const policies = (draft.restartPolicies ?? [])
    .map((policy) => ({ ...policy, hosts: policy.hosts.filter((name) => own.has(name)) }))
    .filter((policy) => policy.hosts.length > 0);
  const data = {
    name: original.model.name,
    plugins: original.model.plugins.map((name) => {
      const path = name.startsWith('file:') ? fileURLToPath(name) : name;
      return BUILT_IN_PLUGINS.includes(name) || !isAbsolute(path) ? name : from(path);
    }),
    hosts: Object.fromEntries(
      hosts.map((host) => [host.name, hostEntry(host, own.get(host.name)!, draft)]),
    ),
    ...(Object.keys(shared).length > 0 && { conf: shared }),
    ...sections,
    ...(draft.software && { software: draft.software }),
    ...(policies.length > 0 && { 'restart-policies': policies }),
    ...(hasIdlePlugin && { without: IDLE_PLUGINS }),
    ...(Object.keys(startTimes).length > 0 && { 'restart-times': formatStartTimes(startTimes) }),
    ...(draft.stages && { stages: { ...sections.stages, ...draft.stages } }),
  };
  return files.set(CLUSTER_FILE, formatYaml(HEAD, data));
}

/**
 * Whether a run depends only on the generated files and Quorate's build, so that its result can be cached. The user's
 * plugins, programs and stages can change without changing the cache key, and may contain undetected secrets.
 */
export function isSelfContained({ original: { model, root } }: ClusterDraft): boolean {
  return (
    model.plugins.every((name) => BUILT_IN_PLUGINS.includes(name) && name !== 'node') &&
    !root.entries.some(({ key }) => key === 'programs' || key === 'stages')
  );
}

/** The stages as the cluster file has them. Like any steps, they may contain passwords. */
export function writtenStages({ root }: LoadedCluster): unknown {
  const stages = entryOf(root, 'stages')?.value;
  return stages && toPlainData(stages, ({ text }) => text);
}

/**
 * Returns a host's entry under `hosts:`. Normally the loader derives its daemons from the configuration files and
 * `roles:`. If that could give other daemons, or the original has `daemons:`, the entry lists them exactly.
 */
function hostEntry(host: HostPlan, conf: object, { original, unlistedHosts = [] }: ClusterDraft) {
  const { claims, root, registry } = original;
  const { name, address, aliases, rack, site, roles } = host;
  const below = (node: SourceNode | undefined, key: string) =>
    node?.kind === 'map' ? entryOf(node, key)?.value : undefined;
  const claimed = roles.filter((role) => claims.has(`${name} ${role}`));

  // Files generated from `roles:` can imply extra daemons, for example because HDFS and YARN share `workers`.
  const impliesMore = [...registry.roles].some(
    ([role, { definition }]) => !roles.includes(role) && definition.runsOn?.(host),
  );
  const isExact =
    roles.length === 0 ||
    impliesMore ||
    unlistedHosts.includes(name) ||
    below(below(below(root, 'hosts'), name), 'daemons');

  return {
    ip: address,
    ...(aliases && { aliases }),
    ...(rack && { rack }),
    ...(site && { site }),
    ...(isExact ? { daemons: roles } : claimed.length > 0 && { roles: claimed }),
    ...(Object.keys(conf).length > 0 && { conf }),
  };
}
