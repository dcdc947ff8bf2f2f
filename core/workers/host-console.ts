/** Puts the host and the virtual time before what a plugin logs, since all hosts share one console. */

import { format } from 'node:util';
import { formatSeconds } from '../simulator/kernel/time.ts';
import { simulatedMachine, withoutTraps, wrapFunction } from './traps.ts';

export function useHostConsole(): void {
  for (const name of ['log', 'info', 'debug', 'warn', 'error']) {
    wrapFunction(console, name, (real) => (...values) => {
      const machine = simulatedMachine();
      if (!machine) return real.apply(console, values);
      const label = `[${machine.options.self.name} ${formatSeconds(machine.lane.now)}]`;
      const lines = format(...values).split('\n');
      const text = lines.map((line) => `${label} ${line}`).join('\n');
      return withoutTraps(() => real.call(console, text));
    });
  }
}
