/** Known differences of a release that are not modelled, and the caveat of a run that meets one. */

import { msg, type Text } from '../../../base/errors/message.ts';
import { isVersionInRange, type Release, type VersionRange } from '../release.ts';
import type { Caveat, NotModelled } from './caveat.ts';

/** Declared once, for both `noteDifference` and the product's release table (`unmodelledRow`). */
export interface UnmodelledDifference extends Pick<NotModelled, 'isMinor' | 'isLenient'> {
  readonly product: { readonly name: string; readonly title: string };
  readonly releases: VersionRange;
  /** The name of the caveat, as a noun phrase. */
  readonly name: Text;
  /** What those releases do, as a clause. */
  readonly what: Text;
  /** The jar, file or page that is the evidence. */
  readonly source: string;
}

export interface NotingSystem {
  readonly release: Release;
  caveat(caveat: Caveat): void;
}

export function hasDifference(
  { versions }: Release,
  { product, releases }: UnmodelledDifference,
): boolean {
  const version = versions[product.name];
  return version !== undefined && isVersionInRange(version, releases);
}

/** Call this where the real program would act differently. It does nothing in releases without the difference. */
export function noteDifference(sys: NotingSystem, difference: UnmodelledDifference): void {
  if (!hasDifference(sys.release, difference)) return;

  const { product, name, what, isMinor, isLenient } = difference;
  const version = sys.release.versions[product.name]!;
  sys.caveat({
    notModelled: name,
    what: msg`[in-release] in ${product.title} ${version}, ${what}`,
    isMinor,
    isLenient,
  });
}

/** The caveat for a user's connection to `port`, if a default has moved from it or to it since the release. */
export function movedPortCaveat(release: Release | undefined, port: number): Caveat | undefined {
  const moved = release?.movedPorts?.[port];
  if (!moved) return undefined;

  const { former, modelled, isConfigured } = moved;
  if (isConfigured) {
    return {
      notModelled: msg`[default-port] the default port ${String(former)}`,
      what: msg`[port-set-instead] this cluster's files set ${String(modelled)} instead, as generated files do for every release`,
    };
  }

  return {
    notModelled: msg`[moved-port] the move of port ${String(former)} to ${String(modelled)}`,
    what: msg`[listens-on-former-port] by default, the selected release listens on ${String(former)} and not on ${String(modelled)}`,
  };
}
