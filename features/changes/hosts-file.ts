/** Judges a change to the user's copy of `/etc/hosts`. */

import { type ClusterPlan, isNamed } from '../../core/plugin/cluster-plan.ts';
import type { DifferenceJudgement } from './judgement.ts';
import type { ValueChange } from './source-changes.ts';

const NEW_HOSTS: DifferenceJudgement = {
  is: 'unknown',
  why: 'it only adds the new hosts, and the simulation assumes that every host resolves them',
  check: 'run `getent hosts` with the new names on each host',
};

/** Undefined unless all old entries stay, and each new one describes a new host as it is simulated. */
export function judgeHostsFile(
  { before = '', after = '' }: ValueChange,
  old: ClusterPlan,
  next: ClusterPlan,
): DifferenceJudgement | undefined {
  const newHosts = next.hosts.filter(({ name }) => !old.hosts.some((host) => isNamed(host, name)));
  const [oldEntries, newEntries] = [entriesOf(before), entriesOf(after)];
  const oldNamesAndAddresses = new Set(oldEntries.flat());
  const isOfNewHost = (entry: readonly string[]) =>
    newHosts.some((host) =>
      entry.every((word) => isNamed(host, word) && !oldNamesAndAddresses.has(word)),
    );
  const remainingEntries = newEntries.filter((entry) => !isOfNewHost(entry));

  const addsNewHosts = remainingEntries.length < newEntries.length;
  const isOtherwiseUnchanged = remainingEntries.join('\n') === oldEntries.join('\n');
  return addsNewHosts && isOtherwiseUnchanged ? NEW_HOSTS : undefined;
}

/** Each entry is an address followed by its names. */
function entriesOf(text: string): string[][] {
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim().toLowerCase());
  return lines.filter((line) => line !== '').map((line) => line.split(/\s+/));
}
