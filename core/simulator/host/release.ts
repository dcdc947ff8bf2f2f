/** The release of the software that a program simulates, and the comparison of versions. */

/** How the software versions that a cluster selects differ from the modelled versions. Empty if it selects none. */
export interface Release {
  /** The version of each product for which the cluster specifies a version. */
  readonly versions: Readonly<Record<string, string>>;
  /** Whether the software comes from a vendor, who may have backported features. See `assumeBackport`. */
  readonly isVendorBuild?: boolean;
  /** The oldest Java on which the program's own product runs. */
  readonly minimumJava?: number;
  /** The defaults of keys that differ in this release. */
  readonly defaults: Readonly<Record<string, string>>;
  /** Keys that were added in a later release. They keep their default, even if a file sets them. */
  readonly missingKeys: readonly string[];
  /** Keys that Apache added in a later release, and that a vendor's build is assumed to read. */
  readonly backportedKeys?: readonly string[];
  /** Maps each key to its name in this release. */
  readonly formerNames?: Readonly<Record<string, string>>;
  /** Keys that accept only a plain number in this release, and not `3s` or `1g`. */
  readonly keysWithoutUnit?: readonly string[];
  /** Names of behaviours and bugs that the modelled release does not have. */
  readonly behaviours: readonly string[];
  /** Known bugs of the modelled release that the selected release does not have, by name. */
  readonly fixedBugs: readonly string[];
  /** By number, the ports on which only the simulated daemons listen, or only those of this release. */
  readonly movedPorts?: Readonly<Record<number, MovedPort>>;
}

interface MovedPort {
  readonly former: number;
  readonly modelled: number;
  /** Whether a property, which may be a generated one, sets the modelled port. */
  readonly isConfigured?: boolean;
}

export const MODELLED_RELEASE: Release = {
  versions: {},
  defaults: {},
  missingKeys: [],
  behaviours: [],
  fixedBugs: [],
};

/** Parses a version: `3.4.2-hadoop3` gives `[3, 4, 2]`. A missing component is 0. */
export function versionNumbers(version: string): [major: number, minor: number, patch: number] {
  const [, major = 0, minor = 0, patch = 0] = /^(\d+)\.(\d+)(?:\.(\d+))?/.exec(version) ?? [];
  return [Number(major), Number(minor), Number(patch)];
}

/** Returns a negative number if `a` is older than `b`. */
export function compareVersions(a: string, b: string): number {
  const numbersOfB = versionNumbers(b);
  const gaps = versionNumbers(a).map((number, at) => number - numbersOfB[at]!);
  return gaps.find((gap) => gap !== 0) ?? 0;
}

export interface VersionRange {
  /** The first release in the range. */
  readonly since?: string;
  /** The first release after the range. */
  readonly before?: string;
  /** Releases to exclude from the range, because the change was backported to them. */
  readonly except?: readonly VersionRange[];
}

export function isVersionInRange(
  version: string,
  { since, before, except = [] }: VersionRange,
): boolean {
  if (except.some((range) => isVersionInRange(version, range))) return false;
  if (since !== undefined && compareVersions(version, since) < 0) return false;
  return before === undefined || compareVersions(version, before) < 0;
}
