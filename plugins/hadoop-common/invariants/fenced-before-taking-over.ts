/** A node becomes active only after the node in the breadcrumb znode has stepped down or was fenced. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

interface Takeover {
  readonly found: string;
  isFenced: boolean;
}

/** The takeover state of each failover controller, keyed by host index and pid. */
type State = Map<string, Takeover>;

const controllerOf = ({ hostIndex, pid }: TraceEvent): string => `${hostIndex} ${pid}`;

export const fencedBeforeTakingOver = defineInvariant({
  summary: 'a new active service takes over only after the old one has stepped down or been fenced',
  start: (): State => new Map(),
  on: {
    'breadcrumb-found': (state, event) => {
      const found = event.data.data;
      state.set(controllerOf(event), {
        found,
        isFenced: found === '' || event.data.fences === false,
      });
    },
    fencing: (state, event) => {
      const takeover = state.get(controllerOf(event));
      if (takeover && event.data.outcome === 'fenced') takeover.isFenced = true;
    },
    'breadcrumb-written': (state, event, fail) => {
      const takeover = state.get(controllerOf(event));
      if (!takeover || takeover.isFenced || takeover.found === event.data.data) return;
      fail(msg`[takes-over-from] ${event.host} takes over from an active that nobody has fenced`);
    },
  },
});
