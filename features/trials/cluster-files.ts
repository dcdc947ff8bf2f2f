/**
 * Generates a self-contained copy of the simulated cluster: a cluster file and its configuration files.
 * The copy has only the values that the simulation reads, and may have fewer hosts or changed keys.
 */

import { dirname, isAbsolute, posix, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { groupBy, uniqueBy } from '../../core/base/util/lists.ts';
import { toPosixPath } from '../../core/base/util/paths.ts';
import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import { BUILT_IN_PLUGINS } from '../../core/plugin/loading/reserved.ts';
import type { SourceNode } from '../../core/plugin/values/source.ts';
import type { Waiver } from '../../core/rules/waiver.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { RestartPolicy } from '../../core/scenario/cluster-model.ts';
import { entryOf } from '../../core/scenario/validate/shape.ts';
import { placesDaemons, runsAnyRole } from '../../core/scenario/validate/surprises.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import { setKey } from '../../core/stdlib/formats/edit-keys.ts';
import { ConfFileRedactor } from '../../report/redaction/redacted-files.ts';
import type { Secrets } from '../../report/redaction/secrets.ts';
import { CLUSTER_FILE } from '../import/index.ts';
import { DOUBT_CODES } from './doubts.ts';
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
  /** Replaces the waivers of the original. */
  readonly waivers?: readonly Waiver[];
  /** Not copied from the original, since a rehearsal ends and starts its containers itself. */
  readonly restartPolicies?: readonly RestartPolicy[] | undefined;
  /** Overrides the cluster's stages, in order to leave out services that fail to start. */
  readonly stages?: Readonly<Record<string, unknown>>;
}

/** The generated configuration files, and the `conf:` maps of the cluster file that refer to them. */
interface ConfLayout {
  /** The text of each file, by its path. */
  readonly files: Map<string, string>;
  readonly sharedConf: Record<string, string>;
  readonly confByHost: ReadonlyMap<string, Record<string, string>>;
}

const HEADER_COMMENT =
  'The cluster that `quorate assess` simulated. Secrets in its files are replaced.';
/** Sections that are copied from the original cluster file. */
const KEPT_SECTIONS = [
  'software',
  'distribution',
  'accepted-releases',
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

/** Returns the text of each generated file, by its path in `directory`. */
export function clusterFiles(draft: ClusterDraft, directory: string): ReadonlyMap<string, string> {
  const { original, hosts, startTimes = {} } = draft;
  const sections = copyKeptSections(draft, directory);
  const redactor = new ConfFileRedactor([original], draft.secrets, JSON.stringify(sections));
  const { files, sharedConf, confByHost } = layOutConfFiles(draft, redactor);

  const hasIdlePlugin = original.registry.plugins.some(
    (plugin) => placesDaemons(plugin) && !runsAnyRole({ hosts }, plugin),
  );
  const policies = restartPoliciesOf(draft);
  const without = [
    ...(hasIdlePlugin ? [IDLE_PLUGINS] : []),
    ...waiversOf(draft).map(({ code, because }) => ({
      warning: code,
      because: draft.secrets.inMessage(because),
    })),
  ];

  const data = {
    name: original.model.name,
    plugins: original.model.plugins.map((name) => pluginReference(name, directory)),
    hosts: Object.fromEntries(
      hosts.map((host) => [host.name, hostEntry(host, confByHost.get(host.name)!, draft)]),
    ),
    ...(Object.keys(sharedConf).length > 0 && { conf: sharedConf }),
    ...sections,
    ...(draft.software && { software: draft.software }),
    ...(policies.length > 0 && { 'restart-policies': policies }),
    ...(without.length > 0 && { without: without.length === 1 ? without[0] : without }),
    ...(Object.keys(startTimes).length > 0 && { 'restart-times': formatStartTimes(startTimes) }),
    ...(draft.stages && { stages: { ...sections.stages, ...draft.stages } }),
  };
  return files.set(CLUSTER_FILE, formatYaml(HEADER_COMMENT, data));
}

/** The waivers that count for trials. The generated cluster has them too, so that `quorate run` agrees. */
export function waiversOf({ original, waivers = original.waivers }: ClusterDraft): Waiver[] {
  return uniqueBy(
    waivers.filter(({ code }) => DOUBT_CODES.includes(code)),
    ({ code }) => code,
  );
}

/** Copies the sections without their secrets, and makes their paths relative to `directory`. */
function copyKeptSections(
  { original, secrets }: ClusterDraft,
  directory: string,
): { readonly stages?: object } {
  const entries = original.root.entries.filter(({ key }) => KEPT_SECTIONS.includes(key));

  return toPlainData({ ...original.root, entries }, ({ text, at }, keys) => {
    const key = keys.at(-1);
    const isPath = key === 'use' || key === 'script' || (key === 'model' && /[./]/.test(text));
    return isPath ? pathFrom(directory, resolve(dirname(at.file), text)) : secrets.inStep(text);
  }) as object;
}

/**
 * Each distinct version of a configuration file is written once. If all hosts have the file, its most common version
 * becomes `conf/NAME`, the cluster's default. Any other becomes `conf/HOST/NAME`, after the first host that has it.
 */
function layOutConfFiles(draft: ClusterDraft, redactor: ConfFileRedactor): ConfLayout {
  const { hosts, edits } = draft;
  const names = new Set([
    ...hosts.flatMap(({ conf }) => Object.keys(conf)),
    ...edits.map(({ file }) => file),
  ]);
  const layout: ConfLayout = {
    files: new Map(),
    sharedConf: {},
    confByHost: new Map(hosts.map(({ name }) => [name, {}])),
  };

  for (const name of names) {
    const versions = groupHostsByVersion(name, draft);
    const isOnAllHosts = versions.flat().length === hosts.length;

    for (const group of versions) {
      const firstHost = group[0]!;
      const isShared = isOnAllHosts && group === versions[0];
      const path = posix.join('conf', isShared ? '' : firstHost.name, name);
      const text = redactor.redactPlan(name, firstHost.conf[name]);
      layout.files.set(path, applyEdits(name, text, draft));

      if (isShared) layout.sharedConf[name] = `./${path}`;
      else for (const host of group) layout.confByHost.get(host.name)![name] = `./${path}`;
    }
  }

  return layout;
}

/** Groups the hosts that have a file, the largest group first. An edit creates its file on every host. */
function groupHostsByVersion(name: string, { hosts, edits }: ClusterDraft): HostPlan[][] {
  const isEdited = edits.some(({ file }) => file === name);
  const hostsWithFile = hosts.filter(({ conf }) => conf[name] || isEdited);
  const groups = groupBy(hostsWithFile, ({ conf }) =>
    JSON.stringify([conf[name]?.text, conf[name]?.keys]),
  );
  return groups.toSorted((a, b) => b.length - a.length);
}

function applyEdits(name: string, text: string, { original, edits }: ClusterDraft): string {
  const definition = original.registry.configurationFiles.get(name)?.definition;
  return edits
    .filter(({ file }) => file === name)
    .reduce((edited, { key, value }) => setKey(edited, definition!, key, value), text);
}

/** Limits the policies to the hosts of the draft. */
function restartPoliciesOf({ restartPolicies = [], hosts }: ClusterDraft): RestartPolicy[] {
  const hostNames = new Set(hosts.map(({ name }) => name));
  return restartPolicies
    .map((policy) => ({ ...policy, hosts: policy.hosts.filter((name) => hostNames.has(name)) }))
    .filter((policy) => policy.hosts.length > 0);
}

function pluginReference(name: string, directory: string): string {
  const path = name.startsWith('file:') ? fileURLToPath(name) : name;
  return BUILT_IN_PLUGINS.includes(name) || !isAbsolute(path) ? name : pathFrom(directory, path);
}

function pathFrom(directory: string, path: string): string {
  return `./${toPosixPath(relative(directory, path))}`;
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
  const childOf = (node: SourceNode | undefined, key: string) =>
    node?.kind === 'map' ? entryOf(node, key)?.value : undefined;
  const originalEntry = childOf(childOf(root, 'hosts'), name);

  const claimed = roles.filter((role) => claims.has(`${name} ${role}`));

  // Files generated from `roles:` can imply extra daemons, for example because HDFS and YARN share `workers`.
  const impliesMore = [...registry.roles].some(
    ([role, { definition }]) => !roles.includes(role) && definition.runsOn?.(host),
  );
  const listsDaemons =
    roles.length === 0 ||
    impliesMore ||
    unlistedHosts.includes(name) ||
    childOf(originalEntry, 'daemons');

  return {
    ip: address,
    ...(aliases && { aliases }),
    ...(rack && { rack }),
    ...(site && { site }),
    ...(listsDaemons ? { daemons: roles } : claimed.length > 0 && { roles: claimed }),
    ...(Object.keys(conf).length > 0 && { conf }),
  };
}
