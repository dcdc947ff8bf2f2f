/** Invariant: a region opens with all acknowledged edits, so its previous server's WALs must have been split. */

import { defineInvariant } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

export const acknowledgedSurvive = defineInvariant({
  summary: 'a region opens with every edit that was acknowledged',
  /** Maps each region to the sequence id of its last acknowledged edit. */
  start: () => new Map<string, number>(),
  on: {
    'edit-acknowledged': (last, { data }) => {
      const region = String(data.region);
      last.set(region, Math.max(last.get(region) ?? 0, Number(data.seq)));
    },
    'snapshot-restored': (last, { data }) => {
      for (const region of data.regions as string[]) last.delete(region);
    },
    'region-opened': (last, { data }, fail) => {
      const acknowledged = last.get(String(data.region)) ?? 0;
      if (Number(data.seq) > acknowledged) return;
      fail(
        msg`[region-opens-edit] region ${data.region} opens at edit ${data.seq}, and ${acknowledged} was acknowledged`,
      );
    },
  },
});
