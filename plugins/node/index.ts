/** `node`: runs the scripts under `programs:` of a cluster, unchanged, as simulated processes. It also declares plugins/programs. */

import { definePlugin } from '../../core/plugin/index.ts';
import { events, exclusiveOf, programRole, restartMeasures, serviceOf } from '../programs/api.ts';
import { startScript } from './script.ts';

export default definePlugin({
  name: 'node',
  summary: 'Runs your own Node programs as roles, unmodified and with their npm packages',
  version: '1.0.0',
  events,
  roleOf: (program) => programRole(program, startScript),
  serviceOf: (programs) => {
    const service = serviceOf(programs);
    const invariants = { ...service.invariants, exclusive: exclusiveOf(programs) };
    const measures = restartMeasures(programs);
    return { ...service, invariants, ...(measures && { measures }) };
  },
  invariants: { exclusive: exclusiveOf([]) },
});
