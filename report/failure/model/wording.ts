/** Formats processes, durations and events consistently for all sections of a failure report. */

import {
  concat,
  isMessage,
  joinTexts,
  type Message,
  messageAt,
  msg,
  type Text,
} from '../../../core/base/errors/message.ts';
import { compact, maxBy, unique } from '../../../core/base/util/lists.ts';
import type { CauseLink } from '../../../core/result/failure-facts.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { formatPlainSeconds } from '../../../core/simulator/kernel/time.ts';
import { withoutNumbers } from '../../../core/trace/calls/fold.ts';
import { shortened } from '../../diagnosis/errors/error-text.ts';
import { formatHosts } from '../../summary/roles.ts';
import { describeRepeats } from '../repeats.ts';
import type { ReportFact } from './fact.ts';

const MAX_HOSTS = 4;
/** Errors are cut at different lengths, so two are the same if they share this much. */
const MIN_QUOTE_LENGTH = 60;

/** The format of the checks: `10 s`, `11.217 s`. */
export function duration(ms: number): string {
  return formatPlainSeconds(ms * 1_000);
}

/** `DataNode on d1, d2`. Either part may be empty. */
export function roleOn(role: string, hosts: readonly string[]): Text {
  const where = formatHosts(unique(hosts), MAX_HOSTS);
  return role && where ? msg`[report-role-on] ${role} on ${where}` : role || where;
}

export function joinNotes(...notes: (Text | false | undefined)[]): Text | undefined {
  return joinTexts(compact(notes), ' ') || undefined;
}

/**
 * Formats a timeout with its property. It says "based on" because the two can differ: HDFS, for example, adds 5 s for
 * each DataNode in a pipeline.
 */
export function limitNote(key: string | undefined, limitMs: number): Text | undefined {
  if (!key) return undefined;
  return limitMs === 0
    ? msg`[report-no-limit] (${key} sets no limit)`
    : msg`[report-limit] (${duration(limitMs)}, based on ${key})`;
}

export function eventFact(link: CauseLink, hosts = [link.host]): ReportFact {
  const who = roleOn(link.process, hosts);
  const sentence = messageAt(link, 'sentence');
  const timeout = timeoutOf(link);
  const propertyNote = timeout ? limitNote(timeout.key, timeout.ms) : link.key && `(${link.key})`;

  return {
    kind: timeout ? 'timeout' : 'event',
    text: who ? concat`${who}: ${sentence}` : sentence,
    note: joinNotes(propertyNote, describeRepeats(link)),
    // Omit a time of 0, as for a setting from the cluster file.
    atMs: link.timeMs || undefined,
    place: link.place,
  };
}

/** Identifies an event for deduplication, since several sections of a failure may contain it. */
export function eventKey({ timeMs, host, process, sentence }: CauseLink): string {
  return `${timeMs} ${host} ${process} ${sentence}`;
}

/**
 * Returns the message of a link's trace event; its code is the event's kind. The link's sentence always wraps that
 * message as its first parameter, even if no remarks follow.
 */
export function eventOf({ messages }: CauseLink): Message | undefined {
  const event = messages?.sentence?.facts[0];
  return isMessage(event) ? event : undefined;
}

/** A timeout of 0 stands for a wait without a limit. */
export function longestTimeout(links: readonly CauseLink[], minMs = 0): CauseLink | undefined {
  const lengthMs = (link: CauseLink) => timeoutOf(link)!.ms || Number.POSITIVE_INFINITY;
  return maxBy(
    links.filter((link) => link.key && timeoutOf(link) && lengthMs(link) >= minMs),
    lengthMs,
  );
}

function timeoutOf(link: CauseLink): { key: string; ms: number } | undefined {
  const event = eventOf(link);
  if (event?.code !== EVENT_KIND.timeout) return undefined;
  return { key: link.property ?? String(event.facts.key ?? ''), ms: Number(event.facts.ms) };
}

/** Like `roleOn`, but prefixes several hosts with "each", so that a singular verb can follow. */
export function eachRoleOn(role: string, hosts: readonly string[]): Text {
  const who = roleOn(role, hosts);
  return unique(hosts).length > 1 ? msg`[report-each] each ${who}` : who;
}

/** Whether `text` contains the error's message, ignoring numbers and a prefix such as the exception class. */
export function quotes(text: string, error: string): boolean {
  const message = withoutNumbers(shortened(error).replace(/^[\w.$]+: /, ''));
  return withoutNumbers(text).includes(message.slice(0, MIN_QUOTE_LENGTH));
}
