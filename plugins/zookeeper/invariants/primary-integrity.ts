/**
 * Primary integrity: before a primary broadcasts, it delivers all delivered transactions of earlier
 * epochs.
 */

import { defineInvariant } from '../trace.ts';
import { ServerHistories, zxidOf } from './history.ts';
import { SurvivalCheck } from './survival.ts';

export const primaryIntegrity = defineInvariant({
  summary: 'a new leader has every transaction from earlier epochs that any server applies',
  start: () => ({ survival: new SurvivalCheck(), servers: new ServerHistories() }),
  on: {
    established: ({ survival }, event, fail) => survival.established(event, fail),
    serving: ({ servers }, event) => servers.recordMode(event),
    delivered: ({ survival, servers }, event, fail) => {
      if (!servers.isAlone(event)) survival.requireSurvival(zxidOf(event), fail);
    },
  },
});
