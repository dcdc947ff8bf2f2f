/** The regions of a table cover each key exactly once, also after a split or a merge. */

import { english, joinTexts, msg, type Text } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';

export const oneRegionPerKey = defineInvariant({
  summary: 'after a split or merge, each key belongs to exactly one region',
  /** Parent regions of splits and merges. */
  start: () => new Set<string>(),
  on: {
    'regions-replaced': (replaced, { data }, fail) => {
      for (const region of data.parents) replaced.add(region);
      const [before, after] = [data.old, data.new].map((keys) => covered(keys as string[]));
      if (english(before!) === english(after!)) return;
      fail(
        msg`[regions-had-keys] regions of ${data.table} had the keys ${before}, and now have ${after}`,
      );
    },
    'snapshot-restored': (replaced, { data }) => {
      for (const region of data.regions) replaced.delete(region);
    },
    'region-opened': (replaced, { data }, fail) => {
      if (!replaced.has(String(data.region))) return;
      fail(
        msg`[region-opens-again] region ${data.region} of ${data.table} opens again, and others have its keys`,
      );
    },
  },
});

/** Merges adjacent pairs of start and end keys: `['', 'k', 'k', '']` is `'' to ''`. */
function covered(keys: readonly string[]): Text {
  const ranges: { readonly from: string; to: string }[] = [];
  for (let at = 0; at < keys.length; at += 2) {
    const [from = '', to = ''] = keys.slice(at, at + 2);
    const last = ranges.at(-1);
    if (last && last.to === from) last.to = to;
    else ranges.push({ from, to });
  }
  return joinTexts(
    ranges.map(({ from, to }) => msg`[key-range] '${from}' to '${to}'`),
    ', ',
  );
}
