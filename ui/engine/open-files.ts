/** Reads the files of a page, and lists what can be played or sat at. */

import { allowsFaults } from '../../core/cli/exercise/rules.ts';
import type { Registry } from '../../core/plugin/registry.ts';
import { helpOf, type Lesson } from '../../core/scenario/exercise.ts';
import { Sources } from '../../core/scenario/load/sources.ts';
import { type LoadedFiles, loadFound } from '../../core/scenario/load-found.ts';
import type { ClusterModel, ScenarioModel } from '../../core/scenario/model.ts';
import { HOME, MemoryFiles } from './memory-files.ts';
import { pluginsIn } from './plugins.ts';
import type { LessonTexts, Opened, ScenarioInfo } from './protocol.ts';

export interface OpenFiles {
  readonly opened: Opened;
  readonly texts: Readonly<Record<string, string>>;
  readonly folder: string;
  readonly params: Readonly<Record<string, string>>;
  readonly loaded: LoadedFiles;
  /** In the order of `opened.scenarios`. */
  readonly models: readonly (ScenarioModel | ClusterModel)[];
  registryOf(cluster: ClusterModel): Registry;
}

/** Loads one more file beside the others. */
export function withFile(
  { texts, folder, params }: OpenFiles,
  name: string,
  text: string,
): Promise<LoadedFiles> {
  return load({ ...texts, [name]: text }, { folder, params }, [name]);
}

function load(
  texts: Readonly<Record<string, string>>,
  { folder, params }: Pick<OpenFiles, 'folder' | 'params'>,
  names: readonly string[],
): Promise<LoadedFiles> {
  const found = { paths: [], files: names.map((name) => ({ name, named: false })), problems: [] };
  const sources = new Sources(new MemoryFiles(texts, folder), folder);
  return loadFound(found, sources, { plugins: pluginsIn(folder), params });
}

export async function openFiles(
  texts: Readonly<Record<string, string>>,
  folder = HOME,
  params: Readonly<Record<string, string>> = {},
): Promise<OpenFiles> {
  const names = Object.keys(texts).filter((name) => /\.ya?ml$/i.test(name));
  const loaded = await load(texts, { folder, params }, names);
  const { scenarios, clusters, problems, warnings, registries } = loaded;
  const models = [...scenarios, ...clusters];
  return {
    opened: { scenarios: models.map(infoOf), problems, warnings },
    ...{ texts, folder, params },
    loaded,
    models,
    registryOf: (cluster) => registries.get(cluster)!,
  };
}

export function isScenario(model: ScenarioModel | ClusterModel): model is ScenarioModel {
  return 'timeline' in model;
}

function infoOf(model: ScenarioModel | ClusterModel, index: number): ScenarioInfo {
  const { name, file } = model;
  const cluster = isScenario(model) ? model.cluster : model;
  const hosts = cluster.hosts.map((host) => host.name);
  const both = { index, name, file, hosts };
  if (!isScenario(model)) {
    return { ...both, line: 1, seed: 1, cell: {}, isCluster: true, exercise: undefined };
  }
  const { at, seed, cell, exercise } = model;
  const scenario = { ...both, line: at.line, seed, cell, isCluster: false };
  if (!exercise) return { ...scenario, exercise: undefined };
  const { message = name, zh } = exercise;
  const lesson = { ...textsOf(exercise), zh: zh && textsOf(zh), allowsFaults: allowsFaults(model) };
  // The name of the scenario says what is broken.
  return { ...scenario, name: message, exercise: lesson };
}

function textsOf(lesson: Lesson): LessonTexts {
  return { task: lesson.task, hints: helpOf(lesson) };
}
