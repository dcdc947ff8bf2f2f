/** Finds the releases on which a simulated verdict proves less, because no real run has confirmed their simulation. */

import {
  declaredProducts,
  fullVersion,
  type Product,
  releaseLine,
  runningProducts,
  type SubstitutedRelease,
  simulatedVersion,
} from '../plugin/declarations/releases.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import type { ScenarioResult } from '../result/result.ts';
import type { UnconfirmedRelease } from '../result/unconfirmed-release.ts';
import { compareVersions } from '../simulator/host/release.ts';
import type { ClusterModel } from './cluster-model.ts';

export type UnconfirmedFields = Pick<ScenarioResult, 'unconfirmedReleases' | 'unconfirmedPatches'>;

/**
 * Returns the fields with which a result names its unconfirmed releases. Empty fields are absent.
 * @param startedPrograms those of a run, whose timeline can start a daemon that no host has as a role
 */
export function collectUnconfirmedReleases(
  { plugins }: Registry,
  cluster: ClusterModel,
  startedPrograms: Iterable<string> = [],
): UnconfirmedFields {
  const roles = [...cluster.hosts.flatMap((host) => host.roles), ...startedPrograms];
  const products = declaredProducts(plugins);
  const running = runningProducts(plugins, roles);

  const unconfirmedReleases = running.flatMap((product) => [
    ...unconfirmedServers(product, cluster),
    ...products.flatMap((client) => unconfirmedClient(product, client, cluster)),
  ]);
  const unconfirmedPatches = running.flatMap((product) => unconfirmedPatch(product, cluster));

  return {
    ...(unconfirmedReleases.length > 0 && { unconfirmedReleases }),
    ...(unconfirmedPatches.length > 0 && { unconfirmedPatches }),
  };
}

/** Returns the entry of `accepted-releases` that accepts this release. */
export function acceptanceOf({ product, version }: UnconfirmedRelease): string {
  return `${product}=${version}`;
}

type SelectedVersion = Pick<UnconfirmedRelease, 'version' | 'simulatedAs'>;

function unconfirmedServers(product: Product, cluster: ClusterModel): UnconfirmedRelease[] {
  const version = cluster.software?.[product.name] ?? product.modelled;
  const release = unknownRelease(product, cluster) ?? uncomparedRelease(product, version);
  return release ? [withAcceptance(product, release, cluster)] : [];
}

/** A real run of 2.7.7 confirms its line, but does not vouch for 2.7.1. */
function unconfirmedPatch(product: Product, { software }: ClusterModel): SubstitutedRelease[] {
  const { name, title, comparedLines = [], alsoCompared = [] } = product;
  const version = software?.[name];
  if (version === undefined || !comparedLines.includes(releaseLine(version))) return [];

  const simulatedAs = fullVersion(product, releaseLine(version));
  const isKnown = [simulatedAs, ...alsoCompared].some(
    (known) => compareVersions(known, version) === 0,
  );
  return isKnown ? [] : [{ product: name, title, version, simulatedAs }];
}

/** The library of `client` that `owner` bundles, unless the cluster itself selects that version. */
function unconfirmedClient(
  owner: Product,
  client: Product,
  cluster: ClusterModel,
): UnconfirmedRelease[] {
  const { software = {} } = cluster;
  const version = owner.bundles?.(software)[client.name];
  if (version === undefined || version === software[client.name]) return [];

  const release = uncomparedRelease(client, version);
  const title = `${owner.title}'s client of ${client.title}`;
  return release ? [{ ...withAcceptance(client, release, cluster), title }] : [];
}

function withAcceptance(
  product: Product,
  release: SelectedVersion,
  cluster: ClusterModel,
): UnconfirmedRelease {
  const isAccepted = acceptedVersions(product, cluster).includes(release.version);
  return { product: product.name, title: product.title, ...release, isAccepted };
}

/** A distribution whose base release is unknown goes by its own name, until the user selects a release. */
function unknownRelease(
  { name, modelled }: Product,
  { software, distribution }: ClusterModel,
): SelectedVersion | undefined {
  if (software?.[name]) return undefined;
  return distribution ? { version: distribution, simulatedAs: modelled } : undefined;
}

function uncomparedRelease(product: Product, version: string): SelectedVersion | undefined {
  const simulatedAs = simulatedVersion(product, version);
  if (simulatedAs !== version) return { version, simulatedAs };

  const isCompared = product.comparedLines?.includes(releaseLine(version)) ?? true;
  return isCompared ? undefined : { version };
}

/** A release line stands for one version, as it does under `software:`. */
function acceptedVersions(product: Product, { acceptedReleases = [] }: ClusterModel): string[] {
  const prefix = `${product.name}=`;
  return acceptedReleases
    .filter((entry) => entry.startsWith(prefix))
    .map((entry) => fullVersion(product, entry.slice(prefix.length)));
}
