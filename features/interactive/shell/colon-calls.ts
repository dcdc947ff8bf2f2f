/** `:calls`: reads its filters, and formats the folded calls. */

import { concat, msg, type Text } from '../../../core/base/errors/message.ts';
import { findHostByName } from '../../../core/plugin/values/names.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import type { RecentCalls } from '../../../core/runner/modes/recent-calls.ts';
import { CALL_OUTCOMES, type CallFilter } from '../../../core/trace/calls/filter.ts';
import type { FoldedCall } from '../../../core/trace/calls/fold.ts';
import {
  formatOutcome,
  formatParty,
  formatPlace,
  formatRequest,
} from '../../../report/failure/calls.ts';
import { sanitizeLine } from '../../../report/text/clean.ts';
import { type Style, styled } from '../../../report/text/style.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { padStart } from '../../../report/text/width.ts';
import { type ColonCommand, type ColonContext, throwUsage } from './colon-command.ts';

const DEFAULT_ROWS = 20;
const MAX_LISTED_METHODS = 15;

export const CALLS_COMMAND: ColonCommand = {
  name: 'calls',
  usage: ':calls [m2] [failed] [20]',
  about: msg`[show-last-calls] Show the last calls, optionally of a host, role, method, /path or outcome`,
  read(argument, context) {
    const words = argument === '' ? [] : argument.split(/\s+/);
    const countWord = words.find((word) => /^\d+$/.test(word));

    let filter: CallFilter = {};
    for (const word of words.filter((candidate) => candidate !== countWord)) {
      const part = filterOf(word, context);
      if (Object.keys(part).some((field) => field in filter))
        throwUsage(
          this,
          msg`[one-filter-of-a-kind] takes one filter of each kind; \`${word}\` is a second`,
        );
      filter = { ...filter, ...part };
    }

    return {
      kind: 'request',
      request: { kind: 'calls', filter, count: Number(countWord ?? DEFAULT_ROWS) },
    };
  },
};

/**
 * Parses one filter. Without a prefix such as `role=`, a word that is no known host, outcome, path or role is a method
 * name.
 */
function filterOf(word: string, { hosts, words }: ColonContext): CallFilter {
  const [, field, value = ''] = /^(from|to|host|role|method|path)=(.+)$/.exec(word) ?? [];
  if (field) return { [field]: findHostByName(value, hosts) ?? value };
  const host = findHostByName(word, hosts);
  const outcome = CALL_OUTCOMES.find((name) => name === word);
  if (host !== undefined) return { host };
  if (outcome) return { outcome };
  if (word === 'failed') return { failed: true };
  if (word.startsWith('/')) return { path: word };
  return Object.hasOwn(words.roles, word) ? { role: word } : { method: word };
}

export function formatRecentCalls(
  { folds, earlier, methods, dropped }: RecentCalls,
  style: Style,
): Text[] {
  const notes: Text[] = [];
  if (dropped) {
    const until = formatTimestamp(dropped.untilMs);
    notes.push(msg`[calls-dropped] the log has dropped ${dropped.calls} calls up to ${until} s`);
  }
  if (earlier > 0)
    notes.push(msg`[calls-earlier] earlier rows: ${earlier}; add a number to see more`);

  if (methods.length === 0) notes.push(msg`[no-calls-yet] there have been no calls`);
  else if (folds.length === 0) {
    const methodList = formatList(methods, 'and', MAX_LISTED_METHODS);
    notes.push(msg`[no-call-matches] no call matches; the methods so far are ${methodList}`);
  }

  const timeWidth = Math.max(...folds.map(({ last }) => formatTimestamp(last.startMs).length));
  return [
    ...notes.map((note) => styled(style.dim, note)),
    ...folds.map((fold) => formatFold(fold, timeWidth, style)),
  ];
}

function formatFold({ call, last, count }: FoldedCall, timeWidth: number, style: Style): Text {
  const time = style.dim(`${padStart(formatTimestamp(last.startMs), timeWidth)} s`);
  const request = sanitizeLine(
    `${formatParty(last.from)} → ${formatParty(last.to)}: ${formatRequest(last)}`,
  );
  const text = formatOutcome({ ...last, ...(last.error && { error: sanitizeLine(last.error) }) });
  const colour = outcomeColour(last, style);
  const outcome = last.isNotification ? '' : concat`: ${styled(colour, text)}`;

  const since = formatTimestamp(call.startMs);
  const repetitions =
    count > 1
      ? concat` ${styled(style.dim, msg`[times-since] (${count} times since ${since} s)`)}`
      : '';
  const place = last.place ? `   ${style.dim(formatPlace(last.place))}` : '';
  return concat`${time}  ${request}${outcome}${repetitions}${place}`;
}

function outcomeColour({ outcome }: FoldedCall['last'], style: Style) {
  if (outcome === 'answered') return style.dim;
  return outcome === 'pending' ? style.yellow : style.red;
}
