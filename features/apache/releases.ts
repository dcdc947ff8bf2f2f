/** Adapts the plugins' support for real runs to the releases that a cluster names. */

import type { Versions } from '../../core/plugin/declarations/releases.ts';
import type { RealDefinition, RealRelease } from '../../core/plugin/real.ts';
import { isVersionInRange } from '../../core/simulator/host/release.ts';

/** The version of each product of the plugins: the named one, or else the default. */
export function versionsOf(plugins: readonly RealDefinition[], named: Versions): Versions {
  const defaults = plugins.flatMap((real) => Object.entries(real.versions ?? {}));
  return Object.fromEntries(
    defaults.map(([product, version]) => [product, named[product] ?? version]),
  );
}

export function matchingReleases(
  { releases = [], bundles }: RealDefinition,
  ofCluster: Versions,
): RealRelease[] {
  const versions = { ...ofCluster, ...bundles?.(ofCluster) };
  return releases.filter((release) => {
    const version = versions[release.product];
    return version !== undefined && isVersionInRange(version, release);
  });
}

export function forReleases<Plugin extends RealDefinition>(
  plugins: readonly Plugin[],
  named: Versions,
): Plugin[] {
  const versions = versionsOf(plugins, named);
  return plugins.map((real) => matchingReleases(real, versions).reduce(withRelease, real));
}

/** Lifts the limits on Java that concern a role which no host has. */
export function forRoles<Plugin extends RealDefinition>(
  real: Plugin,
  roles: readonly string[],
): Plugin {
  const releases = real.releases?.map(({ oldestJava, newestJava, ...release }) => {
    const applies = release.javaLimitedBy === undefined || roles.includes(release.javaLimitedBy);
    return applies ? { ...release, oldestJava, newestJava } : release;
  });
  return { ...real, releases };
}

function withRelease<Plugin extends RealDefinition>(real: Plugin, release: RealRelease): Plugin {
  return {
    ...real,
    software: withFields(real.software, release.software),
    roles: withFields(real.roles, release.roles),
    expectations: { ...real.expectations, ...release.expectations },
  };
}

function withFields<Entry>(
  entries: Readonly<Record<string, Entry>> = {},
  changes: Readonly<Record<string, Partial<Entry>>> = {},
): Record<string, Entry> {
  return Object.fromEntries(
    Object.entries(entries).map(([name, entry]) => [name, { ...entry, ...changes[name] }]),
  );
}
