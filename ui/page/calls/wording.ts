/** The texts of a sequence diagram, for the screen, screen readers and Mermaid. */

import type { ShortHostNames } from '../../../core/base/util/host-names.ts';
import { compact, groupBy, unique, uniqueBy } from '../../../core/base/util/lists.ts';
import type { LoggedCall } from '../../../core/result/call-log.ts';
import { resultKey } from '../../../core/trace/calls/fold.ts';
import { formatRanges } from '../../../report/chart/host-groups.ts';
import { formatOutcome } from '../../../report/failure/calls.ts';
import { formatTimestamp, humanDuration } from '../../../report/text/units.ts';
import { t, translate } from '../language/language.ts';
import { describeState } from '../picture/playback.ts';
import { hasStalled, isUneventful } from './bundles.ts';
import { type CallEntry, type DiagramEntry, membersOf } from './entries.ts';
import type { DiagramRow } from './rows.ts';
import { describeArguments, describeReturned } from './values.ts';

export function describeParty(
  { host, role }: { readonly host: string; readonly role?: string | undefined },
  names: ShortHostNames,
): string {
  return host === '' ? t('no server') : compact([names.of(host), role]).join(' ');
}

/** The callers and the callees. In a bundle, each side has one role, but may have several hosts. */
export function describeParties(call: CallEntry, names: ShortHostNames): string {
  const describe = (side: 'caller' | 'callee') => {
    const hosts = unique(membersOf(call).map((member) => member[side].host));
    return hosts.length === 1
      ? describeParty(call[side], names)
      : `${formatRanges(hosts.map(names.of).sort())} ${call[side].role}`;
  };
  return `${describe('caller')} → ${describe('callee')}`;
}

export function describeRequest({ method, paths }: LoggedCall): string {
  return [method, ...paths].join(' ');
}

export function describeOutcome(call: LoggedCall): string {
  return call.isNotification ? t('notification') : translate(formatOutcome(call));
}

/** What a row adds to the name of its call. Empty if there is nothing to say, as for a quick answer. */
export function describeResult(
  { part, timeMs, isFolded }: DiagramRow,
  call: CallEntry,
  names: ShortHostNames,
): string {
  if (part === 'request') return '';
  if (part === 'end') return describeOutcomeAfter(call, timeMs);
  if (call.members)
    return call.bundle?.kind === 'quorum'
      ? describeExceptions(call.members, names)
      : describeOutage(call.members);
  if (isFolded) return call.outcome === 'answered' ? '' : describeOutcome(call);
  return isUneventful(call) ? '' : describeEnd(call);
}

/** The servers of a quorum call that failed or stalled. */
function describeExceptions(calls: readonly CallEntry[], names: ShortHostNames): string {
  const exceptions = calls.filter((call) => !isUneventful(call));
  return groupBy(exceptions, resultKey)
    .map((alike) => {
      const hosts = alike.map(({ callee }) => callee.host);
      const outcome = alike.length === 1 ? describeEnd(alike[0]!) : describeOutcome(alike[0]!);
      return `${formatRanges(hosts.map(names.of))}: ${outcome}`;
    })
    .join('; ');
}

function describeOutage(calls: readonly CallEntry[]): string {
  return uniqueBy(calls, resultKey).map(describeOutcome).join('; ');
}

function describeEnd(call: CallEntry): string {
  return hasStalled(call) ? describeOutcomeAfter(call, call.endMs!) : describeOutcome(call);
}

function describeOutcomeAfter(call: CallEntry, endMs: number): string {
  const time = describeDuration(endMs - call.startMs);
  return t('{outcome}, after {time}', { outcome: describeOutcome(call), time });
}

/** Most calls take less than the hundredth of a second that `humanDuration` can show. */
export function describeDuration(ms: number): string {
  return ms < 100 ? `${ms.toFixed(1)} ms` : humanDuration(ms);
}

export function describeNote(
  entry: Exclude<DiagramEntry, CallEntry>,
  names: ShortHostNames,
): string {
  if (entry.kind === 'state') return describeState(entry.span);
  const title = names.inText(translate(entry.text));
  if (entry.kind === 'fault') return t('fault: {title}', { title });
  if (entry.kind === 'healed') return t('healed: {title}', { title });
  return entry.kind === 'failure' ? t('failure: {title}', { title }) : title;
}

/** `×120`, for a row that stands for its repeats. */
export function describeRepeats({ series, isFolded, part }: DiagramRow): string {
  if (!series || !isFolded) return '';
  return part === 'last' ? t('last of {count}', { count: series.length }) : `×${series.length}`;
}

/** Says how many calls an entry stands for. Empty for a single one. */
export function describeBundle({ members, bundle }: CallEntry): string {
  if (!members) return '';
  const count = members.length;
  if (bundle?.kind === 'quorum') return t('{count} servers', { count });
  return t('×{count} until {time} s', { count, time: formatTimestamp(members.at(-1)!.timeMs) });
}

export function describeRowInFull(row: DiagramRow, names: ShortHostNames): string {
  const { entry } = row;
  const repeats = describeRepeats(row);

  if (entry.kind !== 'call') {
    const who = 'on' in entry && `${describeParty(entry.on, names)}:`;
    return compact([who, describeNote(entry, names), repeats]).join(' ');
  }

  const returned = describeReturned(row);
  return compact([
    `${describeParties(entry, names)}:`,
    describeRequest(entry),
    describeArguments(row),
    returned && `⇒ ${returned}`,
    entry.members && `(${describeBundle(entry)})`,
    repeats,
    describeResult(row, entry, names),
  ]).join(' ');
}
