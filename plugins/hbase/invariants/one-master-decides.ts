/** Invariant: only the newest active master stores procedures. Earlier masters are fenced by losing their WAL. */

import { msg } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const oneMasterDecides = defineInvariant({
  summary: 'a replaced master no longer stores procedures',
  /** Maps each replaced master to the number of its WAL entries that the next master replayed. */
  start: () => new Map<string, number>(),
  on: {
    'store-taken-over': (read, { data }) => void read.set(String(data.from), Number(data.entries)),
    'procedures-stored': (read, { data }, fail) => {
      const entries = read.get(String(data.master));
      if (entries === undefined || Number(data.entry) <= entries) return;
      fail(
        msg`[stores-procedures-after] ${data.master} stores procedures after another master has taken over`,
      );
    },
  },
});
