/** A host whose name only gains or loses its domain stays the same machine, so no daemon moves. */

import { unique } from '../../core/base/util/lists.ts';
import type { HostPlan } from '../../core/plugin/cluster-plan.ts';

export interface RenamedHost {
  readonly old: string;
  readonly next: string;
}

export function listRenamedHosts(
  oldHosts: readonly HostPlan[],
  nextHosts: readonly HostPlan[],
): RenamedHost[] {
  const only = (hosts: readonly HostPlan[], others: readonly HostPlan[]) =>
    hosts.map(({ name }) => name).filter((name) => !others.some((other) => other.name === name));
  const isShortFor = (short: string, full: string) => full.split('.')[0] === short;
  const added = only(nextHosts, oldHosts);
  const pairs = only(oldHosts, nextHosts).flatMap((old) =>
    added.flatMap((next) => (isShortFor(old, next) || isShortFor(next, old) ? { old, next } : [])),
  );

  // Drop ambiguous pairs, as when `m1` could have become either `m1.east` or `m1.west`.
  return pairs.filter(
    (pair) =>
      !pairs.some(
        (other) => other !== pair && (other.old === pair.old || other.next === pair.next),
      ),
  );
}

/** Each renamed host gets its old name, and the new one as an alias. */
export function withOldNames(
  hosts: readonly HostPlan[],
  renamed: readonly RenamedHost[],
): readonly HostPlan[] {
  if (renamed.length === 0) return hosts;
  return hosts.map((host) => {
    const pair = renamed.find(({ old, next }) => host.name === old || host.name === next);
    if (!pair) return host;
    const aliases = unique([...(host.aliases ?? []), pair.next]).filter(
      (name) => name !== pair.old,
    );
    return { ...host, name: pair.old, aliases };
  });
}

export function describeRenamedHosts([first]: readonly RenamedHost[]): string | undefined {
  return (
    first &&
    `names such as \`${first.old}\` and \`${first.next}\` are assumed to be the same host; check that the new ones resolve on all hosts`
  );
}
