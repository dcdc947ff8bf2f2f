/** The entry point for host threads: builds the machines of a run, importing the plugins. */

import { hasLoadedUserPlugin } from '../../core/plugin/loading/lasting-effects.ts';
import { IMPORT_SOURCE } from '../../core/plugin/loading/loader.ts';
import { buildMachines } from '../../core/runner/machines.ts';
import { filterConsole } from '../../core/runner/plugin-console.ts';
import type { RunSpecification } from '../../core/runner/specification.ts';
import type { MachineFactory } from '../../core/workers/host-factory.ts';
import { loadConsoleMask } from '../../report/redaction/console-mask.ts';

export const hostFactory: MachineFactory = {
  async build(specification, lanes) {
    const spec = specification as RunSpecification;
    await filterConsole(loadConsoleMask, spec.console);
    return buildMachines(spec, lanes, IMPORT_SOURCE);
  },
  isThreadReusable: () => !hasLoadedUserPlugin(),
};
