/** Loads the input of `serve`: a cluster, optionally with a scenario whose timeline runs in real time. */

import { isDeepStrictEqual } from 'node:util';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { omit } from '../../core/base/util/records.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import type { LoadSettings } from '../../core/scenario/deciding-settings.ts';
import { withoutDefaultRestartTimes } from '../../core/scenario/default-timing.ts';
import type { ClusterModel, ScenarioModel } from '../../core/scenario/model.ts';
import { type LoadedFiles, type LoadOptions, loadProject } from '../project/load-project.ts';
import type { BaseOverrides } from './shell/base.ts';
import { loadBaseScenario } from './shell/load-base.ts';
import type { SessionOrigin } from './shell/session-text.ts';

/** A file name, and the text if it should not be read from that file. */
export interface ServedFile {
  readonly name: string;
  readonly text?: string | undefined;
}

export interface LoadServedOptions extends BaseOverrides, Partial<Pick<LoadSettings, 'software'>> {
  readonly timeline: ServedFile | undefined;
  readonly params: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** False for a shell, which would only take ports away from the user's other programs. */
  readonly publishesPorts: boolean;
}

export interface ServedScenario extends Pick<LoadedFiles, 'sources' | 'warnings' | 'loaded'> {
  readonly scenario: ScenarioModel;
  readonly registry: Registry;
  readonly seed: number;
  /** The file that names the cluster. */
  readonly origin: SessionOrigin;
  /** Those with which its files can be loaded again. */
  readonly loadOptions: LoadOptions;
}

/**
 * Loads the cluster and optional timeline to serve. If they are invalid, returns the loaded files with their problems.
 * @throws QuorateError shell/one-scenario, serve/no-timeline, serve/other-cluster, command-line/together
 */
export async function loadServedScenario(
  file: ServedFile,
  options: LoadServedOptions,
): Promise<ServedScenario | LoadedFiles> {
  const { timeline, start, seed, params, cwd, software } = options;
  if (timeline && start !== undefined) {
    throw new QuorateError('command-line/together', {
      first: '`--timeline`',
      second: '`--start`',
      why: 'a timeline has its own start stage',
      hint: 'Leave `--start` out, or write `start:` in the timeline.',
    });
  }

  // Do not pass `--param` values to the cluster if they belong to a separate timeline file.
  const clusterParams = timeline && timeline.name !== file.name ? {} : params;
  const baseOptions = { ...options, flag: '`quorate serve`', params: clusterParams };
  const base = await loadBaseScenario(file.name, { ...baseOptions, text: file.text });
  if (!base.scenario) return base.files;

  const { source, addedHost } = base;
  const choices = { start, seed, addedHost, isInline: file.text !== undefined };
  const origin = { file: base.file, source, choices };
  const texts = new Map(
    [file, timeline].flatMap((given) => (given?.text ? [[given.name, given.text]] : [])),
  );
  const loadOptions = { params, cwd, texts, software };
  if (!timeline) {
    const name = base.scenario.cluster.name;
    const scenario = { ...base.scenario, name, file: base.file };
    return { ...toServedScenario(scenario, base.files, seed), origin, loadOptions };
  }

  const files = await loadProject([timeline.name], { ...loadOptions, addedHost });
  if (files.problems.length > 0) return files;

  const [scenario, another] = files.scenarios;
  if (!scenario) throw new QuorateError('serve/no-timeline', { file: timeline.name });
  if (another) {
    const count = files.scenarios.length;
    throw new QuorateError('shell/one-scenario', { flag: '`--timeline`', count });
  }

  const [own, expected] = [scenario.cluster, base.scenario.cluster].map(comparedPart);
  if (!isDeepStrictEqual(own, expected))
    throw new QuorateError('serve/other-cluster', { timeline: timeline.name, file: base.file });
  return { ...toServedScenario(scenario, files, seed), origin, loadOptions };
}

function toServedScenario(
  scenario: ScenarioModel,
  { registries, sources, warnings, loaded }: LoadedFiles,
  seed: number | undefined,
): Omit<ServedScenario, 'origin' | 'loadOptions'> {
  const registry = registries.get(scenario.cluster)!;
  return { scenario, registry, seed: seed ?? scenario.seed, sources, warnings, loaded };
}

/** A saved trial or an exercise has no default restart times, yet it is on the same cluster. */
function comparedPart(cluster: ClusterModel) {
  return omit(withoutDefaultRestartTimes(cluster), ['file', 'name']);
}
