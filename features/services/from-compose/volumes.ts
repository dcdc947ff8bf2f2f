/** Reads what services mount: volumes, binds, configs and secrets. */

import { accessSync, constants } from 'node:fs';
import { tmpdir } from 'node:os';
import { posix, relative } from 'node:path';
import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type { VolumePlan, VolumeStore } from '../../../core/plugin/declarations/containers.ts';
import type { Span } from '../../../core/plugin/values/source.ts';
import { DISK_FILES } from '../../../core/scenario/load/disk-files.ts';
import { reportBadValue } from '../../compose/keys/known.ts';
import {
  GRANT_KINDS,
  type Grant,
  type Volume,
  withoutReplaced,
} from '../../compose/keys/mounts.ts';
import type { ComposeService } from '../../compose/service.ts';
import { doubt, refuse } from './keys.ts';
import type { PlannedService, Reading } from './service.ts';

const ENGINE_SOCKET = /(docker|podman|containerd)\.sock$/;
/** What a container finds there belongs to the machine, and is no file that could be copied. */
const MACHINE_PATH = /^\/($|(dev|proc|sys|run|var\/run|var\/lib\/docker|lib\/modules)(\/|$))/;
const OUTSIDE_PATH = /^[/~]/;

type Placements = ReadonlyMap<ComposeService, Pick<PlannedService, 'hosts' | 'isJob'>>;

interface Mounted {
  readonly service: ComposeService;
  readonly plan: VolumePlan;
  /** What other mounts may have too. */
  readonly origin?: Origin;
}

interface Origin {
  readonly kind: 'volume' | 'bind';
  /** The name of a volume with any subpath, or the absolute path of a bind. */
  readonly path: string;
  readonly written: string;
  readonly at: Span;
}

export function readVolumes(
  placements: Placements,
  reading: Reading,
): Map<ComposeService, VolumePlan[]> {
  const services = [...placements.keys()];
  const mounts = services.flatMap((service) => readMounts(service, reading));
  const byRoot = groupBy(
    mounts.filter(({ origin }) => origin),
    (mount) => `${mount.origin!.kind} ${rootOf(mount, mounts)}`,
  );
  const stored = new Map(
    byRoot.flatMap((group, at) => withStore(group, rootOf(group[0]!, mounts), at, placements)),
  );

  for (const [{ origin }, { store }] of stored) {
    if (store!.host === undefined)
      reading.remarks.push({ code: 'shared', subject: origin!.written, at: origin!.at });
  }

  const plansOf = (service: ComposeService) =>
    mounts
      .filter((mount) => mount.service === service)
      .map((mount) => stored.get(mount) ?? mount.plan);
  return new Map(services.map((service) => [service, plansOf(service)]));
}

/** A mount that another replaces is never looked at, so its file may be missing. */
function readMounts(service: ComposeService, reading: Reading): Mounted[] {
  const declared = [
    ...service.volumes.map((volume) => ({
      target: volume.target,
      read: () => readVolume(volume, service, reading),
    })),
    ...service.tmpfs.map(({ target, options }) => ({
      target,
      read: () => ({ service, plan: inMemory(target, options) }),
    })),
    ...GRANT_KINDS.flatMap((kind) => service.grants(kind)).map((grant) => ({
      target: grant.target,
      read: () => readGrant(grant, service, reading),
    })),
  ];

  const { mountTargets } = reading.additions.of(service.name);
  return withoutReplaced(declared)
    .filter(({ target }) => !mountTargets.includes(posix.resolve('/', target)))
    .flatMap(({ read }): Mounted | [] => read() ?? []);
}

function inMemory(target: string, options: readonly string[]): VolumePlan {
  return {
    target: posix.resolve('/', target),
    isInMemory: true,
    mountOptions: ['noexec', ...options],
  };
}

function readVolume(
  volume: Volume,
  service: ComposeService,
  reading: Reading,
): Mounted | undefined {
  const { input } = reading.project;
  const { boundPath, volumeName, isReadOnly, type, subpath, at } = volume;
  const target = posix.resolve('/', volume.target);

  if (target === '/' || (boundPath !== undefined && !volume.source))
    return reportBadValue(input, 'a source and a target', at);
  if (type !== undefined && !['bind', 'volume', 'tmpfs'].includes(type))
    return refuse(reading, service, `type: ${type}`, 'is no file, volume or tmpfs', at);
  if (boundPath !== undefined) return readBind(volume, { target, isReadOnly }, service, reading);

  if (volumeName !== undefined && !volume.isDeclared)
    return reportBadValue(input, `\`${volume.source}\` under the top-level \`volumes\``, at);
  if (volume.isManagedElsewhere) doubt(reading, service, `volumes:${target}`, at);
  if (volume.isInMemory) return { service, plan: inMemory(target, volume.tmpfsOptions) };
  if (subpath.split('/').includes('..'))
    return reportBadValue(input, 'a `subpath` inside the volume', at);

  const plan = { target, isReadOnly, startsEmpty: volume.isNotCopied };
  if (volumeName === undefined) return { service, plan };

  const path = posix.join(volumeName, subpath);
  return { service, plan, origin: { kind: 'volume', path, written: volume.source!, at } };
}

function readBind(
  volume: Volume,
  plan: VolumePlan,
  service: ComposeService,
  reading: Reading,
): Mounted | undefined {
  const { project, remarks } = reading;
  const [path, written, { at }] = [volume.boundPath!, volume.source!, volume];
  const origin = { kind: 'bind', path, written, at } as const;

  if (ENGINE_SOCKET.test(path))
    return refuse(reading, service, 'volumes', 'gives the service a container engine', at);
  const isOfMachine =
    MACHINE_PATH.test(path) || (!plan.isReadOnly && `${tmpdir()}/`.startsWith(`${path}/`));
  if (isOfMachine && project.input.isOutside(path))
    return doubt(reading, service, `volumes:${plan.target}`, at);

  if (DISK_FILES.kindOf(path) === undefined) {
    if (!volume.createsSource)
      return project.input.report('import/missing-file', { field: 'volumes', path: written }, at);

    remarks.push({ code: 'missing-source', subject: written, at });
    return { service, origin, plan: { ...plan, startsEmpty: true } };
  }

  if (!isReadable(path)) {
    const facts = { path: written, target: plan.target, name: service.name };
    return project.input.report('import/unreadable-mount', facts, at);
  }
  const isOutsideProject = OUTSIDE_PATH.test(written) && project.input.isOutside(path);
  return { service, origin, plan: { ...plan, source: path, isOutsideProject } };
}

/** A container often leaves its data unreadable for the user. */
function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}

function readGrant(grant: Grant, service: ComposeService, reading: Reading): Mounted | undefined {
  const { input } = reading.project;
  const { kind, source, target, file, inlineContent } = grant;

  if (
    inlineContent &&
    service.tmpfs.some((tmpfs) => target.startsWith(`${posix.resolve('/', tmpfs.target)}/`))
  )
    return refuse(
      reading,
      service,
      kind,
      `writes \`${source}\` to a path that a tmpfs hides`,
      grant.at,
    );
  if (inlineContent)
    return {
      service,
      plan: { target, inline: { content: inlineContent.text, ...grant.attributes } },
    };
  if (!file)
    return refuse(
      reading,
      service,
      kind,
      `takes \`${source}\` from no file, content or variable`,
      grant.at,
    );
  if (DISK_FILES.kindOf(file.path) === undefined)
    return input.report('import/missing-file', { field: kind, path: file.written }, file.at);

  const isOutsideProject = OUTSIDE_PATH.test(file.written) && input.isOutside(file.path);
  return { service, plan: { target, source: file.path, isReadOnly: true, isOutsideProject } };
}

/**
 * The whole volume, or the outermost bound directory that contains the mount. A file that is bound by itself stays
 * apart, since Docker keeps showing the old one once it is replaced.
 */
function rootOf({ origin }: Mounted, all: readonly Mounted[]): string {
  const { kind, path } = origin!;
  if (kind === 'volume') return path.split('/')[0]!;
  if (DISK_FILES.kindOf(path) === 'file') return path;

  const outer = all.flatMap(({ origin: other }) =>
    other?.kind === 'bind' && path.startsWith(`${other.path}/`) ? other.path : [],
  );
  return outer.toSorted((a, b) => a.length - b.length)[0] ?? path;
}

/** Gives the mounts of one root the same store, if one could see what is written through another. */
function withStore(
  group: readonly Mounted[],
  root: string,
  number: number,
  placements: Placements,
): [Mounted, VolumePlan][] {
  const isBind = group[0]!.origin!.kind === 'bind';
  const users = unique(group.map(({ service }) => placements.get(service)!));
  const hasOneHost = users.flatMap(({ hosts }) => hosts).length === 1;
  const isWhole = group.length === 1 && group[0]!.origin!.path === root;
  if ((isWhole && hasOneHost) || (isBind && group.every(({ plan }) => plan.isReadOnly))) return [];

  // A job has ended before the timeline begins, so it can prepare a volume on the disk of the member that uses it.
  const lasting = hasOneHost ? users : users.filter(({ isJob }) => !isJob);
  const [only, another] = lasting.flatMap(({ hosts }) => hosts);
  const host = another === undefined ? only : undefined;

  const top = group.find(({ origin }) => origin!.path === root) ?? group[0]!;
  const name = hasOneHost ? top.plan.target : `shared-${number}`;
  return group.map((mount) => {
    const store: VolumeStore = { name, host, subpath: relative(root, mount.origin!.path) };
    return [mount, { ...mount.plan, source: top.plan.source, store }];
  });
}
