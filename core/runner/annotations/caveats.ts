/** Collects the points at which the real software may behave differently from the simulation. */

import {
  codesIn,
  isMessage,
  messageFromNotes,
  msg,
  render,
  type Text,
} from '../../base/errors/message.ts';
import { groupBy } from '../../base/util/lists.ts';
import { IGNORED_BY_SOME } from '../../result/caveats.ts';
import type { CaveatResult, ScenarioResult } from '../../result/result.ts';
import { CAPPED_TAG } from '../../simulator/host/records/capped.ts';
import { CERTAIN_BUG, LENIENT } from '../../simulator/host/records/caveat.ts';
import { DIAGRAM_TAG } from '../../simulator/host/records/diagram.ts';
import { HIT_CALL_TAG } from '../../simulator/host/records/hit-call.ts';
import { OBSERVATION_TAG } from '../../simulator/host/records/observations.ts';
import { OPENED_PORT_TAG } from '../../simulator/host/records/opened-ports.ts';
import { OPTIONAL_SYNC_TAG } from '../../simulator/host/records/optional-syncs.ts';
import { RAN_OUT_TAG } from '../../simulator/host/records/timeout.ts';
import { TEAR_TAG } from '../../simulator/host/records/torn-writes.ts';
import type { Annotation } from '../../simulator/kernel/trace.ts';

const WORD_INDEX = { program: 3, qualifier: 4, doubt: 5 };

/** Every annotation that starts with none of these tags is read as a caveat, so a new tag must be added here. */
const OTHER_TAGS = [
  CAPPED_TAG,
  DIAGRAM_TAG,
  HIT_CALL_TAG,
  OBSERVATION_TAG,
  OPENED_PORT_TAG,
  OPTIONAL_SYNC_TAG,
  RAN_OUT_TAG,
  TEAR_TAG,
];

export function collectCaveats(
  annotations: readonly Annotation[],
  lanes: readonly string[],
  timelineCaveats: readonly CaveatResult[],
): Pick<ScenarioResult, 'caveats'> {
  const caveatReports = annotations.filter(({ words }) => !OTHER_TAGS.includes(words[0]!));
  const hostCaveats = groupBy(caveatReports, ({ words: [, name] }) => name!).map((reports) =>
    merge(reports, lanes),
  );
  const caveats = [...hostCaveats, ...timelineCaveats].sort((a, b) => a.atMs - b.atMs);
  return caveats.length > 0 ? { caveats } : {};
}

/**
 * Merges the annotations of one caveat from all hosts. `recordCaveat` writes their words: the kind, name, English text
 * and program, then those of `qualifiersOf`, and the translatable message.
 */
function merge(occurrences: readonly Annotation[], lanes: readonly string[]): CaveatResult {
  const { time, words } = occurrences[0]!;
  const [kind, name, text, program] = words as [CaveatResult['kind'], string, string, string];
  const hostsOf = (reports: readonly Annotation[]) => reports.map(({ lane }) => lanes[lane]!);
  const programOf = (report: Annotation) => report.words[WORD_INDEX.program]!;
  const programs = groupBy(occurrences, programOf).map((reports) => ({
    program: programOf(reports[0]!),
    hosts: hostsOf(reports),
  }));
  const message = withExtent(messageFromNotes(words, text));
  const doubt = kind === 'not-modelled' && (words[WORD_INDEX.doubt] as CaveatResult['doubt']);

  return {
    ...render({
      kind,
      name,
      text: message,
      program,
      atMs: time / 1_000,
      hosts: hostsOf(occurrences),
    }),
    ...(occurrences.some((report) => report.words[WORD_INDEX.qualifier] === CERTAIN_BUG) && {
      isCertain: true,
    }),
    ...(words[WORD_INDEX.qualifier] === LENIENT && { isLenient: true }),
    ...(doubt && { doubt }),
    ...(programs.length > 1 && { programs }),
  };
}

/** Rewords the caveat for a property that only some programs ignore, since "not modelled" would overstate it. */
function withExtent(text: Text): Text {
  if (!isMessage(text) || !codesIn(text).includes(IGNORED_BY_SOME)) return text;
  // The facts are the two values in `NAME is not modelled: WHAT` (see `describeCaveat`).
  return msg`[partly-modelled] ${text.facts[1]} is modelled, with an exception: ${text.facts[2]}`;
}
