/** Implements `quorate conf export`: writes the files that each host has in the stage `configured`. */

import { join, posix, resolve } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { HostPlan } from '../../../core/plugin/declarations/define.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { type LoadedFiles, loadProject } from '../../../features/project/load-project.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { relativeToCwd, writeScaffold } from '../../scaffold.ts';
import type { SharedFlags } from '../command.ts';

/**
 * Returns the exit code. Writes all files or none.
 * @throws QuorateError command-line/several-clusters, command-line/no-conf, …/would-overwrite, …
 */
export async function confExportCommand(
  _action: 'export',
  path: string,
  directory: string,
  flags: SharedFlags & { readonly force?: boolean },
): Promise<number> {
  const loaded = await loadProject([path]);
  const page = new CommandOutput(flags.color);
  if (loaded.problems.length > 0) return page.rejectFiles(loaded);

  const cluster = singleCluster(path, loaded);
  const registry = loaded.registries.get(cluster)!;

  const files = new Map<string, string>();
  for (const host of cluster.hosts) {
    for (const [name, text] of filesOf(host, cluster, registry)) {
      files.set(join(host.name, posix.normalize(name)), text);
    }
  }
  if (files.size === 0) throw new QuorateError('command-line/no-conf', { path });

  const hint = 'Name another directory, or overwrite the files with `--force`.';
  writeScaffold(resolve(directory), files, { force: flags.force, hint });

  const paths = [...files.keys()].map((file) => relativeToCwd(join(directory, file)));
  page.print(paths.map((written) => `${page.style.green(' wrote ')} ${written}`));
  return 0;
}

/** Returns the file's cluster. Throws if there are several, as when a matrix varies the cluster. */
function singleCluster(path: string, { clusters, scenarios }: LoadedFiles): ClusterModel {
  const models = [...new Set([...clusters, ...scenarios.map(({ cluster }) => cluster)])];
  const [cluster, ...others] = models;
  if (cluster && others.length === 0) return cluster;
  if (!cluster) throw new QuorateError('command-line/no-conf', { path });
  const names = formatList([...new Set(models.map(({ file }) => file))]);
  throw new QuorateError('command-line/several-clusters', { path, names });
}

/** Returns a host's configuration files: those the cluster defines, those that plugins add, and the defaults. */
function filesOf(host: HostPlan, cluster: ClusterModel, registry: Registry): Map<string, string> {
  const files = new Map<string, string>();
  for (const { definition } of registry.configurationFiles.values()) {
    for (const { image } of registry.plugins) {
      const content = image?.configured?.(host, cluster)[definition.path];
      if (typeof content === 'string') files.set(definition.path, content);
    }
    for (const [path, text] of Object.entries(definition.beside?.(host) ?? {})) {
      files.set(path, text);
    }
  }

  for (const { path, text, includes = {} } of Object.values(host.conf)) {
    for (const [included, content] of Object.entries(includes)) files.set(included, content);
    files.set(path, text);
  }
  return files;
}
