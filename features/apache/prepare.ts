/** Prepares real runs: finds unsupported steps, and installs the software. */

import { mkdirSync } from 'node:fs';
import { withWriteErrors } from '../../core/base/output/write-file.ts';
import { groupBy, unique } from '../../core/base/util/lists.ts';
import type { Versions } from '../../core/plugin/declarations/releases.ts';
import { IMPORT_SOURCE } from '../../core/plugin/loading/loader.ts';
import { loadClusterRegistry } from '../../core/runner/machines.ts';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { leaves } from '../../core/scenario/step-parts.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { requireDiskSupport } from '../machine/disk/requirements.ts';
import { withNeededDisks } from './disks-on-demand.ts';
import { type Installation, install } from './install/install.ts';
import { loadRealPluginsFor } from './plugins.ts';
import { forRoles } from './releases.ts';
import { installationKey, type RealOptions } from './runner.ts';
import {
  type LeftOutCheck,
  type ObservablePart,
  observablePart,
  writtenText,
} from './support/left-out.ts';
import {
  commandNamesIn,
  findUnsupportedFeatures,
  SupportChecker,
  type UnsupportedFeature,
} from './support/unsupported.ts';

export const DEFAULT_SLACK_MS = 30_000;

export interface PrepareOptions {
  readonly slackMs: number | undefined;
  readonly keepLogs: string | undefined;
  /** The versions given with `--software`. May include products that are not simulated. */
  readonly software: Versions;
  readonly onProgress: (text: string) => void;
}

export async function findUnsupported(scenario: ScenarioModel): Promise<UnsupportedFeature[]> {
  const registry = await loadClusterRegistry(scenario, IMPORT_SOURCE);
  const plugins = await loadRealPluginsFor(registry, scenario.cluster.software);
  return findUnsupportedFeatures(withNeededDisks(scenario), registry, plugins);
}

export interface PlayablePart extends ObservablePart {
  /** The features that real hosts do not support, even after the unobservable checks have been removed. */
  readonly refusals: readonly UnsupportedFeature[];
}

/** @param earlier what a saved outcome has left out, even if real hosts can observe it by now */
export async function findPlayablePart(
  whole: ScenarioModel,
  earlier: readonly LeftOutCheck[] = [],
): Promise<PlayablePart> {
  const registry = await loadClusterRegistry(whole, IMPORT_SOURCE);
  const plugins = await loadRealPluginsFor(registry, whole.cluster.software);
  const checker = new SupportChecker(registry, plugins);
  const mask = new SecretMask(earlier.length > 0 && whole);
  const part = observablePart(
    withNeededDisks(whole),
    (check) =>
      earlier.find((saved) => mask.inData(saved.check) === mask.inData(writtenText(check)))
        ?.needs ?? unique(leaves([check]).flatMap((leaf) => checker.ofComparedCheck(leaf))),
  );
  return { ...part, refusals: findUnsupportedFeatures(part.scenario, registry, plugins) };
}

/** Installs each set of releases that the scenarios name. @throws QuorateError real/no-disk, and of {@link install} */
export async function prepareRealRuns(
  scenarios: readonly ScenarioModel[],
  options: PrepareOptions,
): Promise<RealOptions> {
  const { slackMs = DEFAULT_SLACK_MS, keepLogs } = options;
  if (scenarios.map(withNeededDisks).some(({ cluster }) => cluster.disk.isolated))
    requireDiskSupport();
  if (keepLogs !== undefined)
    withWriteErrors(keepLogs, () => mkdirSync(keepLogs, { recursive: true }));
  const installations: Record<string, Installation> = {};
  for (const group of groupBy(scenarios, installationKey))
    installations[installationKey(group[0]!)] = await installFor(group, options);
  return { installations, slackMs, keepLogs };
}

async function installFor(
  scenarios: readonly ScenarioModel[],
  { software, onProgress }: PrepareOptions,
): Promise<Installation> {
  const versions = { ...software, ...scenarios[0]?.cluster.software };
  const registries = await Promise.all(
    scenarios.map((scenario) => loadClusterRegistry(scenario, IMPORT_SOURCE)),
  );
  const plugins = registries.flatMap((registry) => registry.plugins);
  const realPlugins = await loadRealPluginsFor({ plugins }, versions);
  const packages = Object.assign({}, ...realPlugins.map((real) => real.packages));
  const commands = scenarios
    .flatMap(commandNamesIn)
    .filter((name) => Object.hasOwn(packages, name));
  const programs = Object.fromEntries(commands.map((name) => [name, packages[name]]));

  const roles = scenarios.flatMap(({ cluster }) => cluster.hosts).flatMap((host) => host.roles);
  return install({
    plugins: realPlugins.map((real) => forRoles(real, roles)),
    versions,
    programs,
    onProgress,
  });
}
