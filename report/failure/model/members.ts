/** Describes real processes for a failure report: each one's state, the evidence for it, and its last output. */

import { concat, english, msg, type Text } from '../../../core/base/errors/message.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { MemberResult } from '../../../core/result/result.ts';
import { describeEnding } from './daemons.ts';
import type { ReportFact } from './fact.ts';
import { roleOn } from './wording.ts';

const MAX_SHOWN_MEMBERS = 9;
const MAX_QUOTE_LENGTH = 70;

/** The first few processes are always shown, because a run with real processes cannot be repeated with `-v`. */
export function memberFacts(members: readonly MemberResult[]): ReportFact[] {
  // Members usually fail alike, so the last output of one is enough.
  const firstCrashed = members.find(({ exit }) => exit && exit.code !== 0 && !exit.signal);

  return members.flatMap((member, position) => {
    const isDetail = position >= MAX_SHOWN_MEMBERS;
    const output = outputFact(member, isDetail);
    const whole = output && { ...output, gist: undefined, isDetail: false, isWhole: true };
    if (member !== firstCrashed)
      return compact([stateFact(member, isDetail), complaintFact(member, isDetail), output]);

    const isInOutput = member.output.some((line) => line.includes(member.complaint ?? ''));
    return compact([
      stateFact(member, isDetail),
      !isInOutput && complaintFact(member, false),
      whole,
    ]);
  });
}

function stateFact(member: MemberResult, isDetail: boolean): ReportFact {
  const { host, role, exit, evidence } = member;
  const head = concat`${roleOn(role, [host])} ${exit ? describeEnding(exit) : describeState(member)}`;
  const quote = quotedEvidence(member);
  if (!quote) return { kind: 'member', isDetail, text: head };

  const isError = evidence?.source === 'failed';
  const gist = evidence?.source === 'printed' ? withLogLine(head, quote) : undefined;
  return {
    kind: 'member',
    isDetail,
    text: concat`${head}: ${quote}`,
    gist,
    ...(isError && { isWhole: true }),
  };
}

/** It takes the place of the last line, which is usually routine. */
function complaintFact(member: MemberResult, isDetail: boolean): ReportFact | undefined {
  const { host, role, complaint } = member;
  if (complaint === undefined) return undefined;

  const head = msg`[report-printed] ${roleOn(role, [host])} printed`;
  return { kind: 'error', isDetail, text: concat`${head}: ${complaint.trim()}` };
}

function outputFact(member: MemberResult, isDetail: boolean): ReportFact | undefined {
  const { host, role, output } = member;
  const lastLine = output.at(-1)?.trim();
  if (lastLine === undefined) return undefined;

  const head = msg`[report-printed] ${roleOn(role, [host])} printed`;
  return {
    kind: 'member',
    isDetail: isDetail || lastLine === quotedEvidence(member) || member.complaint !== undefined,
    text: concat`${head}:\n${output.join('\n')}`,
    gist: withLogLine(head, lastLine),
  };
}

/** The line or response that shows the state of a running process, or ''. */
function quotedEvidence({ exit, evidence }: MemberResult): string {
  return evidence && !exit ? evidence.text.trim() : '';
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
