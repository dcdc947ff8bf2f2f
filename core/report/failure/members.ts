/** The rows of a failure that show real processes: their states, the evidence for those, and their last output. */

import type { MemberResult } from '../../scenario/result.ts';
import { sanitizeLine } from '../text/clean.ts';
import type { Style } from '../text/style.ts';
import { truncate } from '../text/width.ts';
import { firstLines, type LabelledRow, type Part, ROOM, wholePart } from './screen.ts';

const MAX_MEMBERS_ON_SCREEN = 9;
const MIN_QUOTE_LENGTH = 20;

/** For the whole report. */
export function memberRows(members: readonly MemberResult[], style: Style): LabelledRow[] {
  const states = members.map(
    (member) => describeState(member) + sanitizeLine(quotedEvidence(member)),
  );
  const printed = members
    .filter(({ output }) => output.length > 0)
    .flatMap((member) => [style.dim(`${nameOf(member)}:`), ...member.output.map(sanitizeLine)]);
  return [
    ['members', states],
    ['output', printed],
  ];
}

/** For the short report, with one row for each member. */
export function memberParts(members: readonly MemberResult[]): Part[] {
  const states = members.map((member) => {
    const [head, quote] = [describeState(member), quotedEvidence(member)];
    return member.evidence?.source === 'printed'
      ? withLogLine(head, quote)
      : truncate(head + sanitizeLine(quote), ROOM);
  });
  const printed = members.flatMap((member) => {
    const last = member.output.at(-1);
    const isNew = last !== undefined && last !== quotedEvidence(member);
    return isNew ? withLogLine(`${nameOf(member)}: `, last) : [];
  });
  return [
    wholePart('members', firstLines(states, MAX_MEMBERS_ON_SCREEN)),
    wholePart('output', firstLines(printed, MAX_MEMBERS_ON_SCREEN)),
  ];
}

function nameOf({ host, role }: MemberResult): string {
  return `${host} ${role}`;
}

/** Ends with a colon if there is evidence to quote. */
function describeState(member: MemberResult): string {
  const { state, isPaused, exit, evidence } = member;
  if (exit) return `${nameOf(member)} ${describeExit(exit)}`;
  const remarks = {
    printed: '',
    answered: ', answered',
    failed: ', poll failed',
    timeout: ', poll timed out',
  };
  const remark = remarks[evidence?.source ?? 'printed'];
  return `${nameOf(member)} ${state}${isPaused ? ' (paused)' : ''}${remark}${evidence?.text ? ': ' : ''}`;
}

function describeExit({ code, signal }: NonNullable<MemberResult['exit']>): string {
  if (signal === 'POWER') return 'lost power';
  return signal === '' ? `exited with status ${code}` : `ended by SIG${signal}`;
}

function quotedEvidence({ exit, evidence }: MemberResult): string {
  return exit ? '' : (evidence?.text ?? '');
}

/** Keeps the end of a long log line, since it begins with a timestamp. */
function withLogLine(head: string, quote: string): string {
  const text = sanitizeLine(quote).trim();
  const room = Math.max(MIN_QUOTE_LENGTH, ROOM - head.length);
  return head + (text.length > room ? `…${text.slice(1 - room)}` : text);
}
