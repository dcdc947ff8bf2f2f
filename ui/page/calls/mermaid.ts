/** Writes rows of a sequence diagram in Mermaid's syntax. */

import type { ShortHostNames } from '../../../core/base/util/host-names.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { t } from '../language/language.ts';
import { type CallEntry, lifelinesOf } from './entries.ts';
import type { Lifeline } from './lifelines.ts';
import type { DiagramRow } from './rows.ts';
import { describeArguments, describeReturned } from './values.ts';
import {
  describeNote,
  describeOutcome,
  describeParty,
  describeRepeats,
  describeRequest,
  describeResult,
  describeRowInFull,
} from './wording.ts';

/** With these limits, a diagram stays below the 50,000 characters that Mermaid renders by default. */
export const MAX_MERMAID_ROWS = 120;
const MAX_TEXT_LENGTH = 140;

/** Characters that need no escaping. Any other might end a statement, or begin a comment, a directive or markup. */
const PLAIN = /[\p{L}\p{N} .,/_()×=-]/u;

export function toMermaid(
  rows: readonly DiagramRow[],
  lifelines: readonly Lifeline[],
  names: ShortHostNames,
): string {
  const used = new Set(rows.flatMap(({ entry }) => lifelinesOf(entry)));
  const shown = lifelines.filter((line) => used.has(line));
  // Names can be keywords or contain any character, so participants get ids.
  const idOf = (line: Lifeline) => `P${shown.indexOf(line) + 1}`;
  const labels =
    shown.length > 0 ? shown.map((line) => describeParty(line, names)) : [t('Cluster')];
  const allParticipants = labels.length === 1 ? 'P1' : `P1,P${labels.length}`;
  const statements = rows.flatMap((row) => {
    const { entry } = row;
    if (entry.kind === 'call' && entry.members) {
      // A Mermaid message has one sender and one receiver, so a bundle becomes a note across its lifelines.
      const bundleLifelines = lifelinesOf(entry);
      const ids = shown.filter((line) => bundleLifelines.includes(line)).map(idOf);
      return `Note over ${ids[0]},${ids.at(-1)}: ${escaped(describeRowInFull(row, names), 2 * MAX_TEXT_LENGTH)}`;
    }
    if (entry.kind === 'call')
      return messagesOf(row, entry, idOf(entry.caller), idOf(entry.callee), names);

    const text = compact([describeNote(entry, names), describeRepeats(row)]).join(' ');
    if ('on' in entry) return `Note over ${idOf(entry.on)}: ${escaped(text)}`;
    return `Note over ${allParticipants}: ${escaped(`${formatTimestamp(row.timeMs)} s ${text}`)}`;
  });

  const participants = labels.map((label, at) => `participant P${at + 1} as ${escaped(label)}`);
  return `${['sequenceDiagram', ...participants, ...statements].join('\n  ')}\n`;
}

/**
 * The statements for one row of a call. A call may be split into a `request` row and an `end` row.
 *
 * The arrows are `->>` for a request, `-->>` for a reply, `--x` for an error reply and `--)` for a notification. A call
 * without a reply is a single arrow: `-)` while it is pending, and otherwise `-x`. If it is split, its end is a note.
 */
function messagesOf(
  row: DiagramRow,
  call: CallEntry,
  caller: string,
  callee: string,
  names: ShortHostNames,
): string[] {
  const request = compact([
    describeRequest(call),
    describeArguments(row),
    describeRepeats(row),
  ]).join(' ');
  const result =
    compact([describeReturned(row), describeResult(row, call, names)]).join(' ') ||
    describeOutcome(call);
  const sent = `${caller}->>${callee}: ${escaped(request)}`;

  if (call.isNotification) return [`${caller}--)${callee}: ${escaped(request)}`];
  if (row.part === 'request') return [sent];
  if (call.outcome === 'answered' || call.outcome === 'error') {
    const reply = `${callee}${call.outcome === 'error' ? '--x' : '-->>'}${caller}`;
    if (row.part === 'end') return [`${reply}: ${escaped(`${call.method} ${result}`)}`];
    return [sent, `${reply}: ${escaped(result)}`];
  }
  if (row.part === 'end') return [`Note over ${caller}: ${escaped(`${call.method} ${result}`)}`];

  const arrow = call.outcome === 'pending' ? '-)' : '-x';
  return [`${caller}${arrow}${callee}: ${escaped(`${request} (${result})`)}`];
}

function escaped(text: string, maxLength = MAX_TEXT_LENGTH): string {
  let output = '';
  for (const character of text.replace(/\s+/g, ' ').trim()) {
    if (output.length >= maxLength) return `${output}…`;
    output += PLAIN.test(character) ? character : `#${character.codePointAt(0)};`;
  }
  return output || '-';
}
