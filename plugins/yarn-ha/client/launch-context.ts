/** Builds a `ContainerLaunchContext` from a caller's description of a container. */

import {
  formatTokenFile,
  type HadoopProcess,
  JAVA,
  JavaException,
  type Token,
} from '../../hadoop-common/api.ts';
import { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import type { ContainerSize, Launch } from '../public/types.ts';
import type { LaunchContext, LocalResource } from '../records/application.ts';
import type { Resource } from '../records/resource.ts';

/** A public {@link Launch}, with the fields that only built-in frameworks need. */
export interface InternalLaunch extends Launch {
  /** Files to localize whose size and modification time are already known. */
  readonly localResources?: readonly LocalResource[];
  readonly services?: readonly string[];
}

export function containerResource({ memoryMb = 1_024, vcores = 1 }: ContainerSize): Resource {
  return { memoryMb, vcores };
}

/** @param files from {@link statLocalResources} */
export function launchContext(
  { command, env = {}, localResources = [], services }: InternalLaunch,
  files: readonly LocalResource[],
  tokens: readonly Token[],
): LaunchContext {
  return {
    command,
    environment: env,
    localResources: [...localResources, ...files],
    ...(services && { services }),
    ...(tokens.length > 0 && { tokens: formatTokenFile(tokens) }),
  };
}

/** @throws JavaException FileNotFoundException */
export async function statLocalResources(
  process: HadoopProcess,
  { files = [] }: Launch,
): Promise<LocalResource[]> {
  if (files.length === 0) return [];
  return withHdfs(process, (fs) => Promise.all(files.map((path) => localResourceOf(fs, path))));
}

export async function withHdfs<T>(
  { sys, conf }: HadoopProcess,
  work: (fs: DistributedFileSystem) => Promise<T>,
): Promise<T> {
  const fs = DistributedFileSystem.of(sys, conf);
  try {
    return await work(fs);
  } finally {
    fs.client.close();
  }
}

async function localResourceOf(fs: DistributedFileSystem, text: string): Promise<LocalResource> {
  const path = fs.pathOf(text);
  const url = fs.qualify(path);
  const status = await fs.status(path);
  if (!status) throw new JavaException(JAVA.fileNotFound, `File does not exist: ${url}`);
  return { name: status.name, url, size: status.length, timestamp: status.modificationTime };
}
