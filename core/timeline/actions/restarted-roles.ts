/** Records which roles start again during the timeline, whoever starts them. */

import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { hostOfLane } from '../../simulator/kernel/host-lanes.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';
import type { RunContext } from '../run-context.ts';

/** Returns a set that grows as the run goes on. */
export function watchRestartedRoles({ timeline, scenario, view }: RunContext): ReadonlySet<string> {
  const { hosts } = scenario.cluster;
  const keyOf = ({ lane, data }: TraceRecord) =>
    daemonKey(hostOfLane(hosts, lane)?.name, String(data.program));
  const placed = hosts.flatMap(({ name, roles }) => roles.map((role) => ({ name, role })));
  const daemons = new Set(placed.map(({ name, role }) => daemonKey(name, role)));
  const running = placed.filter(({ name, role }) => view.running(role, name).length > 0);
  const hasRun = new Set(running.map(({ name, role }) => daemonKey(name, role)));
  const restarted = new Set<string>();

  timeline.on(EVENT_KIND.exited, (record) => {
    // A program such as `hdfs namenode -format` exits with 0 before its daemon first starts.
    const wasEnded = record.data.signal || record.data.code !== 0;
    if (wasEnded && daemons.has(keyOf(record))) hasRun.add(keyOf(record));
  });
  timeline.on(EVENT_KIND.started, (record) => {
    if (hasRun.has(keyOf(record))) restarted.add(record.data.program);
  });
  return restarted;
}

function daemonKey(host: string | undefined, role: string): string {
  return `${host} ${role}`;
}
