/** Decides which of a container's mounted files its daemon reads. */

import { posix } from 'node:path';
import type { ConfFile, Mount } from '../reading.ts';
import type { ContainerSpec } from './container.ts';

/** Images whose start scripts do not copy files from other folders. */
const KNOWN_IMAGE = /^(docker\.io\/)?(library\/)?(apache\/|bde2020\/|zookeeper\b)/;
const MAY_COPY_FILES = /\.sh\b|\b(cp|ln|mv|cat|sed|envsubst)\b/;
const CONF_DIRECTORY_VARIABLE = /(CONF_|CFG)DIR$/;
const CONFIG_OPTION = /--config[= ](\S+)/;
const USUAL_DIRECTORY = /\/(conf|etc)\w*\//;

/** How likely a daemon is to read the files of a directory. */
const RANK = { unusual: 0, usual: 1, configured: 2 };

interface MountedFile {
  /** The absolute path in the container. */
  readonly path: string;
  readonly copy: ConfFile;
}

/** Returns the mounted files that the daemon reads, and those that it does not. */
export function visibleFiles(
  mounts: readonly Mount[],
  { image, command, variables }: Pick<ContainerSpec, 'image' | 'command' | 'variables'>,
): Pick<ContainerSpec, 'mounted' | 'unread' | 'mounts'> {
  const commandLine = command.join(' ');
  const configured = configuredDirectories(commandLine, variables);
  const absoluteMounts = mounts.map((mount) => ({ ...mount, target: absolute(mount.target) }));
  const files = bestOfEachName(unshadowedFiles(absoluteMounts), configured);

  // A file in an unusual directory still counts as read if the image or command may copy it into place.
  const mayCopy = !KNOWN_IMAGE.test(image) || MAY_COPY_FILES.test(commandLine);
  const isRead = (file: MountedFile) => mayCopy || rankOf(file, configured) > RANK.unusual;

  return {
    mounts: absoluteMounts,
    mounted: files.filter(isRead).map(({ copy }) => copy),
    unread: files
      .filter((file) => !isRead(file))
      .map(({ path, copy }) => ({ path, name: copy.name })),
  };
}

function configuredDirectories(
  commandLine: string,
  variables: ContainerSpec['variables'],
): string[] {
  const directories = [...variables]
    .filter(([name]) => CONF_DIRECTORY_VARIABLE.test(name))
    .map(([, { value }]) => value);

  const [, option] = CONFIG_OPTION.exec(commandLine) ?? [];
  if (option) directories.push(option);
  return directories.map(absolute);
}

/** A mount shadows earlier mounts at its target, and the files that parent mounts have there. */
function unshadowedFiles(mounts: readonly Mount[]): MountedFile[] {
  const filesByTarget = new Map(mounts.map(({ target, files = [] }) => [target, files]));

  return [...filesByTarget].flatMap(([target, files]) => {
    const deeperTargets = [...filesByTarget.keys()].filter(({ length }) => length > target.length);
    return files
      .map(({ path, copy }) => ({ path: posix.join(target, path), copy }))
      .filter(({ path }) => !deeperTargets.some((deeper) => `${path}/`.startsWith(`${deeper}/`)));
  });
}

function bestOfEachName(
  files: readonly MountedFile[],
  configured: readonly string[],
): MountedFile[] {
  const bestLast = files.toSorted((a, b) => rankOf(a, configured) - rankOf(b, configured));
  return [...new Map(bestLast.map((file) => [file.copy.name, file])).values()];
}

function rankOf({ path }: MountedFile, configured: readonly string[]): number {
  if (configured.includes(posix.dirname(path))) return RANK.configured;
  return USUAL_DIRECTORY.test(path) ? RANK.usual : RANK.unusual;
}

function absolute(path: string): string {
  return posix.resolve('/', path);
}
