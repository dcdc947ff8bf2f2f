/** Finds the volume that was probably meant to hold a data folder, and whether the folder can move there. */

import { posix } from 'node:path';
import { maxBy } from '../../core/base/util/lists.ts';
import type { FileKey } from '../../core/plugin/declarations/define.ts';
import type { FolderMove, NearVolume, PodFolder } from './pods.ts';
import type { Mount, StartedContainer } from './reading.ts';
import type { PluginCatalog } from './systems.ts';

const NOT_FOR_DATA = /^\/(etc|run|var\/run|dev|sys|proc)\/|\b(logs?|conf\w*)\b|\.\w+$/;
const HOST_PATH = /^[./~]/;

interface Surroundings {
  /** The containers of the folder's daemon. */
  readonly containers: readonly StartedContainer[];
  /** The host's other data folders. */
  readonly otherFolders: readonly string[];
  readonly systems: PluginCatalog;
  /** Whether other hosts mount this volume too. */
  isShared(mount: Mount): boolean;
}

export function mayHoldData({ isPersistent, isReadOnly, files = [], target }: Mount): boolean {
  return isPersistent === true && !isReadOnly && files.length === 0 && !NOT_FOR_DATA.test(target);
}

/**
 * Picks the volume whose path shares the most names with the folder's. A bind mount must share one, or be named after
 * the daemon, since most are for scripts and input files.
 */
export function findNearVolume(
  folder: PodFolder,
  surroundings: Surroundings,
): NearVolume | undefined {
  const { role, configured } = folder;
  const { containers, systems } = surroundings;
  const likeness = ({ source = '', target }: Mount) =>
    segmentsOf(target).filter((name) => segmentsOf(configured).includes(name)).length +
    Number(systems.rolesIn(`${source} ${target}`).includes(role)) +
    (HOST_PATH.test(source) ? 0 : 0.5);

  const candidates = containers
    .flatMap(({ mounts }) => mounts)
    .filter((mount) => mount.source && mayHoldData(mount) && likeness(mount) > 0);
  const nearest = maxBy(candidates, likeness);
  if (!nearest) return undefined;

  const { source, target } = nearest;
  const isHidden = isWithin(configured, target);
  return {
    source,
    target,
    isHidden,
    move: isHidden ? undefined : planMove(folder, nearest, surroundings),
  };
}

function planMove(
  { configured, path: simulatedPath, property, isPathKnown }: PodFolder,
  volume: Mount,
  { containers, otherFolders, systems, isShared }: Surroundings,
): FolderMove | undefined {
  const name = posix.basename(configured);
  const path =
    posix.basename(volume.target) === name ? volume.target : posix.join(volume.target, name);
  const isTaken = otherFolders.some(
    (other) => isWithin(path, other) || isWithin(other, path) || posix.basename(other) === name,
  );
  if (!property || !isPathKnown || isTaken || isShared(volume)) return undefined;

  // An entrypoint may format the daemon if the folder that such a variable names is missing.
  const container = containers[0]!;
  const variable = variableFor(container, property, systems);
  const mentions = [...container.variables]
    .filter(([, value]) => [configured, simulatedPath].some((folder) => isWithin(value, folder)))
    .flatMap(([other]) => (other === variable ? [] : other));
  return { path, variable, mentions };
}

export function variableFor(
  container: StartedContainer,
  { file, key }: FileKey,
  systems: PluginCatalog,
): string | undefined {
  const mounted = container.mounts.flatMap(({ files = [] }) => files.map(({ copy }) => copy.name));
  const view = { ...container, names: [], mounted };
  return systems.hints.map((hints) => hints.variableFor?.(view, file, key)).find(Boolean);
}

export function isWithin(path: string, directory: string): boolean {
  return `${path}/`.startsWith(posix.join(directory, '/'));
}

export function segmentsOf(path: string): string[] {
  return path.split('/').filter(Boolean);
}
