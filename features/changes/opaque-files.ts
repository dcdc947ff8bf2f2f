/** Finds the changed files that the simulated hosts do not have, but that a plan must deploy and restart daemons for. */

import { posix } from 'node:path';
import { groupBy } from '../../core/base/util/lists.ts';
import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import type { SettingChange } from '../../core/plugin/declarations/procedure.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { Pod } from '../import/index.ts';
import { proceduresOf } from './launches.ts';
import { changesBetween } from './settings.ts';
import type { SourceChanges, ValueChange } from './source-changes.ts';
import {
  isInPodTemplate,
  isManifestPath,
  isScript,
  namesKey,
  type SourceValue,
} from './source-values.ts';

export interface OpaqueFile {
  /** A synthetic name that cannot collide with a configuration file. Its last path segment is the real name. */
  readonly name: string;
  /** Its path on a simulated host. Empty if it is deployed by other means than a copy. */
  readonly path: string;
  readonly hosts: readonly string[];
  /** The configuration file whose readers must restart. Undefined: all daemons of `hosts`. */
  readonly readLike: string | undefined;
}

/**
 * A changed value of the user's files is "seen" if it also shows as a difference between the simulated hosts of OLD
 * (`model`) and NEW (`target`). The unseen values are grouped into one opaque file for each file that holds them. A
 * cluster of pods instead gets a single entry for all of its manifests.
 */
export function listOpaqueFiles(
  { values, next }: SourceChanges,
  { model, registry }: LoadedCluster,
  target: readonly HostPlan[],
  pods: ReadonlyMap<string, Pod>,
): OpaqueFile[] {
  const simulatedChanges = target.flatMap(({ name, conf }) =>
    changesBetween(model.hosts.find((host) => host.name === name)!.conf, conf, registry),
  );
  const unseen = values.filter(
    (value) => !simulatedChanges.some((change) => showsAs(value, change)),
  );
  if (pods.size > 0) return [manifestsEntry(unseen, target, pods)];

  const valuesToDeploy = unseen.filter((value) => {
    // The fields of an export or a cluster file need a restart of their own only if no key changes with them.
    if (value.conf === undefined) return simulatedChanges.length === 0;
    return !isLoadedOnOtherSide(value, model.hosts, target);
  });

  const stayingHosts = target.filter(({ name }) => runsDaemons(name, model.hosts));
  const commonFiles = [...proceduresOf(registry).values()].flatMap(
    ({ confFolder }) => confFolder?.(model.hosts[0]!).commonFile ?? [],
  );
  return groupBy(valuesToDeploy, ({ conf, file }) => conf ?? file).map((group) =>
    opaqueFileOf(group[0]!, next, stayingHosts, commonFiles),
  );
}

/** Whether a changed value of the user's files shows as this change of a simulated host. */
function showsAs({ conf, kind, name }: ValueChange, { file, key }: SettingChange): boolean {
  if (key === undefined || kind === 'file') return posix.basename(file) === conf;
  if (kind === 'key') return key === name;
  return !isScript(conf ?? '') && namesKey(name, key);
}

/** Whether a simulated host of OLD already has the new value, or one of NEW still has the removed value. */
function isLoadedOnOtherSide(
  { name, before, after }: ValueChange,
  oldHosts: readonly HostPlan[],
  newHosts: readonly HostPlan[],
): boolean {
  const hosts = after === undefined ? newHosts : oldHosts;
  const value = after ?? before;
  return hosts.some(({ conf }) => Object.values(conf).some(({ keys }) => keys[name] === value));
}

function runsDaemons(hostName: string, hosts: readonly HostPlan[]): boolean {
  return hosts.some(({ name, roles }) => name === hostName && roles.length > 0);
}

/**
 * Infers a file's readers from its neighbours, the simulated files in the same source directory. Prefers the file
 * itself, then a plugin's `commonFile`, then any neighbour.
 */
function opaqueFileOf(
  { conf, file }: ValueChange,
  newValues: readonly SourceValue[],
  hosts: readonly HostPlan[],
  commonFiles: readonly string[],
): OpaqueFile {
  const neighbours = simulatedFilesIn(posix.dirname(file), newValues, hosts);
  const readLike =
    conf && [conf, ...commonFiles, ...neighbours].find((name) => neighbours.includes(name));
  const readers = hosts.filter((host) => !readLike || host.conf[readLike]);

  const isCopied = readLike && newValues.some((value) => value.conf === conf);
  const directory = isCopied && posix.dirname(readers[0]!.conf[readLike]!.path);

  return {
    name: `(NEW)/${conf ?? posix.basename(file)}`,
    path: directory ? `${directory}/${conf}` : '',
    hosts: readers.map((host) => host.name),
    readLike,
  };
}

function simulatedFilesIn(
  sourceDirectory: string,
  values: readonly SourceValue[],
  hosts: readonly HostPlan[],
): string[] {
  return values
    .filter(({ file }) => posix.dirname(file) === sourceDirectory)
    .flatMap(({ conf }) => conf || [])
    .filter((name) => hosts.some((host) => host.conf[name]));
}

function manifestsEntry(
  unseen: readonly ValueChange[],
  target: readonly HostPlan[],
  pods: ReadonlyMap<string, Pod>,
): OpaqueFile {
  // Always include the client host, so that a change is deployed even if it replaces no pod.
  const hosts = target.filter(({ name, roles }) =>
    unseen.some((value) => roles.length === 0 || reachesPod(value, pods.get(name))),
  );
  return {
    name: '(NEW)/manifests',
    path: '',
    hosts: hosts.map(({ name }) => name),
    readLike: undefined,
  };
}

/** Whether a pod must be replaced to get the change. */
function reachesPod({ owner, path }: ValueChange, pod: Pod | undefined): boolean {
  if (!pod) return false;
  // Which pods use a shared file is not known, so any change outside `metadata` reaches them all.
  if (owner === undefined || /^(ConfigMap|Secret)\//.test(path[0]!)) return path[1] !== 'metadata';
  return owner === pod.workload.name && (!isManifestPath(path) || isInPodTemplate(path));
}
