/** Lists what an import did not check or apply. Unlike assumptions, remarks change no verdict and no fingerprint. */

import { unique } from '../../core/base/util/lists.ts';
import type { Product } from '../../core/plugin/declarations/releases.ts';
import { findDistribution, findReleases, suggestedRelease } from './find-releases.ts';
import type { Remark } from './imported.ts';
import type { ImportContext } from './layout.ts';
import type { RolePlacer } from './placement.ts';
import { listSmallFiles } from './reading.ts';
import { findStartedRoles } from './scripts/project-scripts.ts';
import { assume } from './wordings.ts';

/**
 * Reports daemons that the configuration places in a container, although the container's command does not name them.
 */
export function remarksOnEntrypoints(context: ImportContext, placement: RolePlacer): Remark[] {
  const implied = placement.hosts.flatMap((host) => {
    const { name, machine } = host;
    if (!machine?.start) return [];
    return [...placement.rolesOf(host)]
      .filter(([role, isGuessed]) => !isGuessed && !machine.roles.includes(role))
      .map(([role]) => ({ name, role }));
  });
  if (implied.length === 0) return [];

  const hosts = unique(implied.map(({ name }) => name));
  const roles = unstartedRoles(context, unique(implied.map(({ role }) => role)));

  return [
    assume('roles-from-configuration', { hosts }),
    ...(roles.length > 0 ? [assume('no-start-command', { roles })] : []),
  ];
}

/**
 * Returns the roles that no script starts. Empty if the scripts start no daemons, or start some without naming them.
 */
function unstartedRoles({ input, reading, systems }: ImportContext, roles: string[]): string[] {
  const { started, startsUnnamed } = findStartedRoles(input, systems, reading);
  if (started.length === 0 || startsUnnamed) return [];
  return roles.filter((role) => !started.includes(role));
}

/**
 * Says which release is assumed for each product without a known one. Also reports weaker signs of another release: a
 * custom image's tag, or a second Dockerfile, since releases are detected from one file of each name.
 */
export function remarksOnReleases(context: ImportContext, running: readonly Product[]): Remark[] {
  const { input, reading, systems, source } = context;
  const undetected = running.filter(({ name }) => !source.releases?.[name]);
  if (undetected.length === 0) return [];

  const texts = new Map(
    listSmallFiles(input, reading).map(([path, text]) => [input.nameOf(path), text]),
  );
  const inOtherFiles = findReleases(input, systems.plugins, reading, texts);
  const suggested = undetected
    .flatMap(
      (product) =>
        inOtherFiles.find((release) => release.product === product) ??
        suggestedRelease(product, reading.software ?? []) ??
        [],
    )
    .filter(({ product, version }) => version !== product.modelled);
  const defaulted = undetected.filter(
    (product) => !suggested.some((release) => release.product === product),
  );

  return [
    ...suggested.map(({ product: { name, title, modelled }, version, shownBy }) => ({
      ...assume('release-not-applied', { product: title, name, version, modelled, shownBy }),
      summary: `${title} ${modelled} instead of ${version}`,
    })),
    ...remarksOnDefaultReleases(context, defaulted),
  ];
}

function remarksOnDefaultReleases(
  { reading, texts }: ImportContext,
  products: readonly Product[],
): Remark[] {
  // An unknown version of a distribution has an assumption of its own, which names the simulated release.
  const isDistribution = findDistribution(reading, texts) !== undefined;
  if (products.length === 0 || isDistribution) return [];

  const releases = products.map(({ title, modelled }) => `${title} ${modelled}`);
  return [assume('default-release', { releases, name: products[0]!.name })];
}
