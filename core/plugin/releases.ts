/** Describes each supported software release by how it differs from the modelled release. */

import { compareVersions, type Release, versionNumbers } from '../machine/release.ts';
import { maxBy } from './lists.ts';

/** Product -> version, as under `software:`. */
export type Versions = Readonly<Record<string, string>>;

/** Two or three numbers and an optional vendor suffix: `3.4`, `2.5.13-hadoop3`. */
export const VERSION_PATTERN = /^\d+\.\d+([.-][\w.-]+)?$/;

export interface Product {
  readonly name: string;
  readonly title: string;
  /** The version that is simulated if a cluster names none. */
  readonly modelled: string;
  /** For each release line, the version that the differences were taken from. Oldest first. */
  readonly covered: readonly string[];
  /** An import ignores lower version numbers, since they probably number a container image and not the product. */
  readonly oldest: string;
  /** A distribution (`HDP-2.6`, or `HDP-2` for all other 2.x) -> the Apache release that it ships. */
  readonly distributions: Versions;
  /** The versions of other products' client libraries that this product bundles, regardless of server versions. */
  bundles?(named: Versions): Versions;
}

interface VersionRange {
  readonly since?: string;
  readonly before?: string;
}

export type ReleaseDifference = VersionRange &
  (
    | { readonly key: string; readonly default: string; readonly isMissing?: true }
    | { readonly behaviour: string; readonly about: string }
    | { readonly fixedBug: string }
  );

/** Several plugins can add differences to one product. */
export interface ReleaseTable {
  readonly product: Product;
  readonly differences: readonly ReleaseDifference[];
}

type Plugins = readonly {
  readonly name: string;
  readonly releases?: ReleaseTable;
  readonly roles?: object;
}[];

export function declaredProducts(plugins: Plugins): Product[] {
  const products = plugins.flatMap(({ releases }) => releases?.product ?? []);
  return [...new Map(products.map((product) => [product.name, product])).values()];
}

/** The products that have one of these roles. */
export function runningProducts(plugins: Plugins, roles: readonly string[]): Product[] {
  return declaredProducts(
    plugins.filter((plugin) => roles.some((role) => role in (plugin.roles ?? {}))),
  );
}

/** Returns the major and minor version: `3.4` for `3.4.2`. */
export function releaseLine(version: string): string {
  return versionNumbers(version).slice(0, 2).join('.');
}

/** Expands a release line such as `3.4` to the covered version of that line. */
export function fullVersion({ covered }: Product, version: string): string {
  return covered.find((known) => releaseLine(known) === version) ?? version;
}

/** Returns `version` if its release line is covered, else the nearest covered version (the older on a tie). */
export function simulatedVersion({ covered }: Product, version: string): string {
  if (covered.some((known) => releaseLine(known) === releaseLine(version))) return version;
  const position = (of: string) => versionNumbers(of)[0] * 1_000 + versionNumbers(of)[1];
  return maxBy(covered, (known) => -Math.abs(position(known) - position(version)))!;
}

/** Returns the release differences of a cluster. With `plugin`, uses the client versions that it bundles. */
export function releaseDifferencesFor(
  plugins: Plugins,
  named: Versions = {},
  plugin?: string,
): Release {
  const own = plugins.find(({ name }) => name === plugin)?.releases?.product;
  const versions = { ...named, ...own?.bundles?.(named) };
  const differences = plugins.flatMap(({ releases }) => {
    const version = releases && versions[releases.product.name];
    if (!releases || version === undefined) return [];
    const simulated = simulatedVersion(releases.product, version);
    return releases.differences.filter((range) => isVersionInRange(simulated, range));
  });
  const keys = differences.filter((difference) => 'key' in difference);
  return {
    versions,
    defaults: Object.fromEntries(keys.map(({ key, default: value }) => [key, value])),
    missingKeys: keys.filter(({ isMissing }) => isMissing).map(({ key }) => key),
    behaviours: differences.flatMap((entry) => ('behaviour' in entry ? entry.behaviour : [])),
    fixedBugs: differences.flatMap((entry) => ('fixedBug' in entry ? entry.fixedBug : [])),
  };
}

export function isVersionInRange(version: string, { since, before }: VersionRange): boolean {
  if (since !== undefined && compareVersions(version, since) < 0) return false;
  return before === undefined || compareVersions(version, before) < 0;
}
