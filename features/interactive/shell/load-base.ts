/** Loads the scenario without steps that a shell session or `quorate serve` starts from. */

import { dirname, join } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { toPosixPath } from '../../../core/base/util/paths.ts';
import type { LoadSettings } from '../../../core/scenario/deciding-settings.ts';
import type { ClusterModel, ScenarioModel } from '../../../core/scenario/model.ts';
import { OUTSIDE_HOST } from '../../../core/scenario/real-members.ts';
import { type LoadedFiles, loadProject } from '../../project/load-project.ts';
import { type BaseOverrides, formatBaseScenario } from './base.ts';

/** The file name of the in-memory base scenario. It is given the user's file's folder, so relative paths work. */
const UNSAVED = '(typed).yaml';

export interface BaseOptions
  extends BaseOverrides,
    Partial<Pick<LoadSettings, 'software' | 'uptime'>> {
  /** The name of the caller for error messages: `quorate shell`. */
  readonly flag: string;
  readonly params: Readonly<Record<string, string>>;
  /** Paths are relative to this folder; default: the current folder. */
  readonly cwd?: string;
  /** Used instead of the contents of the file. */
  readonly text?: string | undefined;
  /** Whether real members get the outside host, which their published ports need. */
  readonly publishesPorts?: boolean | undefined;
}

export interface BaseScenario {
  /** Undefined if `files` has problems. */
  readonly scenario: ScenarioModel | undefined;
  readonly files: LoadedFiles;
  readonly file: string;
  readonly source: string;
  readonly addedHost?: string | undefined;
}

/** @throws QuorateError shell/one-scenario, serve/outside-taken */
export async function loadBaseScenario(file: string, options: BaseOptions): Promise<BaseScenario> {
  const { params, cwd = process.cwd(), text, flag, start, seed, software, uptime } = options;
  const texts = new Map(text === undefined ? [] : [[file, text]]);
  const loaded = await loadProject([file], { params, cwd, texts, software, uptime });
  if (loaded.problems.length > 0) return { scenario: undefined, files: loaded, file, source: '' };

  const count = loaded.clusters.length + loaded.scenarios.length;
  if (count !== 1) throw new QuorateError('shell/one-scenario', { flag, count });

  const model = loaded.scenarios[0] ?? loaded.clusters[0]!;
  const source = loaded.sources.get(model.file)!;
  const name = toPosixPath(join(dirname(model.file), UNSAVED));
  texts.set(name, formatBaseScenario(model.file, source, { start, seed }));

  const cluster = 'cluster' in model ? model.cluster : model;
  const addedHost = options.publishesPorts ? missingOutsideHost(cluster) : undefined;
  const files = await loadProject([name], { params, cwd, texts, software, uptime, addedHost });
  const [scenario] = files.problems.length > 0 ? [] : files.scenarios;
  return { scenario, files, file: model.file, source, addedHost };
}

function missingOutsideHost({ network, hosts }: ClusterModel): string | undefined {
  if (!network.isolated) return undefined;

  const existing = hosts.find(({ name }) => name === OUTSIDE_HOST);
  if (existing?.roles.length) throw new QuorateError('serve/outside-taken', { host: OUTSIDE_HOST });
  return existing ? undefined : OUTSIDE_HOST;
}
