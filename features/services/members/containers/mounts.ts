/** Decides where the volumes of a container are kept, and what they start with. Nothing ever writes to the user's own files. */

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { uniqueBy } from '../../../../core/base/util/lists.ts';
import type {
  ContainerSettings,
  ServiceSettings,
  VolumePlan,
} from '../../../../core/plugin/declarations/containers.ts';
import { resolveInRoot, statusOf } from '../../../machine/images/root-paths.ts';
import type { Image } from '../../../machine/images/store.ts';
import type { ContainerUser } from '../../../machine/images/user.ts';
import type { Container, Mount, Seed, Store } from '../../../machine/keeper/protocol.ts';

const DEFAULT_SHARED_MEMORY_BYTES = 64 * 2 ** 20;
/** Every namespace with several users has the ids below this one. */
const ID_LIMIT = 65_535;

interface MountContext {
  readonly image: Image;
  readonly user: ContainerUser;
  readonly hasSeveralUsers: boolean;
  /** Of the container. */
  readonly name: string;
  readonly runDirectory: string;
  readonly host: string;
  readonly dataDirectoryOf: (host: string) => string;
  readonly layer: string;
}

/** For each path, the last declaration wins. Parents come before the volumes inside them. */
export function mergeVolumes(
  { root, config }: Image,
  layers: readonly ContainerSettings[],
  service: ServiceSettings | undefined,
): VolumePlan[] {
  const size = `size=${service?.process?.sharedMemoryBytes ?? DEFAULT_SHARED_MEMORY_BYTES}`;
  const sharedMemory = {
    isInMemory: true,
    ...(service && { mountOptions: ['noexec', 'mode=1777', size] }),
  };

  const declared: VolumePlan[] = [
    { target: '/dev/shm', ...sharedMemory },
    ...Object.keys(config.Volumes ?? {}).map((target) => ({ target })),
    ...layers.flatMap(({ volumes }) => volumes),
  ];
  const resolved = declared.map((volume) => ({
    ...volume,
    target: resolveInRoot(root, volume.target),
  }));
  return uniqueBy(resolved.reverse(), ({ target }) => target).sort(
    (a, b) => a.target.length - b.target.length,
  );
}

export function planMounts(
  volumes: readonly VolumePlan[],
  context: MountContext,
): Pick<Container, 'stores' | 'lockFile' | 'mounts' | 'inlineFiles'> {
  const planned = volumes
    .filter(({ inline }) => !inline)
    .map((volume) => planMount(volume, context));
  const stores = planned.flatMap(({ store }) => store ?? []);

  // A host's processes start together, and so do those of all hosts that share a volume.
  const lock = volumes.some(({ store }) => store) ? 'shared' : context.host;

  return {
    stores: uniqueBy(stores.toSorted(seededFirst), ({ path }) => path).sort(
      (a, b) => a.path.length - b.path.length,
    ),
    lockFile: join(context.runDirectory, `${lock}.seeding`),
    mounts: planned.map(({ mount }) => mount),
    inlineFiles: volumes.flatMap(({ target, inline }) => (inline ? { ...inline, target } : [])),
  };
}

/** Of two paths with one volume, the one at which the image has files fills it. */
function seededFirst(a: Store, b: Store): number {
  return Number(a.seed === undefined) - Number(b.seed === undefined);
}

function planMount(volume: VolumePlan, context: MountContext): { mount: Mount; store?: Store } {
  const { target, source, isReadOnly, isInMemory, store: sharing } = volume;
  const inLayer = (kind: string) =>
    join(context.layer, kind, context.name, encodeURIComponent(target));
  if (isInMemory)
    return {
      mount: { target, source: inLayer('memory'), memoryOptions: memoryOptionsOf(volume, context) },
    };

  const isUsersOwn = isReadOnly && source !== undefined && !sharing;
  if (isUsersOwn && !needsOwner(source, context)) return { mount: { target, source, isReadOnly } };

  const { name, host, subpath } = sharing ?? { name: target, host: context.host, subpath: '' };
  const isShared = host === undefined;
  const base = isUsersOwn
    ? context.layer
    : isShared
      ? context.runDirectory
      : context.dataDirectoryOf(host);
  const path = isUsersOwn ? inLayer('copies') : join(base, name);
  return {
    mount: {
      target,
      source: join(path, subpath),
      isReadOnly,
      isShared,
      isPartOfStore: subpath !== '',
    },
    store: { path, base, seed: seedOf(volume, context), hasOtherMounts: sharing !== undefined },
  };
}

function memoryOptionsOf(
  { mountOptions = ['mode=1777'] }: VolumePlan,
  { hasSeveralUsers }: MountContext,
): string[] {
  const written = mountOptions.filter((option) => hasSeveralUsers || !/^[ug]id=/.test(option));
  return ['nosuid', 'nodev', ...written];
}

/**
 * The files of the user who runs Quorate appear to belong to root, whereas Docker shows their real ids. A copy can have
 * those. A directory may be large, so it is copied only if the container's user would otherwise lose the owner's rights.
 */
function needsOwner(source: string, { user, hasSeveralUsers }: MountContext): boolean {
  if (!hasSeveralUsers || process.getuid!() === 0) return false;
  const status = statSync(source);
  return status.isFile() || status.uid === user.uid;
}

function seedOf(
  { target, source, startsEmpty, store, isOutsideProject = false }: VolumePlan,
  context: MountContext,
): Seed | undefined {
  if (source !== undefined) {
    const { uid, gid } = statSync(source);
    const hasOwner = context.hasSeveralUsers && Math.max(uid, gid) < ID_LIMIT;
    return {
      kind: 'machine',
      path: source,
      owner: hasOwner ? `+${uid}:+${gid}` : undefined,
      isOutsideProject,
    };
  }

  const hasFiles = !startsEmpty && !store?.subpath && statusOf(join(context.image.root, target));
  return hasFiles ? { kind: 'image', path: target } : undefined;
}
