/** The releases of Java. */

/** What `java -version` and the logs of simulated hosts print. */
export const JAVA_VERSION = '1.8.0_392';

/** The product's name under `software:`. */
export const JAVA_PRODUCT = 'java';

/** The releases whose options were recorded, oldest first. */
const JAVA_RELEASES: readonly number[] = [8, 11, 17, 21, 25];

/** The release of a version such as `17`, `11.0.22` or `1.8.0_392`. Undefined if it is none from 8 on. */
export function javaReleaseOf(version = ''): number | undefined {
  const release = Number(/^(?:1\.)?(\d\d?)(?:[.u_+-][\w.+-]+)?$/.exec(version)?.[1]);
  return release >= 8 ? release : undefined;
}

/** The recorded releases that stand for a version: its own, or else its neighbours. If it is not known, all from `minimum` on. */
export function recordedJavas(version: string | undefined, minimum = 0): readonly number[] {
  const release = javaReleaseOf(version);
  if (release === undefined) return JAVA_RELEASES.filter((known) => known >= minimum);
  const below = JAVA_RELEASES.findLast((known) => known <= release);
  const above = JAVA_RELEASES.find((known) => known >= release);
  return JAVA_RELEASES.filter((known) => known === below || known === above);
}
