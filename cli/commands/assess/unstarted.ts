/** `assess` omits the daemons that no container starts, unless its other input refers to them. */

import { compact } from '../../../core/base/util/lists.ts';
import type { AcceptedRisk, GivenLimit } from '../../../features/assess/comparison/policy.ts';
import { deployedServices } from '../../../features/assess/scope.ts';
import type { UserCluster } from '../../../features/trials/target.ts';
import type { NameFilter } from '../../selection/filters.ts';
import type { OldReport } from './old-report.ts';

interface NamingFlags {
  readonly limit?: readonly GivenLimit[];
  readonly limits?: readonly GivenLimit[];
  readonly acceptedRisks?: readonly AcceptedRisk[];
  readonly only?: NameFilter;
}

export function mayNeedUnstarted(
  { pods, project }: UserCluster,
  flags: NamingFlags,
  oldReport?: OldReport,
): boolean {
  return pods.size > 0 && !project && (oldReport !== undefined || namesInFlags(flags).length > 0);
}

/** Whether an old report, a limit, an accepted risk or `--only` names something that no container starts. */
export function refersToUnstarted(
  whole: UserCluster,
  started: UserCluster,
  flags: NamingFlags,
  oldReport?: OldReport,
): boolean {
  const namesIn = ({ hosts }: Pick<UserCluster, 'hosts'>) =>
    hosts.flatMap(({ name, daemons }) => [name, ...daemons.map(({ role }) => role)]);
  const [all, kept] = [whole, started].map((target) => [
    ...namesIn(target),
    ...deployedServices(target.cluster),
  ]);
  const omitted = all!.filter((name) => !kept!.includes(name)).map((name) => name.toLowerCase());

  const mentioned = [...namesInFlags(flags), ...(oldReport ? namesIn(oldReport) : [])];
  return mentioned.some((name) => omitted.includes(name.toLowerCase()));
}

function namesInFlags({
  limit = [],
  limits = [],
  acceptedRisks = [],
  only,
}: NamingFlags): string[] {
  const services = [...limit, ...limits, ...acceptedRisks].map(({ service }) => service);
  const rows = [...acceptedRisks.map(({ failure }) => failure), only?.text];
  return compact([...services, ...rows]).flatMap((text) => text.match(/[\w.-]+/g) ?? []);
}
