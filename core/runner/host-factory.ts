/** The entry point for host threads: builds the machines of a run, importing the plugins. */

import { IMPORT_SOURCE } from '../plugin/loading/loader.ts';
import type { MachineFactory } from '../workers/host-factory.ts';
import { buildMachines } from './machines.ts';
import { filterConsole } from './plugin-console.ts';
import type { RunSpecification } from './specification.ts';

export const hostFactory: MachineFactory = {
  async build(specification, lanes) {
    const spec = specification as RunSpecification;
    await filterConsole(spec.console);
    return buildMachines(spec, lanes, IMPORT_SOURCE);
  },
};

/** The name under which earlier releases export it from this entry file. */
export { hostFactory as world };
