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
  const removed = namesOnlyIn(oldHosts, nextHosts);
  const added = namesOnlyIn(nextHosts, oldHosts);
  const pairs = removed.flatMap((old) =>
    added.filter((next) => differOnlyByDomain(old, next)).map((next) => ({ old, next })),
  );

  return pairs.filter((pair) => !isAmbiguous(pair, pairs));
}

function namesOnlyIn(hosts: readonly HostPlan[], otherSide: readonly HostPlan[]): string[] {
  const otherNames = new Set(otherSide.map(({ name }) => name));
  return hosts.map(({ name }) => name).filter((name) => !otherNames.has(name));
}

/** Whether one name is the other without its domain. */
function differOnlyByDomain(a: string, b: string): boolean {
  return a.split('.')[0] === b || b.split('.')[0] === a;
}

/** For example, `m1` could have become either `m1.east` or `m1.west`. */
function isAmbiguous(pair: RenamedHost, pairs: readonly RenamedHost[]): boolean {
  return pairs.some(
    (rival) => rival !== pair && (rival.old === pair.old || rival.next === pair.next),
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
