/** Collects the guesses of an import, so that reports can show which verdicts depend on one. */

import { uniqueBy } from '../../core/base/util/lists.ts';
import type { MissingConf, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { Guess } from './imported.ts';
import type { RolePlacer } from './placement.ts';

export function collectGuesses(
  plugins: readonly PluginDefinition[],
  placement: RolePlacer,
  assumed: readonly MissingConf[],
  scripts: () => readonly string[],
): Guess[] {
  const groupSizes = guessedGroupSizes(placement);
  return [
    ...groupSizes,
    ...guessedPlaces(plugins, placement, scripts),
    ...guessedKeys(placement, assumed),
  ];
}

function guessedGroupSizes(placement: RolePlacer): Guess[] {
  const guessed = placement.hosts.flatMap(({ machine }) => machine?.countFrom ?? []);
  return uniqueBy(guessed, ({ group }) => group).map(({ group, supply }) => {
    const hosts = placement.hosts.filter(({ machine }) => machine?.countFrom?.group === group);
    const roles = new Set(hosts.flatMap((host) => [...placement.rolesOf(host).keys()]));
    const names = hosts.map(({ name }) => name);
    return { kind: 'hosts', roles: [...roles], hosts: names, keys: [], supply };
  });
}

/** Lists the daemons whose placement is a guess. Skips one-host clusters, and containers named after their daemon. */
function guessedPlaces(
  plugins: readonly PluginDefinition[],
  placement: RolePlacer,
  scripts: () => readonly string[],
): Guess[] {
  if (placement.hosts.length === 1) return [];

  const daemons = plugins.flatMap(({ importing }) => Object.entries(importing?.daemons ?? {}));
  return daemons.flatMap(([role, { namedIn, isCounted }]): Guess[] => {
    const hosts = placement.hosts
      .filter((host) => placement.rolesOf(host).get(role) && !host.machine?.likely?.includes(role))
      .map(({ name }) => name);
    const supply = namedIn ?? 'its hosts, in the cluster file that `quorate init --conf` writes';
    if (hosts.length === 0) return [];
    const guess: Guess = { kind: 'place', roles: [role], hosts, keys: [], supply };
    return [isCounted?.(placement.cluster, scripts()) ? { ...guess, isCounted: true } : guess];
  });
}

function guessedKeys(placement: RolePlacer, assumed: readonly MissingConf[]): Guess[] {
  return assumed.flatMap(({ guess, conf }): Guess[] => {
    if (!guess) return [];
    const hosts = placement.hosts
      .filter((host) => guess.roles.some((role) => placement.rolesOf(host).has(role)))
      .map(({ name }) => name);
    const keys = Object.entries(conf).flatMap(([file, values]) =>
      typeof values === 'string' ? [] : Object.keys(values).map((key) => ({ file, key })),
    );
    return [{ kind: 'keys', ...guess, hosts, keys }];
  });
}
