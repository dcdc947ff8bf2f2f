/** Stores paths of plugins and scripts relative to a recording, so that they can be moved together. */

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { relativeReference } from '../../../core/base/util/paths.ts';
import { BUILT_IN_PLUGINS } from '../../../core/plugin/loading/reserved.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';

const ROOT_DOTS_OR_DRIVE = /^(\.{0,2}|\w:)$/;
const GENERIC_ENTRY_POINT = /^((src|dist|lib)\/)?index\.\w+$/;

export function withRelativePlugins(recording: string, scenario: ScenarioModel): ScenarioModel {
  return mapPluginPaths(scenario, (path) => relativeReference(dirname(resolve(recording)), path));
}

/** @throws QuorateError serve/plugin-moved */
export function withResolvedPlugins(recording: string, scenario: ScenarioModel): ScenarioModel {
  const directory = dirname(resolve(recording));
  return mapPluginPaths(scenario, (plugin) => {
    // Also try suffixes of the path: only one file may have moved, and old recordings store absolute paths.
    const moved = pathSuffixes(plugin).flatMap((path) => [resolve(directory, path), resolve(path)]);
    const existingPath = [resolve(directory, plugin), ...moved].find((path) => existsSync(path));
    if (existingPath === undefined)
      throw new QuorateError('serve/plugin-moved', { recording, plugin });
    return existingPath;
  });
}

/** Returns the suffixes of a path, longest first, except ambiguous ones such as `index.ts`. */
function pathSuffixes(path: string): string[] {
  const parts = path.split(/[/\\]/).filter((part) => !ROOT_DOTS_OR_DRIVE.test(part));
  const suffixes = parts.map((_, at) => parts.slice(at).join('/'));
  return suffixes.filter((suffix, at) => at === 0 || !GENERIC_ENTRY_POINT.test(suffix));
}

function mapPluginPaths(scenario: ScenarioModel, change: (path: string) => string): ScenarioModel {
  const { cluster } = scenario;
  const plugins = cluster.plugins.map((plugin) =>
    BUILT_IN_PLUGINS.includes(plugin) ? plugin : change(plugin),
  );
  const programs = cluster.programs?.map((program) => ({
    ...program,
    script: program.script && change(program.script),
  }));
  return { ...scenario, cluster: { ...cluster, plugins, ...(programs && { programs }) } };
}
