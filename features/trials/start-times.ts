/** Restart times of daemons. The user supplies them, since they depend on the amount of data. */

import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { groupBy } from '../../core/base/util/lists.ts';
import { formatDuration } from '../../core/plugin/values/duration.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { ClusterModel } from '../../core/scenario/model.ts';
import { roundDuration } from '../../report/document/wording.ts';

const ROLE_LIST = new Intl.ListFormat('en-GB');

/** Each role's restart time, in milliseconds. */
export type StartTimes = Readonly<Record<string, number>>;

/** Merges the cluster file's restart times with `--startup` (roles are case-insensitive). @throws QuorateError */
export function resolveStartTimes(
  { hosts, restartTimes = {} }: ClusterModel,
  given: StartTimes,
): StartTimes {
  const roles = [...new Set(hosts.flatMap((host) => host.roles))];
  const named = Object.entries(given).map(([name, ms]) => {
    const role = roles.find((candidate) => candidate.toLowerCase() === name.toLowerCase());
    if (role !== undefined) return [role, ms];
    throw new QuorateError('assess/no-such-role', { name, roles: formatList(roles) });
  });
  const written = Object.entries(restartTimes).map(([role, { maxMs }]) => [role, maxMs]);
  return Object.fromEntries([...written, ...named]);
}

export function formatStartTimes(times: StartTimes): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(times).map(([role, ms]) => [role, formatDuration(ms * 1_000)]),
  );
}

/** Describes the assumed restart times. `suffix` is appended if any time was given. */
export function describeStartTimes(times: StartTimes, suffix = ''): string {
  const given = groupBy(Object.entries(times), ([, ms]) => String(ms)).map(
    (same) => `${roundDuration(same[0]![1])} for ${ROLE_LIST.format(same.map(([role]) => role))}`,
  );
  if (given.length === 0)
    return 'Daemons restart within seconds, as they do with little data. Use `--startup ROLE=10m` to set a longer time.';
  return `A restart takes ${given.join(', ')}; other daemons restart within seconds.${suffix}`;
}
