/**
 * "Never two leaders", judged by actions. A leader that was paused is still in its state when it
 * continues, however correct it is, so a count of states cannot tell right from wrong.
 */

import { defineInvariant, type TraceEvent } from '../../core/plugin/index.ts';

interface Office {
  /** The processes that may act: nobody else has acted since they entered the state. */
  readonly entitled: Set<string>;
  last?: TraceEvent;
}

export const exclusive = defineInvariant({
  summary: 'Only one process at a time acts in an exclusive state',
  start: () => new Map<string, Office>(),
  on: {
    'role/state'(offices, event) {
      officeOf(offices, event).entitled.add(processOf(event));
    },
    acted(offices, event, fail) {
      const office = officeOf(offices, event);
      const { entitled, last } = office;
      const process = processOf(event);
      if (last && !entitled.has(process)) {
        const { role, state, text } = event.data;
        const other = `${role} on ${last.host} has done so in the meantime ("${last.data.text}")`;
        fail(`${role} on ${event.host} acts as ${state} ("${text}"), but ${other}`);
      }
      entitled.clear();
      entitled.add(process);
      office.last = event;
    },
  },
});

function processOf({ host, pid }: TraceEvent): string {
  return `${host}/${pid}`;
}

function officeOf(offices: Map<string, Office>, { data }: TraceEvent): Office {
  const name = `${data.state} ${data.role}`;
  const office = offices.get(name) ?? { entitled: new Set() };
  offices.set(name, office);
  return office;
}
