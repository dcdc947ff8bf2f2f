/** Adds the states of the daemons to each step's result, as `m1 NameNode active`, and marks restarts. */

import type { RunContext } from '../../timeline/run-context.ts';
import type { Collector } from './collector.ts';

type Daemons = ReturnType<RunContext['view']['processes']>;

export function statesCollector(): Collector {
  return {
    attach(timelineRun) {
      let before: Daemons = [];
      timelineRun.results.details.push(() => {
        const daemons = daemonsOf(timelineRun);
        const restartsDaemon = hasRestarted(before, daemons);
        before = daemons;
        const states = daemons.map(
          ({ host, program, state = 'starting' }) => `${host} ${program} ${state}`,
        );
        return { states: states.sort(), ...(restartsDaemon && { restartsDaemon }) };
      });
    },
  };
}

function daemonsOf({ registry, view }: RunContext): Daemons {
  return view.processes().filter(({ jvm, program }) => jvm && registry.roles.has(program));
}

function hasRestarted(before: Daemons, after: Daemons): boolean {
  return after.some(({ host, program, pid }) => {
    const earlier = before.filter((other) => other.host === host && other.program === program);
    return earlier.length > 0 && earlier.every((other) => other.pid !== pid);
  });
}
