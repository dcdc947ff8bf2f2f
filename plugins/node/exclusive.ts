/**
 * The invariant "never two leaders", checked on the actions of processes. Counting states would not work:
 * even a correct leader that was paused still believes that it leads when it resumes.
 */

import { defineInvariant, type TraceEvent } from '../../core/plugin/index.ts';

interface ExclusiveState {
  /** The processes allowed to act as leader: no other process has acted since they entered the leading state. */
  readonly entitled: Set<string>;
  last?: TraceEvent;
}

export const exclusive = defineInvariant({
  summary: 'Only one process at a time acts in an exclusive state',
  start: () => new Map<string, ExclusiveState>(),
  on: {
    'role/state'(states, event) {
      trackedState(states, event).entitled.add(processOf(event));
    },
    acted(states, event, fail) {
      const tracked = trackedState(states, event);
      const { entitled, last } = tracked;
      const process = processOf(event);
      if (last && !entitled.has(process)) {
        const { role, state, text } = event.data;
        const other = `${role} on ${last.host} has done so in the meantime ("${last.data.text}")`;
        fail(`${role} on ${event.host} acts as ${state} ("${text}"), but ${other}`);
      }
      entitled.clear();
      entitled.add(process);
      tracked.last = event;
    },
  },
});

function processOf({ host, pid }: TraceEvent): string {
  return `${host}/${pid}`;
}

function trackedState(states: Map<string, ExclusiveState>, { data }: TraceEvent): ExclusiveState {
  const name = `${data.state} ${data.role}`;
  const tracked = states.get(name) ?? { entitled: new Set() };
  states.set(name, tracked);
  return tracked;
}
