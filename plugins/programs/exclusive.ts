/**
 * The invariant "never two leaders", checked on the actions of processes. Counting states would not work:
 * even a correct leader that was paused still believes that it leads when it resumes.
 */

import type { ProgramPlan } from '../../core/plugin/guest.ts';
import type { TraceEvent } from '../../core/plugin/index.ts';
import type { Observation } from '../../core/plugin/internal.ts';
import { defineInvariant, type EventOf } from './trace.ts';

/** What is known about one state under `exclusive`. */
interface ExclusiveState {
  readonly role: string;
  readonly state: string;
  /** The processes that are in this state. */
  readonly holders: Set<string>;
  /** The processes allowed to act as leader: no other process has acted since they announced the leading state. */
  readonly entitled: Map<string, 'entered' | 'repeated'>;
  hasRun?: boolean;
  last?: EventOf<'acted'>;
  /** The first action that only a repeated line allowed. That line may or may not stand for a new election. */
  doubtful?: EventOf<'acted'>;
}

export function exclusiveOf(programs: readonly ProgramPlan[]) {
  return defineInvariant<readonly ExclusiveState[]>({
    summary: 'Only one process at a time acts in an exclusive state',
    start: () =>
      programs.flatMap(({ name: role, exclusive = {} }) =>
        Object.keys(exclusive).map((state) => ({
          role,
          state,
          holders: new Set(),
          entitled: new Map(),
        })),
      ),
    on: {
      'role/state'(states, event) {
        for (const tracked of states) if (tracked.role === event.data.role) onState(tracked, event);
      },
      acted(states, event, fail) {
        const { role, state } = event.data;
        const tracked = states.find((one) => one.role === role && one.state === state);
        if (tracked) onAction(tracked, event, fail);
      },
    },
    notes: (states) => states.flatMap((tracked) => noteOn(tracked) ?? []),
  });
}

function onState(tracked: ExclusiveState, event: TraceEvent): void {
  const { holders, entitled } = tracked;
  const process = processOf(event);
  tracked.hasRun = true;
  if (event.data.state !== tracked.state) return void holders.delete(process);
  if (!holders.has(process)) entitled.set(process, 'entered');
  else if (!entitled.has(process)) entitled.set(process, 'repeated');
  holders.add(process);
}

function onAction(
  tracked: ExclusiveState,
  event: EventOf<'acted'>,
  fail: (why: string) => void,
): void {
  const { role, state, entitled, last } = tracked;
  const process = processOf(event);
  if (last && !entitled.has(process)) {
    const other = `${role} on ${last.host} has done so in the meantime ("${last.data.text}")`;
    fail(`${role} on ${event.host} acts as ${state} ("${event.data.text}"), but ${other}`);
  }
  if (entitled.get(process) === 'repeated') tracked.doubtful ??= event;
  entitled.clear();
  entitled.set(process, 'entered');
  tracked.last = event;
}

function noteOn({ role, state, hasRun, last, doubtful }: ExclusiveState): Observation | undefined {
  if (doubtful) {
    const { host, data } = doubtful;
    return { kind: 'acted-after-successor', role, state, host, line: String(data.text) };
  }
  return hasRun && !last ? { kind: 'exclusive-state-unseen', role, state } : undefined;
}

function processOf({ host, pid }: TraceEvent): string {
  return `${host}/${pid}`;
}
