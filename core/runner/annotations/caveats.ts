/** Collects the points at which the real software may behave differently from the simulation. */

import { messageFromNotes, render } from '../../base/errors/message.ts';
import type { CaveatResult, ScenarioResult } from '../../scenario/result.ts';
import { CAPPED_TAG } from '../../simulator/host/records/capped.ts';
import { CERTAIN_BUG } from '../../simulator/host/records/caveat.ts';
import { DIAGRAM_TAG } from '../../simulator/host/records/diagram.ts';
import { HIT_CALL_TAG } from '../../simulator/host/records/hit-call.ts';
import { MISTAKE_TAG } from '../../simulator/host/records/mistakes.ts';
import { OPTIONAL_SYNC_TAG } from '../../simulator/host/records/optional-syncs.ts';
import { RAN_OUT_TAG } from '../../simulator/host/records/timeout.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';

const OTHER_TAGS = [
  CAPPED_TAG,
  DIAGRAM_TAG,
  HIT_CALL_TAG,
  MISTAKE_TAG,
  OPTIONAL_SYNC_TAG,
  RAN_OUT_TAG,
];

export function collectCaveats(
  annotations: readonly Annotation[],
  lanes: readonly string[],
  ofTimeline: readonly CaveatResult[],
): Pick<ScenarioResult, 'caveats'> {
  const byName = new Map<string, CaveatResult>();
  for (const { time, lane, words } of annotations) {
    if (OTHER_TAGS.includes(words[0]!)) continue;
    const [kind, name, text, program] = words as [CaveatResult['kind'], string, string, string];
    const message = messageFromNotes(words, text);
    const first =
      byName.get(name) ??
      render({ kind, name, text: message, program, atMs: time / 1_000, hosts: [] });
    const certain = words[4] === CERTAIN_BUG && { isCertain: true };
    byName.set(name, { ...first, ...certain, hosts: [...first.hosts, lanes[lane]!] });
  }
  const caveats = [...byName.values(), ...ofTimeline].sort((a, b) => a.atMs - b.atMs);
  return caveats.length > 0 ? { caveats } : {};
}
