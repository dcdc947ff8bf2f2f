/** After another ResourceManager has become active, the old one changes nothing in the state store. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import { StoreDeletions, TRACK_DELETIONS } from './store-deletions.ts';

interface Writers {
  newest: number;
  /** The ResourceManagers that are up, as `host pid`. */
  readonly running: Set<string>;
  readonly deletions: StoreDeletions;
  /** Host -> the cluster's newest epoch at the time that the host began its last write. */
  readonly begun: Map<string, number>;
  /** Host -> whether it has recovery. Without that, its writes reach no store. */
  readonly hasStore: Map<string, boolean>;
}

export const oneWriter = defineInvariant<Writers>({
  summary: 'only the newest active ResourceManager changes the state store',
  start: (cluster) => ({
    newest: -1,
    running: new Set(),
    deletions: new StoreDeletions(cluster),
    begun: new Map(),
    hasStore: new Map(),
  }),
  background: {
    ...TRACK_DELETIONS,
    'process/started'({ running }, { host, pid, data }) {
      if (data.program === 'ResourceManager') running.add(`${host} ${pid}`);
    },
    'process/exited'(writers, event) {
      TRACK_DELETIONS['process/exited'](writers, event);
      const { running } = writers;
      // Once all are down, no old writer is left, and they may come back with another store.
      if (running.delete(`${event.host} ${event.pid}`) && running.size === 0) writers.newest = -1;
    },
  },
  on: {
    activated(writers, event) {
      const { host, data } = event;
      if (writers.deletions.take(event).isNewStore) writers.newest = -1;
      writers.hasStore.set(host, Boolean(data.recovers));
      if (data.recovers) writers.newest = Math.max(writers.newest, Number(data.epoch));
    },
    'write-begun'(writers, { host }) {
      writers.begun.set(host, writers.newest);
    },
    'write-done'(writers, { host, data }, fail) {
      const newest = writers.begun.get(host) ?? -1;
      if (newest > data.epoch && writers.hasStore.get(host) !== false) {
        fail(
          msg`[wrote-epoch-after] ${host} wrote in epoch ${data.epoch}, after another one had begun epoch ${newest}`,
        );
      }
    },
  },
});
