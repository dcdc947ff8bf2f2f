/** Loads the images of a cluster, and checks all that can be known about them before a process starts. */

import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../../../core/base/errors/quorate-error.ts';
import { displayPath } from '../../../../core/base/util/paths.ts';
import { didYouMean } from '../../../../core/plugin/values/names.ts';
import { findPlaceholders } from '../../../../core/plugin/values/placeholders.ts';
import type { ProgramImage } from '../../../../core/result/result.ts';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import { type ImageProgram, imagePrograms } from '../../../../core/scenario/real-members.ts';
import { createTempDirectory } from '../../../../core/workers/temp-directory.ts';
import { type Image, type LoadOptions, loadImage } from '../../../machine/images/store.ts';
import { MOUNT_OVERLAY, NEW_NAMESPACES } from '../../../machine/keeper/containers.ts';
import { searchPath } from '../../../machine/tools/programs.ts';
import { textsWithPlaceholders } from '../placeholders.ts';
import { HostedImage } from './container.ts';
import { readDotenv } from './variable-files.ts';

export class ClusterImages {
  /** By the name of the program. */
  private readonly images = new Map<string, Image>();
  /** By reference and path, since several programs often use one image. */
  private readonly loads = new Map<string, Promise<Image>>();

  /** @throws QuorateError those of `add` */
  static async load(cluster: ClusterModel, options: LoadOptions): Promise<ClusterImages> {
    const images = new ClusterImages(cluster);
    for (const program of imagePrograms(cluster)) await images.add(program, options);
    return images;
  }

  constructor(private readonly cluster: ClusterModel) {}

  /**
   * @throws QuorateError services/no-overlay, services/unset-variable, and those of `loadImage` and `HostedImage`
   */
  async add(program: ImageProgram, options: LoadOptions): Promise<void> {
    if (this.loads.size === 0) checkOverlays();

    const plan = program.command.image;
    const key = `${plan.reference} ${plan.path}`;
    const image = await this.loads.getOrInsertComputed(key, () => loadImage(plan, options));
    this.images.set(program.name, image);

    const ownHosts = this.cluster.hosts.filter(({ roles }) => roles.includes(program.name));
    for (const { name: host } of ownHosts.length > 0 ? ownHosts : this.cluster.hosts) {
      this.onHost(program, host);
      checkDotenv(program, host);
    }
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
    return new HostedImage(image, program, host, member);
  }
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

  using directory = createTempDirectory('overlay');
  mkdirSync(join(directory.path, 'lower'));
  // Ctrl-C reaches this shell too, and must not skip its cleanup.
  const script = `trap '' HUP INT TERM; trap 'umount root 2>/dev/null; rm -rf work' EXIT\n${MOUNT_OVERLAY}`;
  const { stderr } = spawnSync('unshare', [...NEW_NAMESPACES, 'sh', '-c', script], {
    cwd: directory.path,
    env: { PATH: searchPath() },
    encoding: 'utf8',
  });
  const [why] = /^mount: .*/m.exec(stderr ?? '') ?? [];
  if (why) throw new QuorateError('services/no-overlay', { why });
}
