/** Finds the JDK of this machine, and checks that the releases of a cluster run on it. */

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Versions } from '../../../core/plugin/declarations/releases.ts';
import type { RealDefinition } from '../../../core/plugin/real.ts';
import { javaReleaseOf } from '../../../core/stdlib/java/version.ts';
import { matchingReleases } from '../releases.ts';
import { findProgram } from './programs.ts';

/** The range in which our launchers and helpers were tested. Plugins and releases may narrow it. */
const JAVA = { oldest: 11, newest: 25 };
/** `default-jdk-headless` is 11 on Ubuntu 22.04, 17 on Debian 12, and 21 on Debian 13 and on Ubuntu 24.04 to 25.04. */
const DEFAULT_PACKAGE = { oldest: 11, newest: 21 };
/** Each of these Debian releases has no JDK older than its default. Ubuntu has all of them. */
const JDK_OF_DEBIAN = { 12: 17, 13: 21 };

export interface Jdk {
  readonly home: string;
  readonly version: string;
}

interface JavaRange {
  readonly oldest: number;
  readonly newest: number;
  /** The release that demands it, such as `hadoop 2.10.2`. */
  readonly release: string;
}

/** Finds the JDK through `JAVA_HOME`, or else `javac` on the PATH. */
export function findJdk(): Jdk | undefined {
  const { JAVA_HOME } = process.env;
  const javac = findProgram('javac', JAVA_HOME ? [join(JAVA_HOME, 'bin')] : undefined);
  if (javac === undefined) return undefined;

  const home = dirname(dirname(realpathSync(javac)));
  const version = versionOfJdk(home);
  return version === undefined ? undefined : { home, version };
}

function versionOfJdk(home: string): string | undefined {
  const file = join(home, 'release');
  if (existsSync(file)) return /^JAVA_VERSION="(.*)"/m.exec(readFileSync(file, 'utf8'))?.[1];

  // The shim of a version manager also prints a version, but its folder holds no JDK that hosts could mount.
  if (!['lib/modules', 'jre'].some((path) => existsSync(join(home, path)))) return undefined;

  // JDK 8 prints its version to stderr.
  const { stdout, stderr } = spawnSync(join(home, 'bin', 'javac'), ['-version'], {
    encoding: 'utf8',
  });
  return /^javac (\S+)/m.exec(`${stdout}\n${stderr}`)?.[1];
}

/** Describes the JDK that the releases need. The list is empty if `jdk` suits them. */
export function missingJdk(
  jdk: Jdk | undefined,
  plugins: readonly RealDefinition[],
  versions: Versions,
): string[] {
  const ranges = plugins.flatMap((real) => javaRangesOf(real, versions));
  const oldest = Math.max(JAVA.oldest, ...ranges.map((range) => range.oldest));
  const newest = Math.min(JAVA.newest, ...ranges.map((range) => range.newest));
  const java = javaReleaseOf(jdk?.version) ?? 0;
  if (java >= oldest && java <= newest) return [];

  if (oldest > newest) {
    const demands = ranges.map((range) => `${range.release} needs ${describeRange(range)}`);
    return [`releases that run on the same JDK (${demands.join('; ')})`];
  }

  const range = { oldest, newest };
  const words = [describeRange(range), `(${describePackages(range)})`, 'in JAVA_HOME'];
  if (ranges.length > 0) words.push(`for ${ranges.map(({ release }) => release).join(' and ')}`);
  if (jdk) words.push(`instead of JDK ${jdk.version}`);
  return [words.join(' ')];
}

function describePackages({ oldest, newest }: Omit<JavaRange, 'release'>): string {
  if (oldest <= DEFAULT_PACKAGE.oldest && newest >= DEFAULT_PACKAGE.newest)
    return 'default-jdk-headless';

  const packageOf = (java: number) => `openjdk-${java}-jdk-headless`;
  const fits = (java: number) => java >= oldest && java <= newest;
  const onUbuntu = [JDK_OF_DEBIAN[12], JDK_OF_DEBIAN[13]].find(fits) ?? oldest;
  const onDebian = Object.entries(JDK_OF_DEBIAN).map(
    ([release, java]) => `Debian ${release}: ${fits(java) ? packageOf(java) : 'none'}`,
  );
  return [`Ubuntu: ${packageOf(onUbuntu)}`, ...onDebian].join('; ');
}

/** The list is empty if the plugin runs on every JDK that was tested. */
function javaRangesOf(real: RealDefinition, versions: Versions): JavaRange[] {
  const releases = matchingReleases(real, versions);
  const oldest = Math.max(JAVA.oldest, ...releases.flatMap(({ oldestJava }) => oldestJava ?? []));
  const newest = Math.min(
    JAVA.newest,
    ...[real, ...releases].flatMap(({ newestJava }) => newestJava ?? []),
  );
  if (oldest === JAVA.oldest && newest === JAVA.newest) return [];

  const product = releases[0]?.product ?? Object.keys(real.versions ?? {})[0];
  return [{ oldest, newest, release: product ? `${product} ${versions[product]}` : 'a plugin' }];
}

function describeRange({ oldest, newest }: Omit<JavaRange, 'release'>): string {
  return oldest === newest ? `JDK ${oldest}` : `a JDK from ${oldest} to ${newest}`;
}
