/** Combines an image with the settings of a program, and of its Compose service, into the launch of a process. */

import { constants } from 'node:os';
import { join } from 'node:path';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import {
  type ContainerSettings,
  containerLayers,
  DEFAULT_CAPABILITIES,
  type ServiceSettings,
  serviceOn,
  type VolumePlan,
} from '../../../../core/plugin/declarations/containers.ts';
import type { ImageProgram } from '../../../../core/scenario/real-members.ts';
import { resolveInRoot } from '../../../machine/images/root-paths.ts';
import type { Image } from '../../../machine/images/store.ts';
import { type ContainerUser, chooseUser } from '../../../machine/images/user.ts';
import { NAME_SERVER_ADDRESS } from '../../../machine/keeper/network-protocol.ts';
import type { Container, Identity } from '../../../machine/keeper/protocol.ts';
import { findProgram, searchPath } from '../../../machine/tools/programs.ts';
import { signalNumber } from '../../../machine/tools/signals.ts';
import { canSetLimit } from './limits.ts';
import { mergeVolumes, planMounts } from './mounts.ts';
import type { Variables } from './variable-files.ts';

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const DEFAULT_UMASK = 0o022;

export interface Placement {
  readonly host: string;
  readonly hostname: string;
  readonly hasNameServer: boolean;
  /**
   * The host's member with the same image, if the program is a client. As with `docker exec`, the client then gets that
   * member's user, working directory and volumes.
   */
  readonly member: ImageProgram | undefined;
  /** How many user ids the run has. */
  readonly idCount: number;
  /** The directory that gives the image's files their owners. */
  readonly ownersLayer: string | undefined;
}

interface ContainerStart {
  /** Holds the writable layers. */
  readonly runDirectory: string;
  readonly dataDirectoryOf: (host: string) => string;
  /** The directories that the process must see under their usual paths, such as `${{ dir }}`. */
  readonly lent: readonly string[];
  readonly isMain: boolean;
}

/** A program from an image, on one host. */
export class HostedImage {
  /** Undefined unless the container comes from a Compose file. */
  readonly service: ServiceSettings | undefined;
  readonly user: ContainerUser;
  readonly hasSeveralUsers: boolean;
  private readonly volumes: readonly VolumePlan[];
  private readonly ownLayers: readonly ContainerSettings[];
  private readonly layers: readonly ContainerSettings[];

  /** @throws QuorateError services/image-user, services/no-image-command */
  constructor(
    readonly image: Image,
    private readonly program: ImageProgram,
    readonly placement: Placement,
  ) {
    const { host, member, idCount } = placement;
    const ownerPlan = (member ?? program).command.image;
    this.service = serviceOn(ownerPlan, host) ?? ownerPlan.compose?.elsewhere;

    this.ownLayers = containerLayers(program.command.image, host);
    const inherited = member ? containerLayers(ownerPlan, host) : [];
    this.layers = [...(this.service ? [this.service] : []), ...inherited, ...this.ownLayers];
    this.volumes = mergeVolumes(image, this.layers, this.service);

    const named = this.service && idCount > 1 ? this.chooseUser(false) : undefined;
    this.hasSeveralUsers = named?.groups.concat(named.uid).every((id) => id < idCount) ?? false;
    this.user = this.hasSeveralUsers ? named! : this.chooseUser(true);

    if (this.argv((word) => word).length === 0)
      throw new QuorateError('services/no-image-command', { name: program.name });
  }

  /** A program's own entrypoint discards the command below it. @param fill expands placeholders */
  argv(fill: (word: string) => string): string[] {
    const below = mergeCommand(this.image, this.placement.member ? undefined : this.service);
    const entrypoint = lastOf(this.ownLayers, 'entrypoint')?.map(fill);
    const command = lastOf(this.ownLayers, 'command')?.map(fill);
    return [...(entrypoint ?? below.entrypoint), ...(command ?? (entrypoint ? [] : below.command))];
  }

  /** What a process gets unless its program says otherwise. `null` removes a variable. */
  get defaultVariables(): Record<string, Variables[string] | null> {
    const declared = (this.image.config.Env ?? []).map((line) => line.split(/=(.*)/s, 2));
    return {
      PATH: DEFAULT_PATH,
      HOME: this.user.home,
      HOSTNAME: this.placement.hostname,
      ...Object.fromEntries(declared),
      ...this.service?.variables,
    };
  }

  container({ runDirectory, dataDirectoryOf, lent, isMain }: ContainerStart): Container {
    const { image, service, hasSeveralUsers, user } = this;
    const { host, hostname, hasNameServer, member = this.program, ownersLayer } = this.placement;
    const { root, config, id } = image;
    const settings = service?.process;
    const inRoot = (path: string) => resolveInRoot(root, path);

    const layer = join(
      runDirectory,
      `${host}-layer-${id.slice(-12)}${hasSeveralUsers ? '-users' : ''}`,
    );
    const places = { runDirectory, dataDirectoryOf, host, layer, name: member.name };
    const { mounts, ...files } = planMounts(this.volumes, {
      image,
      user,
      hasSeveralUsers,
      ...places,
    });
    const resolver = `nameserver ${NAME_SERVER_ADDRESS}\noptions ndots:0\n`;

    return {
      name: member.name,
      isMain,
      imageLayers: hasSeveralUsers ? [ownersLayer!, root] : [root],
      layer,
      procPath: inRoot('/proc'),
      systemMounts: ['/dev', '/sys', '/etc/hosts'].map((path) => ({
        source: path,
        target: inRoot(path),
      })),
      systemFiles: {
        [inRoot('/etc/hostname')]: `${hostname}\n`,
        ...(hasNameServer && { [inRoot('/etc/resolv.conf')]: resolver }),
      },
      ...files,
      mounts: [
        ...mounts,
        ...lent.map((path) => ({ source: path, target: inRoot(path), isLent: true })),
      ],
      identity: this.identity,
      workdir: inRoot(lastOf(this.layers, 'workdir') ?? (config.WorkingDir || '/')),
      umask: settings?.umask ?? DEFAULT_UMASK,
      hasInit: settings?.hasInit ?? false,
      isRootReadOnly: settings?.isRootReadOnly ?? false,
      limits: settings?.limits.filter(canSetLimit) ?? [],
      stopSignal:
        signalNumber(service?.stopSignal ?? config.StopSignal) ?? constants.signals.SIGTERM,
      toolPath: searchPath(),
      unshare: findProgram('unshare')!,
    };
  }

  private get identity(): Identity {
    const { uid, gid, groups } = this.user;
    if (!this.hasSeveralUsers) return { uid, gid };

    const { capabilities = DEFAULT_CAPABILITIES, forbidsNewPrivileges = false } =
      this.service!.process ?? {};
    return { uid, gid, amongOthers: { groups, capabilities, forbidsNewPrivileges } };
  }

  private chooseUser(isOnlyUser: boolean): ContainerUser {
    const isData = ({ isReadOnly, isInMemory }: VolumePlan) => !isReadOnly && !isInMemory;
    return chooseUser(this.image, {
      program: this.program.name,
      declared: lastOf(this.layers, 'user'),
      addedGroups: this.service?.process?.addedGroups ?? [],
      dataPaths: this.volumes.filter(isData).map(({ target }) => target),
      isOnlyUser,
    });
  }
}

/** Docker's rules. The image's command applies unless the service has a word in either list, and `[""]` is no entrypoint. */
function mergeCommand({ config }: Image, service: ContainerSettings | undefined) {
  const { entrypoint, command = [] } = service ?? {};
  const words = entrypoint ?? config.Entrypoint ?? [];
  return {
    entrypoint: words.length === 1 && words[0] === '' ? [] : words,
    command: entrypoint?.length || command.length > 0 ? command : (config.Cmd ?? []),
  };
}

function lastOf<K extends keyof ContainerSettings>(
  layers: readonly ContainerSettings[],
  key: K,
): ContainerSettings[K] | undefined {
  return layers.findLast((layer) => layer[key] !== undefined)?.[key];
}
