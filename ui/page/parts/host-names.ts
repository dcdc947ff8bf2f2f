/** Gives the parts of a run or a lab the display names of its hosts, and the names of their sites and racks. */

import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { hostNames, type ShortHostNames } from '../../../core/base/util/host-names.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { formatRanges, type RackGroup } from '../../../report/chart/host-groups.ts';
import { t } from '../language/language.ts';

export const HostNamesContext = createContext(hostNames([]));

export function useHostNames(): ShortHostNames {
  return useContext(HostNamesContext);
}

/** `m1, w[1:8]` */
export function listHosts(hosts: readonly string[], names: ShortHostNames): string {
  return formatRanges(hosts.map(names.of));
}

/** `site east · rack /r1`. Empty for hosts that have neither. */
export function describePlace({ site, racks }: Partial<Omit<RackGroup<never>, 'folds'>>): string {
  const rack = formatRanges(racks ?? []);
  return compact([site && t('site {site}', { site }), rack && t('rack {rack}', { rack })]).join(
    ' · ',
  );
}
