/** What the Dockerfile of a service adds to its container. */

import type { Build } from '../../../compose/keys/build.ts';
import type { ComposeProject } from '../../../compose/project.ts';
import type { ComposeService } from '../../../compose/service.ts';
import type { BuiltVolumes } from '../../reading.ts';
import type { Argv } from '../container-command.ts';
import { readImageCommand, readImageVolumes } from './dockerfile.ts';

interface Dockerfile {
  readonly path: string;
  readonly text: string;
  readonly target: string | undefined;
}

/** Returns the service's arguments as its Dockerfile completes them, if they set a property with `-D`. */
export function readBuiltCommand(
  { build, entrypoint, command }: ComposeService,
  project: ComposeProject,
): { readonly dockerfile: string; readonly argv: Argv } | undefined {
  // A service's own entry point also discards the image's command.
  const dockerfile = build && !entrypoint && readDockerfile(build, project);
  if (!dockerfile) return undefined;

  const image = readImageCommand(dockerfile.text, dockerfile.target);
  const argv = [...image.entrypoint, ...(command ?? image.command)];
  const setsProperty = argv.some((word) => /-D(\s*\w+\.|$)/.test(word));
  return setsProperty ? { dockerfile: dockerfile.path, argv } : undefined;
}

/** Often one service builds an image, and the others only name it. */
export function readBuiltVolumes(
  service: ComposeService,
  project: ComposeProject,
): BuiltVolumes | undefined {
  const { image } = service;
  const build = [service, ...project.services].find(
    (other) => other.build && other.image === image,
  )?.build;
  const dockerfile = build && readDockerfile(build, project);
  if (!dockerfile) return undefined;

  return readImageVolumes(
    dockerfile.text,
    dockerfile.target,
    project.quietly(() => build.args),
  );
}

function readDockerfile(build: Build, { input }: ComposeProject): Dockerfile | undefined {
  const path = build.dockerfilePath;
  const text = input.text(path);
  return text === undefined ? undefined : { path, text, target: build.target };
}
