/** Opens the members of a run to its user: their published ports, their logs, and programs that run beside them. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import { withoutTraps } from '../../../core/workers/traps.ts';
import { answerCalls, type LogPage } from '../../live/control/live-members.ts';
import type { Execution } from '../../machine/keeper/network-protocol.ts';
import type { PortRequest } from '../../machine/network/published-port.ts';
import type { IsolatedHosts } from '../members/connections/isolated-hosts.ts';
import type { RunResources } from '../members/resources.ts';
import { PublishedPorts } from './published-ports.ts';
import { RunningMembers } from './running-members.ts';

/** Set for a run that takes steps from a shell or a test. */
export interface LiveSettings {
  /** The name of a `MembersChannel`. */
  readonly channel: string;
  /** Needs an isolated network with the outside host. */
  readonly ports: readonly PortRequest[];
}

interface LiveRun {
  readonly cluster: ClusterModel;
  readonly resources: RunResources;
  readLog(host: string, from: number): LogPage;
}

/** @throws QuorateError serve/cannot-publish */
export async function openMembers(
  { channel, ports }: LiveSettings,
  { cluster, resources, readLog }: LiveRun,
): Promise<Disposable> {
  const { network, table } = resources;
  const members = new RunningMembers(resources, cluster);
  const published =
    ports.length > 0
      ? new PublishedPorts(ports, network as IsolatedHosts, resources, members)
      : undefined;
  await published?.update();

  const execute = async (host: string, execution: Execution) => {
    const member = members.firstOn(host);
    const request =
      member && ({ verb: 'execute', memberId: table.behind(member).id, execution } as const);
    const { status, error } = (request && (await network.keeperOf(host)?.call(request))) ?? {};
    if (error !== undefined) throw new QuorateError('serve/cannot-execute', { host, why: error });
    if (status === undefined) throw new QuorateError('serve/no-member', { host });
    return status;
  };

  // A call can arrive while a simulated process is waiting for a promise, and so counts as running.
  return answerCalls(channel, {
    publishedPorts: async () => published?.endpoints ?? [],
    log: async (host, from) => withoutTraps(() => readLog(host, from)),
    execute: (host, execution) => withoutTraps(() => execute(host, execution)),
  });
}
