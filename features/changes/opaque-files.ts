/** Finds the changed files that the simulated hosts do not have, but that a plan must deploy and restart daemons for. */

import { posix } from 'node:path';
import { groupBy } from '../../core/base/util/lists.ts';
import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import type { Pod } from '../import/index.ts';
import { proceduresOf } from './launches.ts';
import { changesBetween } from './settings.ts';
import type { SourceChanges, ValueChange } from './source-changes.ts';
import { isManifestPath, isScript, namesKey } from './source-values.ts';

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
  const changed = target.flatMap(({ name, conf }) =>
    changesBetween(model.hosts.find((host) => host.name === name)!.conf, conf, registry),
  );

  const isSeen = ({ conf, kind, name }: ValueChange) =>
    changed.some(({ file, key }) => {
      if (key === undefined || kind === 'file') return posix.basename(file) === conf;
      return kind === 'key' ? key === name : !isScript(conf ?? '') && namesKey(name, key);
    });

  const staying = target.filter(({ name }) =>
    model.hosts.some((host) => host.name === name && host.roles.length > 0),
  );
  const unseen = values.filter((value) => !isSeen(value));

  if (pods.size > 0) {
    // Always include the client host, so that a change is deployed even if it replaces no pod.
    const hosts = target.filter(({ name, roles }) =>
      unseen.some((value) => roles.length === 0 || reachesPod(value, pods.get(name))),
    );

    return [
      {
        name: '(NEW)/manifests',
        path: '',
        hosts: hosts.map(({ name }) => name),
        readLike: undefined,
      },
    ];
  }

  // Whether a simulated host of OLD already has the new value, or one of NEW still has the removed value.
  const isLoaded = ({ name, before, after }: ValueChange) =>
    (after === undefined ? target : model.hosts).some(({ conf }) =>
      Object.values(conf).some(({ keys }) => keys[name] === (after ?? before)),
    );

  // The fields of an export or a cluster file need a restart of their own only if no key changes with them.
  const files = unseen.filter((value) =>
    value.conf === undefined ? changed.length === 0 : !isLoaded(value),
  );
  const commonFiles = [...proceduresOf(registry).values()].flatMap(
    ({ confFolder }) => confFolder?.(model.hosts[0]!).commonFile ?? [],
  );

  return groupBy(files, ({ conf, file }) => conf ?? file).map((group) => {
    const { conf, file } = group[0]!;
    // The file's readers are inferred from the simulated files in the same source directory (`names`). Prefer the file
    // itself, then a plugin's `commonFile`, then any neighbour.
    const beside = next.filter(
      (other) => other.conf && posix.dirname(other.file) === posix.dirname(file),
    );
    const names = beside.flatMap((other) =>
      staying.some((host) => host.conf[other.conf!]) ? other.conf! : [],
    );
    const readLike = conf && [conf, ...commonFiles, ...names].find((name) => names.includes(name));
    const isCopied = readLike && next.some((other) => other.conf === conf);
    const hosts = staying.filter((host) => !readLike || host.conf[readLike]);
    const directory = isCopied && posix.dirname(hosts[0]!.conf[readLike]!.path);
    const name = `(NEW)/${conf ?? posix.basename(file)}`;

    return {
      name,
      path: directory ? `${directory}/${conf}` : '',
      hosts: hosts.map((host) => host.name),
      readLike,
    };
  });
}

/** Whether a pod must be replaced to get the change. */
function reachesPod({ owner, path }: ValueChange, pod: Pod | undefined): boolean {
  if (!pod) return false;
  // Which pods use a shared file is not known, so any change outside `metadata` reaches them all.
  if (owner === undefined || /^(ConfigMap|Secret)\//.test(path[0]!)) return path[1] !== 'metadata';
  // In a manifest, only the pod template counts: `['StatefulSet/zk', 'spec', 'template', …]`.
  return owner === pod.workload.name && (!isManifestPath(path) || path[2] === 'template');
}
