/** Combines the states of a daemon with its defects, for display. */

import { memoize } from '../../core/base/util/maps.ts';
import type { Band, Standing, StateSpan } from '../../core/result/chart.ts';

export interface ShownSpan extends StateSpan {
  readonly defect?: string;
}

/** Precedes a reason, so that colour is not the only sign of trouble. */
export const DEFECT_MARK = '✗';

/** The spans of a band, split wherever a defect begins or ends. */
export const shownSpans = memoize(({ spans, defects }: Band): readonly ShownSpan[] => {
  if (!defects) return spans;

  return spans.flatMap((span) => {
    const parts: ShownSpan[] = [];
    let coveredUntilMs = span.fromMs;
    for (const { reason, event, ...period } of defects) {
      const fromMs = Math.max(period.fromMs, span.fromMs);
      const toMs = Math.min(period.toMs, span.toMs);
      if (fromMs >= toMs) continue;
      parts.push({ ...span, fromMs: coveredUntilMs, toMs: fromMs });
      parts.push({ ...span, fromMs, toMs, defect: reason, ...(fromMs > span.fromMs && { event }) });
      coveredUntilMs = toMs;
    }

    return [...parts, { ...span, fromMs: coveredUntilMs }].filter(
      ({ fromMs, toMs }) => fromMs < toMs,
    );
  });
});

export function lookOf({ paused, defect, standing }: ShownSpan): Standing | 'paused' | 'defect' {
  if (paused) return 'paused';
  return defect ? 'defect' : standing;
}

export function withDefect(state: string, defect: string | undefined): string {
  return defect ? `${DEFECT_MARK} ${defect} · ${state}` : state;
}
