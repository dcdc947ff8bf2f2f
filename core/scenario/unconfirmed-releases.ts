/** Finds the releases on which a simulated verdict proves less, because no real run has confirmed their simulation. */

import {
  declaredProducts,
  fullVersion,
  type Product,
  releaseLine,
  runningProducts,
  simulatedVersion,
} from '../plugin/declarations/releases.ts';
import type { Registry } from '../plugin/loading/registry.ts';
import type { UnconfirmedRelease } from '../result/unconfirmed-release.ts';
import type { ClusterModel } from './cluster-model.ts';

/**
 * Returns the field with which a result names its unconfirmed releases. It is absent if there are none.
 * @param startedPrograms those of a run, whose timeline can start a daemon that no host has as a role
 */
export function collectUnconfirmedReleases(
  { plugins }: Registry,
  cluster: ClusterModel,
  startedPrograms: Iterable<string> = [],
): { readonly unconfirmedReleases?: readonly UnconfirmedRelease[] } {
  const roles = [...cluster.hosts.flatMap((host) => host.roles), ...startedPrograms];
  const products = declaredProducts(plugins);
  const unconfirmedReleases = runningProducts(plugins, roles).flatMap((product) => [
    ...unconfirmedServers(product, cluster),
    ...products.flatMap((client) => unconfirmedClient(product, client, cluster)),
  ]);
  return unconfirmedReleases.length > 0 ? { unconfirmedReleases } : {};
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
