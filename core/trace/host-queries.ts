/** Asks the hosts for their records and logs, after the run has ended. */

import { encodeHostCommand, type HostProbe } from '../simulator/host/control/control.ts';
import { EVENT_KIND } from '../simulator/host/kinds.ts';
import type { LogWarning } from '../simulator/host/records/log-warnings.ts';
import type { Coordinator } from '../simulator/kernel/coordinator.ts';

const MAX_ROUNDS = 100;
/** `ProbeMonitor` never assigns this id. */
const QUERY_ID = 0;

/** The last warnings and errors of each log on these lanes, before `end`. */
export async function lastWarnings(
  coordinator: Coordinator,
  lanes: readonly number[],
  end: number,
) {
  const warnings = await readLogs(coordinator, lanes, { kind: 'all-complaints' });
  return warnings.flatMap(([time, text]) => (time < end ? text : []));
}

/** The distinct ERROR and FATAL entries of the logs on these lanes. */
export async function loggedErrors(
  coordinator: Coordinator,
  lanes: readonly number[],
): Promise<string[]> {
  return (await readLogs(coordinator, lanes, { kind: 'errors' })).map(([, text]) => text);
}

export async function readLogs(
  coordinator: Coordinator,
  lanes: readonly number[],
  probe: HostProbe,
) {
  const entries: LogWarning[] = [];
  for (const lane of lanes) entries.push(...(await askHost<LogWarning>(coordinator, lane, probe)));
  return entries;
}

/** Asks a host for a list, after the run has ended. */
export async function askHost<T>(coordinator: Coordinator, lane: number, probe: HostProbe) {
  const query = encodeHostCommand({ verb: 'probe', id: QUERY_ID, probe, watch: false });
  // A host that is behind the others stops at each event that it emits, before it reaches the question.
  // So repeat the query until the answer appears. A host that never answers yields an empty list.
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const records = await coordinator.queryHost(lane, query);
    const answer = records.findLast(
      ({ kind, data }) => kind === EVENT_KIND.answered && data.id === QUERY_ID,
    );
    if (answer) return (answer.data.answer ?? []) as unknown as readonly T[];
  }
  return [];
}
