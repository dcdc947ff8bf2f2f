/**
 * Opens all that the real processes of a run need. They are released in the reverse order, also if the opening fails:
 * the processes, their disks, the namespaces, the sockets of the gateway, and the page file.
 */

import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { checkTempDirectory } from '../../../core/workers/temp-directory.ts';
import { Gateway } from '../../live/gateway/gateway.ts';
import type { LiveSockets } from '../../live/live-sockets.ts';
import { RealTimeClock } from '../../live/real-time-clock.ts';
import { inputSourceId } from '../../live/recording/read-recording.ts';
import { requireDiskSupport } from '../../machine/disk/requirements.ts';
import type { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';
import { type LineListener, RealOutput } from '../output/output.ts';
import { PageFile } from '../output/page-file.ts';
import { IsolatedHosts, openIsolation } from './connections/isolated-hosts.ts';
import type { ProcessNetwork } from './connections/process-network.ts';
import { openSharedNetwork } from './connections/shared-network.ts';
import { Keepers } from './keepers.ts';
import { MemberCalls } from './member-calls.ts';
import { MemberDisks, mountDisks } from './member-disks.ts';
import { ProcessPacer } from './pace.ts';
import { ProcessTable } from './process-table.ts';
import { UsedPathLog } from './used-paths.ts';

export interface RunResources extends AsyncDisposable {
  readonly clock: RealTimeClock;
  readonly pace: ProcessPacer;
  readonly gateway: Gateway;
  readonly pageFile: PageFile;
  readonly output: RealOutput;
  readonly table: ProcessTable;
  readonly keepers: Keepers;
  readonly network: ProcessNetwork;
  /** Undefined unless the hosts have their own network. */
  readonly isolation: IsolatedNetwork | undefined;
  readonly usedPaths: UsedPathLog;
  /** Undefined unless the cluster has isolated disks. */
  readonly disks: MemberDisks | undefined;
  /** Resolves when no process is left. Their files exist until the resources are released. */
  stopProcesses(): Promise<void>;
}

interface ResourceOptions {
  readonly onLines: LineListener;
  /** Their owner closes them. */
  readonly sockets: LiveSockets | undefined;
  readonly relayHost: string | undefined;
}

/** @throws QuorateError services/no-isolation, real/no-disk */
export async function openResources(
  scenario: ScenarioModel,
  seed: number,
  { onLines, sockets, relayHost }: ResourceOptions,
): Promise<RunResources> {
  const { cluster } = scenario;
  if (cluster.disk.isolated) requireDiskSupport();
  // A keeper creates its own directory, and could not explain a failure.
  if (!cluster.network.isolated) checkTempDirectory();

  await using stack = new AsyncDisposableStack();
  const pageFile = stack.adopt(new PageFile(), close);
  const { clock, gateway } = sockets ?? openSockets(scenario, stack);

  const pace = new ProcessPacer(clock);
  const table = new ProcessTable();
  const output = new RealOutput((error) => pace.holdFor(() => Promise.reject(error)), onLines);
  const keepers = new Keepers({ cluster, clock, pace, table, output, pageFile });

  const isolation = cluster.network.isolated && stack.adopt(await openIsolation(cluster), close);
  const mounts =
    cluster.disk.isolated && stack.adopt(await mountDisks(cluster, seed, isolation), close);

  const context = { cluster, gateway, pace, table, keepers, disks: mounts, relayHost };
  const network = stack.adopt(
    isolation ? await IsolatedHosts.open(context, isolation) : openSharedNetwork(context),
    close,
  );
  const haltDisks = async () => mounts?.haltAll();
  stack.defer(haltDisks);

  const usedPaths = new UsedPathLog(table, network);
  const disks = mounts && new MemberDisks(mounts, { cluster, pace, usedPaths });
  const calls = mounts && new MemberCalls(mounts, { cluster, clock, pace, table, network });
  gateway.on('diskCommand', (host, command, atUs) => {
    if (command.verb === 'watch' || command.verb === 'release') calls?.onCommand(host, command);
    else disks?.onCommand(host, command, atUs);
  });

  const opened = stack.move();
  return {
    ...{
      clock,
      pace,
      gateway,
      pageFile,
      output,
      table,
      keepers,
      network,
      isolation,
      usedPaths,
      disks,
    },
    async stopProcesses() {
      await haltDisks();
      await network.stop();
    },
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  };
}

function openSockets(scenario: ScenarioModel, stack: AsyncDisposableStack): LiveSockets {
  const clock = new RealTimeClock(inputSourceId(scenario, []), { onPause: () => gateway.flush() });
  const gateway: Gateway = new Gateway((input) => clock.push(input), scenario.cluster.hosts);
  return { clock, gateway: stack.adopt(gateway, close) };
}

function close(resource: { close(): void | Promise<void> }): void | Promise<void> {
  return resource.close();
}
