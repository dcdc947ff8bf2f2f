/**
 * Decides what the replacement of a container does to the data folders of its daemons.
 *
 * The innermost mount that contains a folder decides. Under Compose, each `VOLUME` of its Dockerfile is an anonymous
 * mount, unless the service mounts something at the same path. So if an image declares `/hadoop/dfs/name`, a named
 * volume at `/hadoop` does not hold that folder. Kubernetes keeps nothing of an image's volumes.
 *
 * A folder is `lost` only if the files show it. If the image may use another path than the files suggest, any
 * persistent mount could hold the data, and its fate is `unknown`. The simulation then keeps it, with a note.
 */

import { posix } from 'node:path';
import { maxBy, uniqueBy } from '../../core/base/util/lists.ts';
import type { DataFolder, FileKey, HostPlan } from '../../core/plugin/declarations/define.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { Pod } from './pods.ts';
import type { Mount, StartedContainer } from './reading.ts';
import type { PluginCatalog } from './systems.ts';

export interface PodFolder extends DataFolder {
  readonly role: string;
  readonly configured: string;
  /** `anonymous`: Compose reuses its volume for a replacement, but not after `docker compose down`. */
  readonly fate: 'kept' | 'anonymous' | 'unknown' | 'lost';
  /** False if the image may use another path. */
  readonly isPathKnown: boolean;
  /** `FILE:LINE` of the property that sets the path, or on which its default is based. */
  readonly place?: string | undefined;
  /** The volume that was probably meant to hold a lost folder. */
  readonly nearVolume?: NearVolume | undefined;
  /** An image whose own volumes are unknown, and might hold a lost folder. */
  readonly unknownImage?: string | undefined;
}

interface NearVolume extends Pick<Mount, 'source' | 'target'> {
  /** A path on it for the folder. Undefined if another daemon might use that path too. */
  readonly freePath: string | undefined;
}

export interface ContainerHost {
  /** The host with the user's files, without the import's substitutes. */
  readonly plan: HostPlan;
  readonly kind: Pod['kind'];
  readonly containers: readonly StartedContainer[];
  placeOf(property: FileKey): Span | undefined;
  /** Whether other hosts mount this volume too. */
  isShared(mount: Mount): boolean;
}

/** Official images of operating systems and of Java, which declare no volumes. */
const PLAIN_IMAGE =
  /^(docker\.io\/)?(library\/)?(scratch|alpine|debian|ubuntu|centos|rockylinux|almalinux|fedora|amazonlinux|java|openjdk|eclipse-temurin|amazoncorretto)([:@]|$)/;
const PLAIN_PATH = /^\/[^'$]+$/;
const NOT_FOR_DATA = /^\/(etc|run|var\/run|dev|sys|proc)\/|\b(logs?|conf\w*)\b|\.\w+$/;
const HOST_PATH = /^[./~]/;

export function podFolders(host: ContainerHost, systems: PluginCatalog): PodFolder[] {
  const declared = host.plan.roles.flatMap((role) =>
    systems.hints
      .flatMap(({ daemons }) => daemons?.[role]?.dataFolders?.(host.plan) ?? [])
      .map((folder) => ({ ...folder, role, configured: folder.configured ?? folder.path })),
  );
  const folders = uniqueBy(declared, ({ path, property }) => `${property?.key} ${path}`);

  return folders.map((folder) => {
    const judged = judgeFolder(folder, host, systems);
    if (judged.fate !== 'lost') return judged;

    const others = folders.filter((other) => other !== folder).map(({ configured }) => configured);
    return { ...judged, nearVolume: findNearVolume(judged, others, host, systems) };
  });
}

type DeclaredFolder = Pick<PodFolder, keyof DataFolder | 'role'>;

function judgeFolder(
  declared: DeclaredFolder,
  host: ContainerHost,
  systems: PluginCatalog,
): PodFolder {
  const containers = containersOf(declared.role, host);
  const { image, builtVolumes } = containers[0]!;
  const base = builtVolumes?.base ?? image.replace(/^\.\//, '');

  const key = declared.isDefault ? declared.property?.key : undefined;
  const [imagePath] = key
    ? systems.hints.flatMap((hints) => hints.imageFolder?.(base, key) ?? [])
    : [];
  const configured = imagePath ?? declared.configured;
  const setBy = imagePath ? undefined : (declared.basedOn ?? declared.property);
  const at = setBy && host.placeOf(setBy);
  const isPathKnown =
    PLAIN_PATH.test(declared.path) &&
    configured.startsWith('/') &&
    (imagePath !== undefined || showsPath(declared, containers[0]!, host, systems));

  const anonymous = builtVolumes?.paths ?? [];
  const mounts: Mount[] = [
    ...containers.flatMap((container) => container.mounts),
    ...anonymous.map((path) => ({ target: posix.resolve('/', path), isPersistent: true })),
  ];
  const hasAllVolumes = host.kind === 'pod' || PLAIN_IMAGE.test(base);

  return {
    ...declared,
    configured,
    fate: isPathKnown
      ? fateOf(posix.join(configured, declared.subfolder ?? ''), mounts)
      : fateOfUnknownPath(declared, mounts, containers),
    isPathKnown,
    place: at && `${at.file}:${at.line}`,
    unknownImage: hasAllVolumes ? undefined : base,
  };
}

/** The containers that run a daemon, or all if none is known to. A sidecar's mounts do not hold its data. */
function containersOf(role: string, { containers }: ContainerHost): readonly StartedContainer[] {
  const running = containers.filter(({ roles }) => roles.includes(role));
  return running.length > 0 ? running : containers;
}

/**
 * Whether the daemon has the path that the files give. A default is certain only if the image cannot override it: it is
 * a stock image, or the source has the whole file and not just variables that are added to the image's own.
 */
function showsPath(
  { property, isDefault }: DeclaredFolder,
  container: StartedContainer,
  host: ContainerHost,
  systems: PluginCatalog,
): boolean {
  if (!property) return !isDefault;
  if (host.placeOf(property) || systems.isStockImage(container.image)) return true;

  const { file, key } = property;
  const view = { ...container, names: [], mounted: [] };
  const takesVariables = systems.hints.some((hints) => hints.variableFor?.(view, file, key));
  return file in host.plan.conf && !takesVariables;
}

function fateOf(path: string, mounts: readonly Mount[]): PodFolder['fate'] {
  const enclosing = mounts.filter(({ target }) => isWithin(path, target));
  // Of several mounts at one path, the first counts, which is the service's own.
  const [innermost] = enclosing.toSorted((a, b) => b.target.length - a.target.length);
  if (innermost?.isPersistent) return innermost.source === undefined ? 'anonymous' : 'kept';

  // A mount inside the folder may hold all that matters, and a variable may stand for a mount's path.
  const mayHold = ({ target, isPersistent }: Mount) =>
    isPersistent && target.length > (innermost?.target.length ?? 0) && mayOverlap(path, target);
  return mounts.some(mayHold) ? 'unknown' : 'lost';
}

/** Without any volume, the folder is lost wherever it is, provided that the container is known to run the daemon. */
function fateOfUnknownPath(
  { path, role }: DeclaredFolder,
  mounts: readonly Mount[],
  containers: readonly StartedContainer[],
): PodFolder['fate'] {
  const mayBeKept = mounts.some(({ isPersistent }) => isPersistent);
  const runsDaemon = containers.some(({ roles }) => roles.includes(role));
  return runsDaemon && !mayBeKept && PLAIN_PATH.test(path) ? 'lost' : 'unknown';
}

function isWithin(path: string, directory: string): boolean {
  return `${path}/`.startsWith(posix.join(directory, '/'));
}

/** Whether one path may be within the other. A variable matches any name, and one at the start any path. */
function mayOverlap(first: string, second: string): boolean {
  const [ours, theirs] = [segmentsOf(first), segmentsOf(second)];
  if (theirs[0]?.startsWith('$')) return true;

  return ours
    .slice(0, theirs.length)
    .every((name, at) => mayBeSame(name, theirs[at]!) || mayBeSame(theirs[at]!, name));
}

function mayBeSame(pattern: string, name: string): boolean {
  const variableAt = pattern.indexOf('$');
  return variableAt < 0 ? pattern === name : name.startsWith(pattern.slice(0, variableAt));
}

function segmentsOf(path: string): string[] {
  return path.split('/').filter(Boolean);
}

/**
 * Picks the volume whose path shares the most names with the folder's. A bind mount must share one, or be named after
 * the daemon, since most are for scripts and input files.
 */
function findNearVolume(
  { role, configured }: PodFolder,
  otherFolders: readonly string[],
  host: ContainerHost,
  systems: PluginCatalog,
): NearVolume | undefined {
  const likeness = ({ source = '', target }: Mount) =>
    segmentsOf(target).filter((name) => segmentsOf(configured).includes(name)).length +
    Number(systems.rolesIn(`${source} ${target}`).includes(role)) +
    (HOST_PATH.test(source) ? 0 : 0.5);

  const candidates = containersOf(role, host)
    .flatMap(({ mounts }) => mounts)
    .filter(({ isPersistent, source, files = [] }) => isPersistent && source && files.length === 0)
    .filter((mount) => !NOT_FOR_DATA.test(mount.target) && likeness(mount) > 0);
  const nearest = maxBy(candidates, likeness);
  if (!nearest) return undefined;

  const { source, target } = nearest;
  const name = posix.basename(configured);
  const path = posix.basename(target) === name ? target : posix.join(target, name);
  const isTaken = otherFolders.some(
    (other) => isWithin(path, other) || isWithin(other, path) || posix.basename(other) === name,
  );
  return { source, target, freePath: isTaken || host.isShared(nearest) ? undefined : path };
}
