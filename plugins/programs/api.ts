/**
 * What the programs under `programs:` have in common: their roles, states, events and workload, and the stand-in of a
 * real process. `node` declares them as its own, so the workload is `node/clients`.
 */

export { events } from './events.ts';
export { exclusiveOf } from './exclusive.ts';
export { restartMeasures } from './restarts.ts';
export { programRole, type StartScript } from './role.ts';
export { lineReader } from './states.ts';
export { traceOf } from './trace.ts';
export { serviceOf } from './workload/clients.ts';
