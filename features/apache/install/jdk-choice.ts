/** Chooses a JDK on which all releases of a cluster run, or says how to get one. */

import type { Versions } from '../../../core/plugin/declarations/releases.ts';
import type { RealDefinition } from '../../../core/plugin/real.ts';
import { javaReleaseOf } from '../../../core/stdlib/java/version.ts';
import { matchingReleases } from '../releases.ts';
import type { Jdk } from './jdk.ts';

/** The range in which our launchers and helpers were tested. Releases may narrow it. */
const JAVA: JavaRange = { oldest: 11, newest: 25 };
/** The releases with long-term support, which distributions package. Newest first. */
const PACKAGED_JAVAS = [25, 21, 17, 11];

/** Both ends are included. */
interface JavaRange {
  readonly oldest: number;
  readonly newest: number;
}

/** The narrower range that the release of one plugin demands. */
interface JavaLimit extends JavaRange {
  readonly real: RealDefinition;
  /** Such as `hadoop 2.10.2`. */
  readonly release: string;
}

/** A requirement that this machine does not meet. */
export interface Missing {
  readonly what: string;
  /** Whole sentences. */
  readonly remedy: string;
}

/** Returns the first of `jdks` that suits every release. */
export function chooseJdk(
  jdks: readonly Jdk[],
  plugins: readonly RealDefinition[],
  versions: Versions,
): Jdk | undefined {
  const range = intersection(limitsOf(plugins, versions));
  return jdks.find((jdk) => suits(jdk, range));
}

/** Explains why {@link chooseJdk} has found nothing. */
export function describeMissingJdk(
  jdks: readonly Jdk[],
  plugins: readonly RealDefinition[],
  versions: Versions,
): Missing {
  const limits = limitsOf(plugins, versions);
  const range = intersection(limits);
  const upgrades = suggestUpgrade(jdks, plugins, versions);

  if (range.oldest > range.newest) {
    const demands = limits.map((limit) => `${limit.release} needs ${describeRange(limit)}`);
    const what = `releases that run on the same JDK (${demands.join('; ')})`;
    return { what, remedy: ['Select releases that share a JDK.', ...upgrades].join(' ') };
  }

  const words = [describeRange(range)];
  if (limits.length > 0) words.push(`for ${limits.map(({ release }) => release).join(' and ')}`);
  if (jdks.length > 0) words.push(`(found: ${jdks.map(({ version }) => version).join(', ')})`);
  return { what: words.join(' '), remedy: [suggestInstallation(range), ...upgrades].join(' ') };
}

function suggestInstallation(range: JavaRange): string {
  const javas = PACKAGED_JAVAS.filter((java) => includes(range, java));
  const packages = javas.map((java) => `openjdk-${java}-jdk-headless`);
  const [newest] = javas;

  return [
    `Get a JDK with \`micromamba create -n jdk${newest} -c conda-forge openjdk=${newest}\`,`,
    `or from your distribution (${packages.join(', ')}).`,
    'If you have one elsewhere, set `JAVA_HOME`.',
  ].join(' ');
}

/** The list is empty unless newer releases run on one of `jdks`. */
function suggestUpgrade(
  jdks: readonly Jdk[],
  plugins: readonly RealDefinition[],
  versions: Versions,
): string[] {
  const limits = limitsOf(plugins, versions);

  for (const jdk of jdks) {
    const obstacles = limits.filter((limit) => !suits(jdk, limit));
    const upgrades = obstacles.flatMap(({ real }) => Object.entries(real.onNewestJava ?? {}));
    if (!chooseJdk([jdk], plugins, { ...versions, ...Object.fromEntries(upgrades) })) continue;

    const flags = upgrades.map(([product, version]) => `--software ${product}=${version}`);
    return [`To use JDK ${jdk.version}, select other releases with \`${flags.join(' ')}\`.`];
  }
  return [];
}

/** Leaves out the plugins that run on every JDK that was tested. */
function limitsOf(plugins: readonly RealDefinition[], versions: Versions): JavaLimit[] {
  return plugins.flatMap((real) => {
    const releases = matchingReleases(real, versions);
    const range = intersection(
      releases.map(({ oldestJava = JAVA.oldest, newestJava = JAVA.newest }) => ({
        oldest: oldestJava,
        newest: newestJava,
      })),
    );
    if (range.oldest === JAVA.oldest && range.newest === JAVA.newest) return [];

    // A limit of a bundled client is named after the product that bundles it.
    const [product = releases[0]!.product] = Object.keys(real.versions ?? {});
    return { ...range, real, release: `${product} ${versions[product]}` };
  });
}

function intersection(ranges: readonly JavaRange[]): JavaRange {
  return {
    oldest: Math.max(JAVA.oldest, ...ranges.map(({ oldest }) => oldest)),
    newest: Math.min(JAVA.newest, ...ranges.map(({ newest }) => newest)),
  };
}

function suits({ version }: Jdk, range: JavaRange): boolean {
  return includes(range, javaReleaseOf(version) ?? 0);
}

function includes({ oldest, newest }: JavaRange, java: number): boolean {
  return java >= oldest && java <= newest;
}

function describeRange({ oldest, newest }: JavaRange): string {
  return oldest === newest ? `JDK ${oldest}` : `a JDK from ${oldest} to ${newest}`;
}
