/** Loads the images of a cluster, and checks all that can be known about them before a process starts. */

import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { uniqueBy } from '../../../../core/base/util/lists.ts';
import { displayPath } from '../../../../core/base/util/paths.ts';
import { attachmentOf } from '../../../../core/plugin/declarations/attachments.ts';
import {
  type ServiceSettings,
  serviceOn,
} from '../../../../core/plugin/declarations/containers.ts';
import { didYouMean } from '../../../../core/plugin/values/names.ts';
import { findPlaceholders } from '../../../../core/plugin/values/placeholders.ts';
import { formatList } from '../../../../core/plugin/values/problem.ts';
import type { ProgramImage } from '../../../../core/result/result.ts';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import { type ImageProgram, imagePrograms } from '../../../../core/scenario/real-members.ts';
import { checkTempDirectory } from '../../../../core/workers/temp-directory.ts';
import { createOwnersLayer } from '../../../machine/images/owners-layer.ts';
import { type Image, type LoadOptions, loadImage } from '../../../machine/images/store.ts';
import { overlayScript } from '../../../machine/keeper/containers.ts';
import { kernelNameOf } from '../../../machine/namespaces/host-namespaces.ts';
import { findIdMaps, idCountOf } from '../../../machine/namespaces/id-ranges.ts';
import type { IsolatedNetwork } from '../../../machine/namespaces/isolated-network.ts';
import { searchPath } from '../../../machine/tools/programs.ts';
import { textsWithPlaceholders } from '../placeholders.ts';
import { checkCopiedSizes } from './bind-sizes.ts';
import { HostedImage } from './container.ts';
import { healthcheckOf } from './health.ts';
import { readDotenv } from './variable-files.ts';

/** It has its own session and removes its own files, so that no signal to Quorate leaves them behind. `$0` is TMPDIR. */
const OVERLAY_TEST = `
directory=$(mktemp -d "$0/quorate-overlay-XXXXXX") && cd "$directory" || exit
trap 'umount root 2>/dev/null; cd "$OLDPWD"; rm -rf "$directory"' EXIT
mkdir lower
${overlayScript(['lower'])}`;

export class ClusterImages {
  /** By the name of the program. */
  private readonly images = new Map<string, Image>();
  /** By reference and path, since several programs often use one image. */
  private readonly loads = new Map<string, Promise<Image>>();
  /** By the id of the image. */
  private readonly ownersLayers = new Map<string, string>();
  /** Until the run has its namespaces, the number that they are expected to have. */
  private idCount: number;

  /** @throws QuorateError those of `add` */
  static async load(cluster: ClusterModel, options: LoadOptions): Promise<ClusterImages> {
    const images = new ClusterImages(cluster);
    for (const program of imagePrograms(cluster)) await images.add(program, options);
    return images;
  }

  constructor(private readonly cluster: ClusterModel) {
    const idMaps = cluster.compose && findIdMaps();
    this.idCount = idMaps ? idCountOf(idMaps) : 1;
  }

  /**
   * @throws QuorateError services/no-overlay, services/unset-variable, services/no-healthcheck, services/bind-too-large, and those of `loadImage` and `HostedImage`
   */
  async add(program: ImageProgram, options: LoadOptions): Promise<void> {
    if (this.loads.size === 0) checkOverlays();

    const plan = program.command.image;
    const key = `${plan.reference} ${plan.path}`;
    const image = await this.loads.getOrInsertComputed(key, () => loadImage(plan, options));
    this.images.set(program.name, image);

    const ownHosts = this.cluster.hosts.filter(
      ({ name, roles }) => roles.includes(program.name) || serviceOn(plan, name),
    );
    for (const { name: host } of ownHosts.length > 0 ? ownHosts : this.cluster.hosts) {
      this.onHost(program, host);
      checkDotenv(program, host);
      checkAwaitedHealth(image, serviceOn(plan, host));
      checkCopiedSizes(serviceOn(plan, host));
    }
  }

  /** Call before the first process starts. @throws QuorateError real/no-isolation */
  async prepareOwners(isolation: IsolatedNetwork): Promise<void> {
    this.idCount = isolation.idCount;
    if (this.idCount === 1) return;

    const composed = imagePrograms(this.cluster).filter(({ command }) => command.image.compose);
    const images = composed.map(({ name }) => this.images.get(name)!);
    await Promise.all(
      uniqueBy(images, ({ id }) => id).map((image, at) => {
        const layer = join(isolation.directory, `owners-${at}`);
        this.ownersLayers.set(image.id, layer);
        return createOwnersLayer(image, layer, isolation);
      }),
    );
  }

  get results(): ProgramImage[] {
    return imagePrograms(this.cluster).map(({ name, command }) => ({
      program: name,
      image: command.image.reference,
      id: this.images.get(name)!.id,
    }));
  }

  onHost(program: ImageProgram, host: string): HostedImage {
    const image = this.images.get(program.name)!;
    const { roles } = this.cluster.hosts.find(({ name }) => name === host)!;
    const memberName = roles.includes(program.name)
      ? undefined
      : roles.find((role) => this.images.get(role)?.id === image.id);
    const member = imagePrograms(this.cluster).find(({ name }) => name === memberName);

    const attachment = attachmentOf(this.cluster.compose?.attachments, host);
    return new HostedImage(image, program, {
      host,
      hostname: kernelNameOf(attachment?.hostname ?? host),
      hasNameServer: attachment !== undefined,
      member,
      idCount: this.idCount,
      ownersLayer: this.ownersLayers.get(image.id),
    });
  }
}

function checkAwaitedHealth({ config }: Image, service: ServiceSettings | undefined): void {
  if (!service?.awaitedBy?.length || healthcheckOf(config, service)) return;
  const facts = { name: service.name, dependents: formatList(service.awaitedBy) };
  throw new QuorateError('services/no-healthcheck', facts);
}

function checkDotenv(program: ImageProgram, host: string): void {
  const { image } = program.command;
  const names = Object.keys(readDotenv(image));
  const unset = textsWithPlaceholders(program, host, undefined)
    .flatMap(findPlaceholders)
    .find(({ name, field = '' }) => name === 'dotenv' && !names.includes(field));
  if (!unset) return;

  const variable = unset.field!;
  const facts = { name: program.name, variable, path: displayPath(process.cwd(), image.dotenv!) };
  throw new QuorateError('services/unset-variable', facts, didYouMean(variable, names));
}

/** Without Linux or user namespaces, it leaves the error to the isolated network, which knows the remedies. */
function checkOverlays(): void {
  if (process.platform !== 'linux') return;

  checkTempDirectory();
  const unshare = ['unshare', '--map-root-user', '--mount'];
  const { stderr } = spawnSync('setsid', [...unshare, 'sh', '-c', OVERLAY_TEST, tmpdir()], {
    env: { PATH: searchPath() },
    encoding: 'utf8',
  });
  const [why] = /^mount: .*/m.exec(stderr ?? '') ?? [];
  if (why) throw new QuorateError('services/no-overlay', { why });
}
