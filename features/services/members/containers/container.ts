/** Combines an image with the settings of a program into the launch of a process. */

import { constants } from 'node:os';
import { join } from 'node:path';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { uniqueBy } from '../../../../core/base/util/lists.ts';
import {
  type ContainerSettings,
  containerLayers,
  type VolumePlan,
} from '../../../../core/plugin/declarations/programs.ts';
import type { ImageProgram } from '../../../../core/scenario/real-members.ts';
import { resolveInRoot, statusOf } from '../../../machine/images/root-paths.ts';
import type { Image } from '../../../machine/images/store.ts';
import { type ContainerUser, chooseUser } from '../../../machine/images/user.ts';
import type { Container, Mount } from '../../../machine/keeper/protocol.ts';
import { kernelNameOf } from '../../../machine/namespaces/host-namespaces.ts';
import { findProgram, searchPath } from '../../../machine/tools/programs.ts';
import type { Variables } from './variable-files.ts';

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const FIRST_REAL_TIME_SIGNAL = 34;

interface ContainerStart {
  /** Holds the writable layers. */
  readonly runDirectory: string;
  readonly dataDirectory: string;
  /** The directories that the process must see under their usual paths, such as `${{ dir }}`. */
  readonly shared: readonly string[];
  readonly isMember: boolean;
}

/** A program from an image, on one host. */
export class HostedImage {
  readonly user: ContainerUser;
  /** Parents come before the volumes inside them. */
  private readonly volumes: readonly VolumePlan[];
  private readonly ownLayers: readonly ContainerSettings[];
  private readonly layers: readonly ContainerSettings[];

  /**
   * @param member the host's member with the same image, if `program` is a client. As with `docker exec`, the client then
   *   gets that member's user, working directory and volumes.
   * @throws QuorateError services/image-user, services/no-image-command
   */
  constructor(
    readonly image: Image,
    program: ImageProgram,
    private readonly host: string,
    readonly member?: ImageProgram,
  ) {
    this.ownLayers = containerLayers(program.command.image, host);
    const inherited = member ? containerLayers(member.command.image, host) : [];
    this.layers = [...inherited, ...this.ownLayers];

    const volumes = [
      ...Object.keys(image.config.Volumes ?? {}).map((target): VolumePlan => ({ target })),
      ...this.layers.flatMap((layer) => layer.volumes),
    ].map((volume) => ({ ...volume, target: resolveInRoot(image.root, volume.target) }));
    // For each path, the last declaration wins.
    this.volumes = uniqueBy(volumes.reverse(), ({ target }) => target).sort(
      (a, b) => a.target.length - b.target.length,
    );

    this.user = chooseUser(image, {
      program: program.name,
      declared: lastOf(this.layers, 'user'),
      dataPaths: this.volumes.flatMap(({ target, isReadOnly }) => (isReadOnly ? [] : target)),
    });
    if (this.argv((word) => word).length === 0)
      throw new QuorateError('services/no-image-command', { name: program.name });
  }

  /** As in Docker, a program's own entrypoint discards the image's command. @param fill expands placeholders */
  argv(fill: (word: string) => string): string[] {
    const { Entrypoint, Cmd } = this.image.config;
    const entrypoint = lastOf(this.ownLayers, 'entrypoint')?.map(fill);
    const command = lastOf(this.ownLayers, 'command')?.map(fill);
    return [...(entrypoint ?? Entrypoint ?? []), ...(command ?? (entrypoint ? [] : (Cmd ?? [])))];
  }

  /** What a process gets unless its program says otherwise. */
  get defaultVariables(): Variables {
    const declared = (this.image.config.Env ?? []).map((line) => line.split(/=(.*)/s, 2));
    return {
      PATH: DEFAULT_PATH,
      HOME: this.user.home,
      HOSTNAME: kernelNameOf(this.host),
      ...Object.fromEntries(declared),
    };
  }

  container({ runDirectory, dataDirectory, shared, isMember }: ContainerStart): Container {
    const { root, config, id } = this.image;
    const layer = join(runDirectory, `${this.host}-layer-${id.slice(-12)}`);
    const inRoot = (path: string) => resolveInRoot(root, path);
    const sharedMounts = shared.map((path) => ({ source: path, target: inRoot(path) }));

    return {
      imageRoot: root,
      isMember,
      layer,
      systemMounts: ['/proc', '/dev', '/sys', '/etc/hosts'].map((path) => ({
        source: path,
        target: inRoot(path),
      })),
      hostnameFile: inRoot('/etc/hostname'),
      mounts: [
        ...this.volumes.map((volume) => this.mountOf(volume, layer, dataDirectory)),
        ...sharedMounts,
      ],
      uid: this.user.uid,
      gid: this.user.gid,
      workdir: inRoot(lastOf(this.layers, 'workdir') ?? (config.WorkingDir || '/')),
      stopSignal: signalNumber(config.StopSignal),
      toolPath: searchPath(),
      unshare: findProgram('unshare')!,
    };
  }

  /** A writable volume is always a copy, so nothing writes to the user's own files. */
  private mountOf(volume: VolumePlan, layer: string, dataDirectory: string): Mount {
    const { target, source, isReadOnly, isInMemory } = volume;
    if (isReadOnly) return { target, source: source!, isReadOnly };
    if (isInMemory)
      return { target, source: join(layer, 'memory', encodeURIComponent(target)), isInMemory };

    const inImage = join(this.image.root, target);
    const seed = source ?? (statusOf(inImage) ? inImage : '');
    return { target, source: join(dataDirectory, target), seed };
  }
}

function lastOf<K extends keyof ContainerSettings>(
  layers: readonly ContainerSettings[],
  key: K,
): ContainerSettings[K] | undefined {
  return layers.findLast((layer) => layer[key] !== undefined)?.[key];
}

/** Reads `SIGINT`, `int`, `2` or `SIGRTMIN+3`. Like Docker, it falls back to SIGTERM. */
export function signalNumber(text = ''): number {
  const name = text.toUpperCase().replace(/^SIG/, '');
  if (/^[1-9]\d?$/.test(name)) return Number(name);

  const realTime = /^RTMIN(?:\+(\d\d?))?$/.exec(name);
  if (realTime) return FIRST_REAL_TIME_SIGNAL + Number(realTime[1] ?? 0);
  return constants.signals[`SIG${name}` as NodeJS.Signals] ?? constants.signals.SIGTERM;
}
