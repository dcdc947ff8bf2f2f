/** Describes each supported software release by how it differs from the modelled release. */

import { english } from '../../base/errors/message.ts';
import { maxBy } from '../../base/util/lists.ts';
import type { UnmodelledDifference } from '../../simulator/host/records/release-difference.ts';
import {
  isVersionInRange,
  type Release,
  type VersionRange,
  versionNumbers,
} from '../../simulator/host/release.ts';
import { JAVA_PRODUCT } from '../../stdlib/java/version.ts';
import type { AffectedVerdicts, Assumption } from './assumption.ts';
import { assume } from './wordings.ts';

/** Product -> version, as under `software:`. */
export type Versions = Readonly<Record<string, string>>;

/** Two or three numbers and an optional vendor suffix: `3.4`, `2.5.13-hadoop3`. */
export const VERSION_PATTERN = /^\d+\.\d+([.-][\w.-]+)?$/;

/** The versions that Apache publishes. Any other suffix is a vendor's: `2.6.0-cdh5.16.2`, `2.7.3.2.6.5.0-292`. */
const APACHE_VERSION = /^\d+(\.\d+){1,3}(-(hadoop|alpha|beta)-?\d*)?$/;

export interface Product {
  readonly name: string;
  readonly title: string;
  /** The version that is simulated if a cluster names none. */
  readonly modelled: string;
  /** For each supported release line, the version whose differences were recorded. Oldest first. */
  readonly covered: readonly string[];
  /**
   * The release lines that have saved outcomes of the real software. Verdicts on other lines say that they have none.
   * Undefined for a product that makes no claim about real software.
   */
  readonly comparedLines?: readonly string[];
  /** The versions outside `covered` that have saved outcomes of the real software. */
  readonly alsoCompared?: readonly string[];
  /** For a line halfway between two covered ones, the covered version that it resembles. Default: the older one. */
  readonly resembles?: Readonly<Record<string, string>>;
  /** The oldest plausible version. An import ignores lower numbers, which are probably container image versions. */
  readonly oldest: string;
  /**
   * The oldest Java release that the product supports from each version on, according to the class files in its jars.
   * Newest version first.
   */
  readonly minimumJava: readonly (readonly [since: string, java: number])[];
  /** Maps a distribution (`CDH-7.1.7`, or `HDP-2.6` for any 2.6.x) to the Apache release that it ships. */
  readonly distributions: Versions;
  /** The versions of other products' client libraries that this product bundles, regardless of server versions. */
  bundles?(named: Versions): Versions;
}

export type ReleaseDifference = VersionRange & {
  /** The jar, file or page that is the evidence for this difference. */
  readonly source: string;
} & (
    | { readonly key: string; readonly default: string | undefined; readonly isMissing?: true }
    | { readonly behaviour: string; readonly about: string }
    | { readonly keysWithoutUnit: readonly string[] }
    | { readonly renamedKey: string; readonly formerName: string }
    | { readonly notModelled: string; readonly affects: AffectedVerdicts }
    | { readonly fixedBug: string }
  );

/**
 * The row of a difference that runs report with `noteDifference`.
 * @param affects the verdicts of `assess` that it makes unknown, if any
 */
export function unmodelledRow(
  { releases, name, what, source, isMinor }: UnmodelledDifference,
  affects?: AffectedVerdicts,
): ReleaseDifference {
  if (affects) return { ...releases, source, notModelled: english(what), affects };

  const about = `${english(what)}. Not modelled: a run that meets it ${isMinor ? 'gets a note' : 'is UNKNOWN'}`;
  return { ...releases, source, behaviour: english(name), about };
}

/** A plugin's release differences for a product. Several plugins can contribute to the same product. */
export interface ReleaseTable {
  readonly product: Product;
  readonly differences: readonly ReleaseDifference[];
  /** Whether a vendor's build reads the keys that its base lacks. The plugin must then note `backportedKeys`. */
  readonly assumesBackportedKeys?: boolean;
  /** Returns the differences in configuration properties. Called only for a cluster that selects a release. */
  ofKeys?(): readonly ReleaseDifference[];
  /** Returns the default ports that differ in a release, given the values of all properties of the cluster. */
  movedPorts?(named: Versions, values: readonly string[]): Release['movedPorts'];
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

/** The valid keys of `software:`. No plugin declares Java as a product, since its release affects only JVM options. */
export function softwareNames(plugins: Plugins): string[] {
  return [...declaredProducts(plugins).map(({ name }) => name), JAVA_PRODUCT];
}

/** Returns the products whose plugins define at least one of these roles. */
export function runningProducts(plugins: Plugins, roles: readonly string[]): Product[] {
  return declaredProducts(
    plugins.filter((plugin) => roles.some((role) => role in (plugin.roles ?? {}))),
  );
}

/** The entries of {@link Product.distributions} for the minor releases `first` to `last`, such as `CDH-5.4`. */
export function distributionRange(
  major: string,
  first: number,
  last: number,
  version: string,
): Versions {
  return Object.fromEntries(
    Array.from({ length: last - first + 1 }, (_, at) => [`${major}.${first + at}`, version]),
  );
}

/** Returns the major and minor version: `3.4` for `3.4.2`. */
export function releaseLine(version: string): string {
  return versionNumbers(version).slice(0, 2).join('.');
}

/** Expands a release line such as `3.4` to its full version in `covered`. */
export function fullVersion({ covered }: Product, version: string): string {
  return covered.find((known) => releaseLine(known) === version) ?? version;
}

/** Returns `version` if its release line is covered, else the nearest covered version (the older on a tie). */
export function simulatedVersion({ covered, resembles }: Product, version: string): string {
  if (covered.some((known) => releaseLine(known) === releaseLine(version))) return version;

  const similar = resembles?.[releaseLine(version)];
  if (similar !== undefined) return similar;

  const position = (of: string) => versionNumbers(of)[0] * 1_000 + versionNumbers(of)[1];
  return maxBy(covered, (known) => -Math.abs(position(known) - position(version)))!;
}

/** A selected release whose line is not covered. */
export interface SubstitutedRelease {
  /** The product's key under `software:`. */
  readonly product: string;
  readonly title: string;
  readonly version: string;
  /** The nearest covered version. */
  readonly simulatedAs: string;
}

/** Returns the field with which a result names its substituted releases. It is absent if there are none. */
export function collectSubstitutedReleases(
  plugins: Plugins,
  named: Versions = {},
): { readonly substitutedReleases?: readonly SubstitutedRelease[] } {
  const substitutedReleases = declaredProducts(plugins).flatMap((product) => {
    const { name, title, modelled } = product;
    const version = named[name] ?? modelled;
    const simulatedAs = simulatedVersion(product, version);
    return simulatedAs === version ? [] : { product: name, title, version, simulatedAs };
  });
  return substitutedReleases.length > 0 ? { substitutedReleases } : {};
}

/** Returns the oldest Java release that `version` supports, or undefined if `minimumJava` does not go back that far. */
export function minimumJavaOf({ minimumJava }: Product, version: string): number | undefined {
  return minimumJava.find(([since]) => isVersionInRange(version, { since }))?.[1];
}

/**
 * Returns how the `named` versions differ from the modelled ones. With `plugin`, uses its bundled client versions.
 * @param isDistribution whether they are a vendor's builds even without a suffix
 */
export function releaseDifferencesFor(
  plugins: Plugins,
  named: Versions = {},
  plugin?: string,
  isDistribution = false,
): Release {
  const product = plugins.find(({ name }) => name === plugin)?.releases?.product;
  const versions = { ...named, ...product?.bundles?.(named) };
  const differences = plugins.flatMap(({ releases }) => differencesIn(releases, versions));
  const minimumJava = product && minimumJavaOf(product, named[product.name] ?? product.modelled);

  const release = {
    versions,
    ...(minimumJava && { minimumJava }),
    ...keyDifferencesIn(differences),
    behaviours: differences.flatMap((entry) => ('behaviour' in entry ? entry.behaviour : [])),
    fixedBugs: differences.flatMap((entry) => ('fixedBug' in entry ? entry.fixedBug : [])),
  };
  const isVendorBuild = isDistribution || hasVendorSuffix(plugins, named);
  return isVendorBuild ? asVendorBuild(plugins, release) : release;
}

/** One suffix counts for all products, since a vendor ships them together and an import may see only one. */
function hasVendorSuffix(plugins: Plugins, named: Versions): boolean {
  return declaredProducts(plugins)
    .filter(({ distributions }) => Object.keys(distributions).length > 0)
    .flatMap(({ name }) => named[name] ?? [])
    .some((version) => !APACHE_VERSION.test(version));
}

function asVendorBuild(plugins: Plugins, release: Release): Release {
  const differences = plugins
    .filter(({ releases }) => releases?.assumesBackportedKeys)
    .flatMap(({ releases }) => differencesIn(releases, release.versions));
  const backportedKeys = keyDifferencesIn(differences).missingKeys;
  const missingKeys = release.missingKeys.filter((key) => !backportedKeys.includes(key));

  return { ...release, isVendorBuild: true, missingKeys, backportedKeys };
}

function keyDifferencesIn(
  differences: readonly ReleaseDifference[],
): Pick<Release, 'defaults' | 'missingKeys' | 'formerNames' | 'keysWithoutUnit'> {
  const defaults: Record<string, string> = {};
  const missingKeys: string[] = [];
  const keysWithoutUnit: string[] = [];
  const formerNames: Record<string, string> = {};

  for (const difference of differences) {
    if ('renamedKey' in difference) formerNames[difference.renamedKey] = difference.formerName;
    if ('keysWithoutUnit' in difference) keysWithoutUnit.push(...difference.keysWithoutUnit);
    if (!('key' in difference)) continue;
    if (difference.default !== undefined) defaults[difference.key] = difference.default;
    if (difference.isMissing) missingKeys.push(difference.key);
  }

  const hasRenamedKeys = Object.keys(formerNames).length > 0;
  return {
    defaults,
    missingKeys,
    ...(hasRenamedKeys && { formerNames }),
    ...(keysWithoutUnit.length > 0 && { keysWithoutUnit }),
  };
}

/** What the named releases do that the simulation does not, with the verdicts that it can change. */
export function releaseAssumptions(plugins: Plugins, named: Versions = {}): Assumption[] {
  return plugins.flatMap(({ releases }) =>
    differencesIn(releases, named).flatMap((difference) => {
      if (!('notModelled' in difference)) return [];

      const { name, title, modelled } = releases!.product;
      const { since = '', before = '', affects, notModelled: detail } = difference;
      // A difference has no name, so its releases and its effect identify it.
      const facts = {
        product: title,
        version: named[name]!,
        since,
        before,
        affects: Object.values(affects).flat(),
      };
      const statement = assume('release-not-modelled', { ...facts, detail });
      const supply = `\`--software ${name}=${releaseLine(modelled)}\` for the verdict after an upgrade`;
      return { ...statement, supply, affects };
    }),
  );
}

export function allDifferences(table: ReleaseTable): ReleaseDifference[] {
  return [...(table.ofKeys?.() ?? []), ...table.differences];
}

function differencesIn(table: ReleaseTable | undefined, versions: Versions): ReleaseDifference[] {
  const version = table && versions[table.product.name];
  return version === undefined
    ? []
    : allDifferences(table!).filter((range) => isVersionInRange(version, range));
}
