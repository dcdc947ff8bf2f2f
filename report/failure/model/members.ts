/** Describes real processes for a failure report: each one's state, the evidence for it, and its last output. */

import { concat, english, msg, type Text } from '../../../core/base/errors/message.ts';
import type { MemberResult } from '../../../core/result/result.ts';
import { describeEnding } from './daemons.ts';
import type { Priority, ReportFact } from './fact.ts';
import { roleOn } from './wording.ts';

const MAX_ESSENTIAL_MEMBERS = 9;
const MAX_QUOTE_LENGTH = 70;

/** The first few processes are essential facts, because a run with real processes cannot be repeated with `-v`. */
export function memberFacts(members: readonly MemberResult[]): ReportFact[] {
  return members.flatMap((member, at): ReportFact[] => {
    const { host, role, exit, evidence, output } = member;
    const priority: Priority = at < MAX_ESSENTIAL_MEMBERS ? 'essential' : 'detail';
    const who = roleOn(role, [host]);
    const quote = exit ? '' : (evidence?.text.trim() ?? '');
    const head = concat`${who} ${exit ? describeEnding(exit) : describeState(member)}`;
    const state: ReportFact = {
      kind: 'member',
      priority,
      text: quote ? concat`${head}: ${quote}` : head,
      gist: quote && evidence?.source === 'printed' ? withLogLine(head, quote) : undefined,
    };

    const last = output.at(-1)?.trim();
    if (last === undefined) return [state];

    const printed = msg`[report-printed] ${who} printed`;
    return [
      state,
      {
        kind: 'member',
        priority: last === quote ? 'detail' : priority,
        text: concat`${printed}:\n${output.join('\n')}`,
        gist: withLogLine(printed, last),
      },
    ];
  });
}

function describeState({ state, isPaused, evidence }: MemberResult): Text {
  const remarks = {
    printed: '',
    answered: msg`[report-poll-answered] , answered`,
    failed: msg`[report-poll-failed] , poll failed`,
    timeout: msg`[report-poll-timed-out] , poll timed out`,
  };
  const paused = isPaused ? msg`[paused] , paused` : '';
  return concat`${msg`[report-is] is ${state}`}${paused}${remarks[evidence?.source ?? 'printed']}`;
}

/** Keeps the end of a long log line, since it begins with a timestamp. */
function withLogLine(head: Text, line: string): string {
  const isLong = line.length > MAX_QUOTE_LENGTH;
  return `${english(head)}: ${isLong ? `…${line.slice(-MAX_QUOTE_LENGTH)}` : line}`;
}
