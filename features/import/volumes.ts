/**
 * Decides what the replacement of a container does to the data folders of its daemons.
 *
 * The innermost mount that contains a folder decides. Under Compose, each `VOLUME` of the image is an anonymous mount,
 * unless the service mounts something at the same path. So if an image declares `/hadoop/dfs/name`, a named volume at
 * `/hadoop` does not hold that folder. Kubernetes keeps nothing of an image's volumes. The volumes of a well-known image
 * can differ by tag, so they explain a loss, but never save a folder that would otherwise be lost.
 *
 * A folder is `lost` only if the files show it. If the image may use another path than the files suggest, any volume
 * could hold the data, and its fate is `unknown`. The simulation then keeps it, with a note.
 */

import { posix } from 'node:path';
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { DataFolder, FileKey, HostPlan } from '../../core/plugin/declarations/define.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import { followLink, type SymbolicLink } from './links.ts';
import { findNearVolume, isWithin, mayHoldData, segmentsOf, variableFor } from './near-volume.ts';
import type { Pod, PodFolder } from './pods.ts';
import type { Mount, StartedContainer } from './reading.ts';
import type { PluginCatalog } from './systems.ts';

export interface ContainerHost {
  /** The host with the user's files, without the import's substitutes. */
  readonly plan: HostPlan;
  readonly kind: Pod['kind'];
  readonly containers: readonly StartedContainer[];
  /** Those of the whole source. This host may lack them. */
  readonly links: readonly SymbolicLink[];
  placeOf(property: FileKey): Span | undefined;
  /** Whether the container or the project sets this property, over any file. */
  isOverridden(property: FileKey): boolean;
  /** Whether other hosts mount this volume too. */
  isShared(mount: Mount): boolean;
}

type DeclaredFolder = Pick<PodFolder, keyof DataFolder | 'role'>;
type Fate = Pick<PodFolder, 'fate' | 'mount'>;

/** Official images of operating systems and of Java, which declare no volumes. */
const PLAIN_IMAGE =
  /^(docker\.io\/)?(library\/)?(scratch|alpine|debian|ubuntu|centos|rockylinux|almalinux|fedora|amazonlinux|java|openjdk|eclipse-temurin|amazoncorretto)([:@]|$)/;
const PLAIN_PATH = /^\/[^'$]+$/;

export function podFolders(host: ContainerHost, systems: PluginCatalog): PodFolder[] {
  const declared = host.plan.roles.flatMap((role) =>
    systems.hints
      .flatMap(({ daemons }) => daemons?.[role]?.dataFolders?.(host.plan) ?? [])
      .map((folder) => ({ ...folder, role, configured: folder.configured ?? folder.path })),
  );
  const folders = uniqueBy(declared, ({ path, property }) => `${property?.key} ${path}`).map(
    (folder) => judgeFolder(folder, host, systems),
  );

  return folders.map((folder) => {
    if (folder.fate === 'kept' || folder.fate === 'unknown') return folder;

    const others = folders.filter((other) => other !== folder);
    const isKeptCopy = ({ fate, property }: PodFolder) =>
      fate === 'kept' && property?.key === folder.property?.key;
    const nearVolume = findNearVolume(folder, {
      containers: containersOf(folder.role, host),
      otherFolders: others.map(({ configured }) => configured),
      systems,
      isShared: host.isShared,
    });
    return {
      ...folder,
      nearVolume,
      hasCopy: folder.isMirrored === true && others.some(isKeptCopy),
    };
  });
}

function judgeFolder(
  declared: DeclaredFolder,
  host: ContainerHost,
  systems: PluginCatalog,
): PodFolder {
  const containers = containersOf(declared.role, host);
  const { image, builtVolumes } = containers[0]!;
  const base = builtVolumes?.base ?? image.replace(/^\.\//, '');
  const baseVolumes = systems.imageVolumes(withoutMirror(base));

  const key = declared.isDefault ? declared.property?.key : undefined;
  const imagePath = key && baseVolumes?.find((volume) => volume.key === key)?.path;
  const configured = imagePath || declared.configured;
  const setBy = imagePath ? undefined : (declared.basedOn ?? declared.property);
  const at = setBy && host.placeOf(setBy);
  const dataPath = posix.join(configured, declared.subfolder ?? '');
  const mounts = [
    ...containers.flatMap((container) => container.mounts),
    ...anonymousMounts(builtVolumes?.paths ?? []),
  ];
  const isPathKnown =
    PLAIN_PATH.test(declared.path) &&
    configured.startsWith('/') &&
    !dependsOnLinks(dataPath, mounts, host.links) &&
    (Boolean(imagePath) || showsPath(declared, containers[0]!, host, systems));

  const wellKnown = host.kind === 'pod' ? [] : (baseVolumes ?? []).map(({ path }) => path);
  const fate = isPathKnown
    ? fateOf(dataPath, mounts, anonymousMounts(wellKnown))
    : fateOfUnknownPath(declared, mounts);
  const hasAllVolumes = host.kind === 'pod' || baseVolumes || PLAIN_IMAGE.test(base);

  return {
    ...declared,
    ...fate,
    configured,
    isPathKnown,
    place: at && `${at.file}:${at.line}`,
    unknownImage: hasAllVolumes || fate.mount ? undefined : base,
  };
}

/**
 * Removes a registry that precedes a publisher, as in `mirror.gcr.io/library/zookeeper`. A name without a publisher,
 * such as `registry.example.com/zookeeper`, may be anyone's build.
 */
function withoutMirror(image: string): string {
  const [registry = '', ...path] = image.split('/');
  return /\w[.:]\w/.test(registry) && path.length >= 2 ? path.slice(-2).join('/') : image;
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
  if (host.placeOf(property) || host.isOverridden(property)) return true;
  if (systems.isStockImage(withoutMirror(container.image))) return true;
  return property.file in host.plan.conf && !variableFor(container, property, systems);
}

/**
 * Whether the fate of a path differs with and without any one of the links, which then leaves it open. The path of a mount is
 * resolved too. So the usual link from `/opt/hadoop` to `/opt/hadoop-3.3.6` changes nothing, but one into a volume does.
 */
function dependsOnLinks(
  path: string,
  mounts: readonly Mount[],
  links: readonly SymbolicLink[],
): boolean {
  const { fate } = fateOf(path, mounts, []);
  const linksAbove = (inner: string) => links.filter((link) => isWithin(inner, link.path));

  return linksAbove(path).some((link) => {
    const resolved = followLink(path, link);
    if (resolved === undefined || linksAbove(resolved).length > 0) return true;

    const resolvedMounts = mounts.map((mount) => ({
      ...mount,
      target: followLink(mount.target, link)!,
    }));
    return fateOf(resolved, resolvedMounts, []).fate !== fate;
  });
}

function anonymousMounts(paths: readonly string[]): Mount[] {
  return paths.map((path) => ({ target: posix.resolve('/', path), isPersistent: true }));
}

function fateOf(path: string, mounts: readonly Mount[], wellKnown: readonly Mount[]): Fate {
  const own = innermostMount(path, mounts);
  const innermost = innermostMount(path, [...mounts, ...wellKnown]);
  if (innermost?.mayBeTemporary) return { fate: 'unknown' };
  if (innermost?.isPersistent && innermost.source !== undefined) return { fate: 'kept' };

  const mount: Fate['mount'] = innermost && {
    kind: innermost.isPersistent ? 'anonymous' : 'temporary',
    target: innermost.target,
  };
  if (own?.isPersistent) return { fate: 'anonymous', mount };

  // A mount inside the folder may hold all that matters, and a variable may stand for a mount's path.
  const mayHold = ({ target, isPersistent }: Mount) =>
    isPersistent && target.length > (own?.target.length ?? 0) && mayOverlap(path, target);
  return mounts.some(mayHold) ? { fate: 'unknown' } : { fate: 'lost', mount };
}

/** Of several mounts at one path, the first counts. */
function innermostMount(path: string, mounts: readonly Mount[]): Mount | undefined {
  const enclosing = mounts.filter(({ target }) => isWithin(path, target));
  return enclosing.toSorted((a, b) => b.target.length - a.target.length)[0];
}

/** Without any volume for data, the folder is lost wherever it is. */
function fateOfUnknownPath({ path }: DeclaredFolder, mounts: readonly Mount[]): Fate {
  return { fate: !mounts.some(mayHoldData) && PLAIN_PATH.test(path) ? 'lost' : 'unknown' };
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
