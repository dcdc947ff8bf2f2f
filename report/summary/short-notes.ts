/** The notes of a run without `--verbose`: those of one kind share a line. */

import { english, isMessage } from '../../core/base/errors/message.ts';
import { groupBy, unique } from '../../core/base/util/lists.ts';
import { IGNORED_BY_SOME, mapCaveatHosts } from '../../core/result/caveats.ts';
import type { LocatedNote, Note } from '../../core/result/note.ts';
import type { CaveatResult } from '../../core/result/result.ts';
import { withNotes } from '../../core/result/stored-notes.ts';
import {
  formatCaveat,
  MAX_LISTED,
  type NoteLine,
  runNotes,
  shownCaveats,
  shownNotes,
  toNoteLine,
} from '../outcome.ts';
import type { RunInfo, ScenarioReport } from '../reporter.ts';
import { formatHosts } from './roles.ts';

const IN_RELEASE = 'in-release';

export function shortNotes(
  scenario: ScenarioReport,
  isNoted: RunInfo['isNotedFor'] = () => false,
): NoteLine[] {
  const locatedNotes = shownNotes(scenario);
  const newCaveats = shownCaveats(scenario).filter((caveat) => !isNoted(caveat, scenario));
  return [
    ...groupBy(locatedNotes, kindOfNote).map(sharedLine),
    ...groupBy(newCaveats, kindOfCaveat).map((group) => ({
      text: textOfCaveats(group),
      at: undefined,
    })),
    ...runNotes({ ...withNotes(scenario, []), waived: [], caveats: [], assumptions: [] }, false),
  ];
}

function kindOfNote({ code, message, hint = '', waiver }: Note): string {
  return `${code} ${english(message)} ${waiver?.because ?? english(hint)}`;
}

function sharedLine([first, ...others]: readonly LocatedNote[]): NoteLine {
  const places = others.map(({ at }) => `${at.file}:${at.line}`);
  const note = toNoteLine(first!);
  if (places.length === 0) return note;
  return { ...note, text: `${note.text} (also at ${unique(places).join(', ')})` };
}

/** What follows from something that is not modelled, such as `the real daemon may work in another way`. */
export function consequenceOf({ kind, messages }: CaveatResult) {
  // `facts[2]` is the second value in `NAME is not modelled: WHAT` (see `describeCaveat`).
  const consequence = kind === 'not-modelled' ? messages?.text?.facts[2] : undefined;
  return isMessage(consequence) ? consequence : undefined;
}

/** The key by which caveats share a line: the code of their consequence. A caveat without one stands alone. */
function kindOfCaveat(caveat: CaveatResult): string {
  const consequence = consequenceOf(caveat);
  // The differences of a release begin alike, but have nothing else in common.
  const isShared = consequence !== undefined && consequence.code !== IN_RELEASE;
  return isShared ? consequence.code : `${caveat.kind} ${caveat.name}`;
}

function textOfCaveats(caveats: readonly CaveatResult[]): string {
  const first = caveats[0]!;
  if (caveats.length === 1)
    return formatCaveat(mapCaveatHosts(first, (hosts) => [formatHosts(hosts.toSorted())]));
  const more = caveats.length > MAX_LISTED ? ` and ${caveats.length - MAX_LISTED} more` : '';
  const names = caveats.slice(0, MAX_LISTED).map(({ name }) => name);
  const [consequence, ...others] = unique(caveats.map((caveat) => consequenceOf(caveat)?.english));
  const leadIn = others.length > 0 ? `. For ${first.name},` : ':';
  const extent =
    kindOfCaveat(first) === IGNORED_BY_SOME ? 'modelled, with exceptions' : 'not modelled';
  return `${names.join(', ')}${more} are ${extent}${leadIn} ${consequence}`;
}
