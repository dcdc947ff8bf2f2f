/** Adds the simulated releases to an assessment, and marks the rows that a newer release would change. */

import {
  type Product,
  releaseDifferencesFor,
  releaseLine,
  runningProducts,
  simulatedVersion,
} from '../../../core/plugin/declarations/releases.ts';
import type { LoadedCluster } from '../../../core/scenario/cluster-loader.ts';
import type { TimeSpent } from '../../../core/scenario/result.ts';
import { compareVersions } from '../../../core/simulator/host/release.ts';
import { declaredKey } from '../../trials/user-keys.ts';
import type { Assessment, Cell, NewerDefault, Row, SimulatedRelease } from '../assessment.ts';

export function withReleases(assessment: Assessment, cluster: LoadedCluster): Assessment {
  const { model, registry } = cluster;
  const roles = model.hosts.flatMap((host) => host.roles);
  const products = runningProducts(registry.plugins, roles);
  if (products.length === 0) return assessment;
  const assumed = products.filter(({ name }) => !model.software?.[name]);
  const defaults = assumed.flatMap((product) => newerDefaults(product, cluster));
  return {
    ...assessment,
    releases: products.map((product) => simulatedRelease(product, products, cluster)),
    rows: assessment.rows.map((row) => withNewerDefaults(row, defaults)),
  };
}

function simulatedRelease(
  product: Product,
  products: readonly Product[],
  { model: { software = {} } }: LoadedCluster,
): SimulatedRelease {
  const { name, title, modelled, bundles } = product;
  const bundled = bundles?.(software) ?? {};
  const clients = products.flatMap((other) => {
    const version = bundled[other.name];
    const simulated = simulatedVersion(other, software[other.name] ?? other.modelled);
    const isSame = !version || releaseLine(version) === releaseLine(simulated);
    return isSame ? [] : { title: other.title, version };
  });
  const version = software[name] ?? modelled;
  const simulatedAs = simulatedVersion(product, version);
  const release = { product: name, title, version, isAssumed: !software[name], clients };
  return simulatedAs === version ? release : { ...release, simulatedAs };
}

interface Candidate extends NewerDefault {
  /** The default that was simulated. */
  readonly assumedValue: string | undefined;
  /** The only affected service, if the default belongs to a client library that this service bundles. */
  readonly service: string | undefined;
}

/** Returns the defaults that newer releases change, each with the first such release. Skips keys the user set. */
function newerDefaults(product: Product, { model, registry }: LoadedCluster): Candidate[] {
  const { plugins } = registry;
  const owner = plugins.find(({ releases }) => releases?.product.name === product.name)!;
  const isSet = (key: string) =>
    model.hosts.every(({ conf }) => Object.values(conf).some(({ keys }) => key in keys));
  const now = releaseDifferencesFor(plugins, model.software, owner.name).defaults;
  const found = new Map<string, Candidate>();
  for (const version of product.covered) {
    if (compareVersions(version, product.modelled) < 0) continue;
    const named = { ...model.software, [product.name]: version };
    for (const [key, value] of Object.entries(
      releaseDifferencesFor(plugins, named, owner.name).defaults,
    )) {
      const assumedValue = now[key] ?? declaredKey(registry, key)?.default;
      if (found.has(key) || value === assumedValue || isSet(key)) continue;
      const { name, title } = product;
      const service = owner.service?.name;
      const newer = { product: name, title, version, key, value, assumedValue, service };
      const isOfBundledClient = version === product.modelled;
      found.set(key, isOfBundledClient ? { ...newer, isOfBundledClient } : newer);
    }
  }
  return [...found.values()];
}

function withNewerDefaults(row: Row, candidates: readonly Candidate[]): Row {
  // Skip cells with a single point of failure, since no time-out would change their result.
  const concerns = (candidate: Candidate, { service, outage, singlePoints = [] }: Cell) =>
    singlePoints.length === 0 &&
    (candidate.service ?? service) === service &&
    outage?.spent.some((spent) => wouldDiffer(spent, candidate));
  const newerDefaults = candidates
    .filter((candidate) => row.cells.some((cell) => concerns(candidate, cell)))
    .map(({ assumedValue: _, service: __, ...newer }) => newer);
  return newerDefaults.length > 0 ? { ...row, newerDefaults } : row;
}

/** Whether the newer default would change this wait. A wait without a time-out must exceed the new one to change. */
function wouldDiffer({ key, limitMs, ms }: TimeSpent, candidate: Candidate): boolean {
  if (key !== candidate.key || limitMs !== Number(candidate.assumedValue)) return false;
  return limitMs > 0 || ms > Number(candidate.value);
}
