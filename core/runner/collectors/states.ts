/** Adds the states of the daemons to each step's result, as `m1 NameNode active`. */

import type { RunContext } from '../../timeline/run-context.ts';
import type { Collector } from './collector.ts';

export function statesCollector(): Collector {
  return {
    attach(runner) {
      runner.stepDetails.push(() => ({ states: daemonStates(runner) }));
    },
  };
}

function daemonStates({ registry, view }: RunContext): string[] {
  return view
    .processes()
    .filter(({ jvm, program }) => jvm && registry.roles.has(program))
    .map(({ host, program, state = 'starting' }) => `${host} ${program} ${state}`)
    .sort();
}
