/** Only the newest active master stores procedures. Earlier ones are fenced through their log. */

import { defineInvariant } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

export const oneMasterDecides = defineInvariant({
  summary: 'a master that was replaced stores no more procedures',
  /** Replaced master -> the number of entries that its successor has read from its log. */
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
