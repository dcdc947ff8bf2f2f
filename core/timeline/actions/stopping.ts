/** Waits for processes that have got SIGTERM, as a service manager does. */

import type { ProcessView } from '../../plugin/declarations/define.ts';
import type { ClusterModel } from '../../scenario/model.ts';
import { stopGraceUs } from '../../scenario/real-members.ts';
import type { RunContext } from '../run-context.ts';

/** The default of systemd's `TimeoutStopSec`. */
const STOP_TIMEOUT_US = 90_000_000;

/** Resolves when all have exited. Those that outlast the timeout are killed. */
export async function untilExited(
  { timeline, view, scenario }: RunContext,
  processes: readonly ProcessView[],
  timeoutUs = defaultTimeoutUs(scenario.cluster, processes),
): Promise<void> {
  const isRunning = ({ program, host, pid }: ProcessView) =>
    view.running(program, host).some((other) => other.pid === pid);
  const haveExited = () => (processes.some(isRunning) ? undefined : true);
  if (await timeline.until(haveExited, timeline.now + timeoutUs)) return;

  for (const { host, pid } of processes.filter(isRunning))
    timeline.send(host, { verb: 'signal', pid, signal: 'KILL' });
  await timeline.until(haveExited);
}

function defaultTimeoutUs(cluster: ClusterModel, processes: readonly ProcessView[]): number {
  const timeoutsUs = processes.map((process) => stopGraceUs(cluster, process) ?? STOP_TIMEOUT_US);
  return Math.max(0, ...timeoutsUs);
}
