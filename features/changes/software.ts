/**
 * Lists changes to releases, plugins and programs. They cannot be rehearsed, since a run has only one version of each.
 */

import type { Versions } from '../../core/plugin/declarations/releases.ts';
import type { LoadedCluster } from '../../core/scenario/cluster-loader.ts';
import { JAVA_PRODUCT } from '../../core/stdlib/java/index.ts';
import type { Refusal } from './judgement.ts';

export function listSoftwareChanges(from: LoadedCluster, to: LoadedCluster): Refusal[] {
  return [
    ...listUpgrades(from.model.software, to.model.software),
    ...listNewSystems(from, to),
    ...listProgramChanges(from, to),
  ];
}

function listNewSystems(from: LoadedCluster, to: LoadedCluster): Refusal[] {
  const oldPlugins = new Set(from.registry.plugins.map(({ name }) => name));
  return to.registry.plugins
    .filter(({ name, service }) => service && !oldPlugins.has(name))
    .map(({ name }) => ({
      name,
      what: `the new plugin ${name}`,
      why: 'OLD does not have that system',
    }));
}

function listProgramChanges(from: LoadedCluster, to: LoadedCluster): Refusal[] {
  if (JSON.stringify(from.model.programs) === JSON.stringify(to.model.programs)) return [];

  return [
    {
      name: 'programs',
      what: 'the change of `programs`',
      why: 'one run has one version of each program',
      isLimitOfRunbook: true,
    },
  ];
}

export function listUpgrades(oldVersions: Versions = {}, newVersions: Versions = {}): Refusal[] {
  // Java has no assumed release, so naming one for the first time documents it rather than changing it.
  return Object.keys({ ...oldVersions, ...newVersions })
    .filter(
      (product) =>
        oldVersions[product] !== newVersions[product] &&
        (product !== JAVA_PRODUCT || oldVersions[product]),
    )
    .map((product) => ({
      name: product,
      what: `the change of ${product} from ${oldVersions[product] ?? 'the assumed release'} to ${newVersions[product] ?? 'the assumed release'}`,
      why: 'upgrades and their stored formats are not simulated',
    }));
}
