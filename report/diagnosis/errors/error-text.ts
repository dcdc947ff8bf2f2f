/** Picks the error out of a log, the output of a command, or a stack. */

import { ADDRESS_IN_TEXT } from '../../../core/base/util/host-names.ts';
import { unique } from '../../../core/base/util/lists.ts';
import { hasToken } from '../../../core/base/util/tokens.ts';
import {
  type LogWarning,
  WARNING_LEVEL,
} from '../../../core/simulator/host/records/log-warnings.ts';
import { messageSignature } from '../../../core/timeline/workloads/error-messages.ts';

export interface ErrorText {
  readonly time: number;
  /** The one line that says most. */
  readonly message: string;
  /** All lines of the error, and of the errors that it led to. */
  readonly text: string;
}

/** A line that starts with an exception's class, such as `Caused by: java.io.IOException: …`. */
const EXCEPTION = /^(?:Caused by: |Exception in thread "\S+" )?[\w.$]*\w(?:Exception|Error)(?::|$)/;
/** The line break after `IOException:`, if a message follows and not a stack frame. */
const CLASS_ALONE = /((?:Exception|Error)\)?:)[ \t]*\n\s*(?!\s|at )/g;
const SEVERE = /\b(?:ERROR|FATAL)\b|\wException\b/;
/** A log line's prefix: `DATE TIME WARN logger: ` (Hadoop) or `DATE TIME [myid:1] - WARN [thread] - ` (ZooKeeper). */
const LOG_HEAD = /^[\d-]+ [\d:,]+ (?:\[myid:[^\]]*\] - )?[A-Z]+ +(?:\[.*?\] - |\S+: )/;
const INFO_LINE = /^[\d-]+ [\d:,]+ (?:\[myid:[^\]]*\] - )?INFO .*$/gm;
const SILENT_PEER =
  /Connect(?:ion)?(?:Loss|Exception| refused| reset)|Time(?:d )?out(?:Exception|\b)|NoRouteToHost|EOFException|EndOfStream|SessionExpired|Broken pipe|Socket closed/i;
/** What healthy daemons answer or log while their service has no leader. */
const NO_LEADER = /ZooKeeperServer not running|StandbyException|any valid remote NN/;
/** A line of output that looks like an error. The last alternative matches prefixes such as `ls: ` and `-bash: `. */
const ERROR_LINE =
  /exception|error|fail|cannot|denied|\bno[t ]|invalid|unknown|unrecognized|exceed|unable|beyond|insufficient|^-?[a-z]\w+: /i;
/** The first line of a tool's help. */
const USAGE_HEADING = /^\s*(?:usage:|valid .* are:$)/i;
/** An error that a later command of a script prints after the help of an earlier one. */
const NAMED_ERROR = /^(?:-?[a-z][\w.-]*: |\S*Exception\b|ERROR\b|Error\b|FATAL\b)/;
const DOTTED_NAME = /[\w-]+(?:\.[a-z][\w-]*){2,}/g;
/** Captures the file and line of `at f (FILE:7:35)` or `at FILE:7:35`, without any `?query` after the file. */
const STACK_FRAME = /^\s+at (?:async )?(?:.*? \()?(.+?)(?:\?.*?)?:(\d+):\d+\)?$/gm;
/** Includes the slash before a Windows drive. */
const FILE_URL_PREFIX = /^file:\/\/(\/(?=\w:))?/;
const EXCEPTION_INTRODUCTION = /^Caused by: |^.*Unhandled Java exception: (?:[\w.]+\([\w.$]+\): )?/;
const EXCEPTION_PACKAGE = /\b(?:[a-z]\w*\.)+(?:\w+\$)?(?=\w+(?:Exception|Error)\b)/g;
const WRAPPING_EXCEPTIONS = /^(?:\w+Exception: )+(?=\w+Exception: )/;
export const HADOOP_WIKI_LINK = /; For more details see:.*/;
/** These ids tell a reader nothing, and push the hosts of a block past the end of the message. */
const BLOCK_POOL = /\bBP-[\d.-]+:(?=blk_)/g;
const DATANODE_WITH_STORAGE = /DatanodeInfoWithStorage\[([^,\]]+),[^\]]*\]/g;

/** Entries this close together belong to one attempt. */
const ATTEMPT_US = 500_000;
const MAX_MESSAGE_LENGTH = 240;
/** Leaves room on the screen for the line that names a property. */
const MAX_INTRODUCTION_LENGTH = 110;
const MAX_OUTPUT_LINES = 50;

/**
 * Whether the error says only that a peer did not answer or does not lead. The trace explains that better.
 *
 * Dotted names are ignored, so that a property such as `ipc.client.connect.timeout` is not mistaken for a timeout.
 */
export function isOfSilentPeer(message: string): boolean {
  return NO_LEADER.test(message) || SILENT_PEER.test(message.replace(DOTTED_NAME, ''));
}

/**
 * Returns the error of the last attempt: the severe entries within `ATTEMPT_US` of the last one. An attempt's first
 * exception causes the others, so the message is the first that is not about an unresponsive peer. Failing that, it is
 * the last exception, or else the attempt's headline.
 */
export function lastError(
  log: readonly LogWarning[],
  editedKeys: readonly string[] = [],
): ErrorText | undefined {
  const severe = log.filter(([, text]) => SEVERE.test(text) || !WARNING_LEVEL.test(text));
  const [time] = severe.at(-1) ?? [];
  if (time === undefined) return undefined;
  const attempt = severe.filter(([at]) => at >= time - ATTEMPT_US);
  const entries = wholeEntries(attempt).map(([, text]) => linesOf(text));
  const thrown = entries.flatMap((lines) => {
    const exception = innermostException(lines, editedKeys);
    return exception && exception !== lines[0] && isRemote(lines)
      ? withOrigin(exception, lines)
      : (exception ?? []);
  });
  const line =
    thrown.find((text) => !isOfSilentPeer(text)) ?? thrown.at(-1) ?? headline(entries[0]);
  return { time, message: shortened(line ?? ''), text: entries.flat().join('\n') };
}

export function lastWarning(log: readonly LogWarning[]): ErrorText | undefined {
  const [time, entry = ''] = wholeEntries(log).at(-1) ?? [];
  const lines = linesOf(entry);
  if (time === undefined) return undefined;
  return { time, message: shortened(headline(lines)), text: lines.join('\n') };
}

/** Every warning and error of a log. */
export function allErrors(
  log: readonly LogWarning[],
  editedKeys: readonly string[] = [],
): (ErrorText & { isSevere: boolean })[] {
  return wholeEntries(log).map(([time, text]) => {
    const lines = linesOf(text);
    const thrown = innermostException(lines.slice(1), editedKeys);
    // `Connection refused` alone does not say who called whom.
    const needsOrigin = thrown && (isOfSilentPeer(thrown) || isRemote(lines));
    const line = needsOrigin ? withOrigin(thrown, lines) : (thrown ?? lines[0]!);
    return { time, text, message: shortened(line), isSevere: SEVERE.test(text) };
  });
}

/** Whether an entry passes on the exception of a peer. On its own, `No space left` would blame the wrong host. */
function isRemote([first = '', ...rest]: readonly string[]): boolean {
  const [peer] = first.match(ADDRESS_IN_TEXT) ?? [];
  return peer !== undefined && rest.length > 0 && !rest.some((line) => line.includes(peer));
}

/** The first sentence of an entry says which call has failed. */
function withOrigin(exception: string, [first = '']: readonly string[]): string {
  return `${first.split('. ')[0]}: ${exception}`;
}

/** Rejoins entries that were logged line by line: a line without a level continues the entry of the same instant. */
function wholeEntries(log: readonly LogWarning[]): LogWarning[] {
  const entries: [time: number, text: string][] = [];
  for (const [time, text] of log) {
    const last = entries.at(-1);
    if (last?.[0] === time && !WARNING_LEVEL.test(text)) last[1] += `\n${text}`;
    else entries.push([time, text]);
  }
  return entries;
}

/** Returns the first line, except for a JVM that cannot start, which gives its reason on the second. */
function headline([first = '', second]: readonly string[] = []): string {
  return first.startsWith('Error occurred during') ? (second ?? first) : first;
}

/**
 * Returns the last exception in `lines`. If its message has several lines, appends the line that names an edited
 * property, or else the last line if the first ends with a colon.
 */
function innermostException(
  lines: readonly string[],
  editedKeys: readonly string[],
): string | undefined {
  const at = lines.findLastIndex((text) => EXCEPTION.test(text));
  const line = lines[at];
  if (line === undefined || at === lines.length - 1) return line;
  const message = lines.slice(at);
  const [lineWithKey] = editedKeys.flatMap(
    (key) => message.find((text) => hasToken(text, key)) ?? [],
  );
  if (lineWithKey && lineWithKey !== line)
    return `${introduction(shortened(line))} … ${lineWithKey}`;
  return line.endsWith(':') ? `${line} … ${listedErrors(message)}` : line;
}

/** The end of a message that is a list. If it has an error for each of several peers, none of them is left out. */
function listedErrors(message: readonly string[]): string {
  const lastList = message.slice(message.findLastIndex((line) => line.endsWith(':')) + 1);
  const ofPeers = lastList.filter((line) => line.search(ADDRESS_IN_TEXT) === 0);
  if (ofPeers.length < 2) return message.at(-1)!;

  return ofPeers
    .map((line) => line.replace(HADOOP_WIKI_LINK, '').split(': '))
    .map((clauses) => `${clauses[0]}: ${clauses.at(-1)}`)
    .join('; ');
}

function introduction(line: string): string {
  if (line.length <= MAX_INTRODUCTION_LENGTH) return line;
  return line.slice(0, line.lastIndexOf(' ', MAX_INTRODUCTION_LENGTH));
}

/** The times at which a log has this error. */
export function timesOf({ message }: ErrorText, log: readonly LogWarning[]): number[] {
  const isSame = (line: string) => messageSignature(shortened(line)) === messageSignature(message);
  return [...new Set(log.filter(([, text]) => linesOf(text).some(isSame)).map(([time]) => time))];
}

export function errorInOutput(
  output: string,
  time: number,
  maxLength = MAX_MESSAGE_LENGTH,
): ErrorText | undefined {
  const lines = errorLinesOf(output.replace(INFO_LINE, '')).slice(-MAX_OUTPUT_LINES);
  const line = lines.findLast((text) => text.includes('Exception')) ?? lines.at(-1);
  return line ? { time, message: shortened(line, maxLength), text: lines.join('\n') } : undefined;
}

/**
 * A tool that rejects its arguments says why, and then prints its help, which is full of words such as `fail`. Without
 * a reason that looks like an error, the heading of the help stands for it.
 */
function errorLinesOf(output: string): string[] {
  const errorsIn = (lines: string[]) =>
    linesOf(lines.join('\n')).filter((line) => ERROR_LINE.test(line));

  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const helpStart = lines.findIndex((line) => USAGE_HEADING.test(line));
  if (helpStart < 0) return errorsIn(lines);

  const laterErrors = lines
    .slice(helpStart)
    .filter((line) => NAMED_ERROR.test(line) && !USAGE_HEADING.test(line));
  const errors = errorsIn([...lines.slice(0, helpStart), ...laterErrors]);
  return errors.length > 0 ? errors : [lines[helpStart]!];
}

/** The first frame of a stack that is in one of these folders, and not in a package below it. */
export function placeInStack(stack: string, directories: readonly string[]) {
  for (const [, source = '', line] of stack.matchAll(STACK_FRAME)) {
    const file = source.startsWith('file:')
      ? decodeURIComponent(source).replace(FILE_URL_PREFIX, '')
      : source.replaceAll('\\', '/');
    const isIn = (directory: string) =>
      file.startsWith(directory) && !file.includes('node_modules/', directory.length);
    if (directories.some(isIn)) return { file, line: Number(line) };
  }
  return undefined;
}

/** The message of an exception may begin with a line break, which would leave its class alone on the first line. */
export function withMessageBesideClass(text: string): string {
  return text.replace(CLASS_ALONE, '$1 ');
}

function linesOf(text: string): string[] {
  const lines = withMessageBesideClass(text).split('\n');
  return lines.map((line) => line.replace(LOG_HEAD, '').trim());
}

/** Drops the packages of exceptions, and the exceptions that only wrap another. */
export function shortened(line: string, maxLength = MAX_MESSAGE_LENGTH): string {
  const stripped = line
    .replace(EXCEPTION_INTRODUCTION, '')
    .replace(EXCEPTION_PACKAGE, '')
    .replace(WRAPPING_EXCEPTIONS, '')
    .replace(HADOOP_WIKI_LINK, '')
    .replace(BLOCK_POOL, '')
    .replace(DATANODE_WITH_STORAGE, '$1');

  // A wrapper may repeat the message of its cause.
  const text = unique(stripped.split('; ')).join('; ');
  return text.length > maxLength ? `${text.slice(0, maxLength)} …` : text;
}
