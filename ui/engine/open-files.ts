/** Loads the files of the page, and lists their scenarios and clusters. */

import { memoize } from '../../core/base/util/maps.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import {
  type DecidingSettings,
  loadSettingsOf,
  NO_SETTINGS,
} from '../../core/scenario/deciding-settings.ts';
import { lessonSections } from '../../core/scenario/lesson.ts';
import { Sources } from '../../core/scenario/load/sources.ts';
import { type LoadedFiles, loadFiles } from '../../core/scenario/load-files.ts';
import type { ClusterModel, ScenarioModel } from '../../core/scenario/model.ts';
import { allowsFaults } from '../../features/interactive/exercise/rules.ts';
import { goalNames } from '../../features/interactive/exercise/tutor.ts';
import { MemoryFiles } from './memory-files.ts';
import { createPluginSource } from './plugins.ts';
import type { ReportedSelection, ScenarioInfo, WebSite } from './protocol.ts';

export interface FileSet {
  readonly texts: Readonly<Record<string, string>>;
  readonly folder: string;
  readonly params: Readonly<Record<string, string>>;
  readonly settings: DecidingSettings;
  /** Set in a report. */
  readonly reported?: ReportedSelection | undefined;
}

export interface OpenFiles extends FileSet {
  readonly loaded: LoadedFiles;
}

/** Loads an additional file, which can refer to the open files. */
export function loadExtraFile(files: FileSet, name: string, text: string): Promise<LoadedFiles> {
  return loadFileSet({ ...files, texts: { ...files.texts, [name]: text } }, [name]);
}

export function loadFileSet(
  { texts, folder, params, settings }: FileSet,
  names: readonly string[] = Object.keys(texts).filter((name) => /\.ya?ml$/i.test(name)),
): Promise<LoadedFiles> {
  const listing = { paths: [], files: names.map((name) => ({ name, named: false })), problems: [] };
  const sources = new Sources(new MemoryFiles(texts, folder), folder);
  return loadFiles(listing, sources, {
    plugins: createPluginSource(folder),
    params,
    ...loadSettingsOf(settings),
  });
}

/** A scenario or a cluster, with the files that it was loaded from. */
export interface LoadedModel {
  readonly files: OpenFiles;
  readonly model: ScenarioModel | ClusterModel;
}

/** Reloads an exercise without the project's settings, which students do not have. `grade` ignores them too. */
export const modelForLab = memoize(async (chosen: LoadedModel): Promise<LoadedModel> => {
  const { files, model } = chosen;
  if (!isScenario(model) || !model.exercise || files.reported) return chosen;
  const withoutSettings = { ...files, settings: NO_SETTINGS };
  const loaded = await loadFileSet(withoutSettings, [model.file]);
  const reloaded = loaded.scenarios.find(({ name }) => name === model.name);
  return reloaded ? { files: { ...withoutSettings, loaded }, model: reloaded } : chosen;
});

export function isScenario(model: ScenarioModel | ClusterModel): model is ScenarioModel {
  return 'timeline' in model;
}

export function describeModel(
  { files, model }: LoadedModel,
  index: number,
  seeds: readonly number[],
): ScenarioInfo {
  const { name, file } = model;
  const cluster = isScenario(model) ? model.cluster : model;
  const hosts = cluster.hosts.map((host) => host.name);
  const sites = webSitesOf(cluster, files.loaded.registries.get(cluster)!);
  const common = { index, name, file, hosts, sites, seeds };
  if (!isScenario(model))
    return { ...common, line: 1, cell: {}, isCluster: true, exercise: undefined };

  const { at, cell, exercise, eventually } = model;
  const scenario = { ...common, line: at.line, cell, isCluster: false };
  const lessonStart = lessonSections(model.timeline)[0]?.path;
  if (!exercise) return { ...scenario, exercise: undefined, lessonStart };

  const { message, zh, ...en } = exercise;
  return {
    ...scenario,
    // Do not use the scenario's name, which would reveal the solution.
    name: message?.split('\n')[0] ?? en.task,
    exercise: {
      en: { ...en, goals: goalNames(model, 'en') },
      zh: { ...(zh ?? en), goals: goalNames(model, 'zh') },
      points: eventually.map(({ points }) => points),
      allowsFaults: allowsFaults(model),
    },
  };
}

function webSitesOf({ hosts }: ClusterModel, { roles }: Registry): WebSite[] {
  return [...roles].flatMap(([role, { definition }]) =>
    hosts.flatMap((host) => {
      const port = host.roles.includes(role) ? definition.webPort?.(host) : undefined;
      if (port === undefined) return [];
      // Opens `/commands` for ZooKeeper, whose admin server has no page at `/`.
      const url = `http://${host.name}:${port}/${role === 'QuorumPeerMain' ? 'commands' : ''}`;
      const isMaster = Object.values(definition.standing ?? {}).includes('leads');
      return [{ host: host.name, role, url, isMaster }];
    }),
  );
}
