/** Reads the `env-file` and `dotenv` files of a program, as Docker Compose does. Their values never enter a cluster's model. */

import { unique } from '../../../../core/base/util/lists.ts';
import {
  allContainerLayers,
  type ImagePlan,
} from '../../../../core/plugin/declarations/containers.ts';
import type { ClusterModel } from '../../../../core/scenario/model.ts';
import { imagePrograms } from '../../../../core/scenario/real-members.ts';
import { readVariables } from '../../../compose/env-file.ts';
import type { VariableLookup } from '../../../compose/variables.ts';

export type Variables = Record<string, string>;

export function readDotenv({ dotenv }: ImagePlan): Variables {
  return dotenv === undefined ? {} : readEnvFiles([dotenv], () => undefined);
}

/** A later file overrides an earlier one. @param outer resolves `${NAME}` before the files themselves do */
export function readEnvFiles(paths: readonly string[], outer: VariableLookup): Variables {
  const values = new Map<string, string>();
  for (const path of paths) {
    for (const [name, value] of readVariables(path, outer, values)) values.set(name, value);
  }
  return Object.fromEntries(values);
}

/** The variables of each file, and those that a Compose project has used, with their references resolved. */
export function variablesInFiles(cluster: ClusterModel): Variables[] {
  const ofCompose = (cluster.compose?.variables ?? []).map(({ name, value }) => ({
    [name]: value,
  }));
  const ofPrograms = imagePrograms(cluster).flatMap(({ command: { image } }) => {
    const dotenv = readDotenv(image);
    const files = allContainerLayers(image).flatMap(({ envFiles }) => envFiles);
    return [dotenv, ...files.map((path) => readEnvFiles([path], (name) => dotenv[name]))];
  });
  return [...ofCompose, ...ofPrograms];
}

export function variableFilesOf(cluster: ClusterModel): string[] {
  const ofPrograms = imagePrograms(cluster).flatMap(({ command: { image } }) => [
    ...(image.dotenv === undefined ? [] : [image.dotenv]),
    ...allContainerLayers(image).flatMap(({ envFiles }) => envFiles),
  ]);
  return unique([...(cluster.compose?.variableFiles ?? []), ...ofPrograms]);
}
