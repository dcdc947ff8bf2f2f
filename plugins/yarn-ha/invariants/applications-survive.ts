/** An accepted application is known to the next active ResourceManager, and ends only once. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import { StoreDeletions, TRACK_DELETIONS } from './store-deletions.ts';

const ENDS: readonly unknown[] = ['FINISHED', 'FAILED', 'KILLED'];

interface Applications {
  /** Accepted applications, and whether they have ended. */
  readonly known: Map<string, boolean>;
  readonly deletions: StoreDeletions;
}

export const applicationsSurvive = defineInvariant<Applications>({
  summary: 'an accepted application survives failovers, and finishes only once',
  start: (cluster) => ({ known: new Map(), deletions: new StoreDeletions(cluster) }),
  dataOf: 'ResourceManager',
  background: TRACK_DELETIONS,
  on: {
    application({ known }, { host, data }, fail) {
      const id = String(data.application);
      const isEnd = ENDS.includes(data.state);
      if (known.get(id) && !isEnd)
        fail(msg`[runs-again-had] ${host} runs ${id} again, which had ended`);
      if (data.state === 'ACCEPTED' || isEnd) known.set(id, isEnd);
    },
    activated({ known, deletions }, event, fail) {
      const { host, data } = event;
      const { wasDeleted } = deletions.take(event);
      const stored = data.applications;
      for (const [id, hasEnded] of known) {
        if (!data.recovers || (wasDeleted(id) && !stored.includes(id))) known.delete(id);
        else if (!hasEnded && !stored.includes(id))
          fail(msg`[does-not-know] ${host} does not know ${id}`);
      }
    },
  },
});
