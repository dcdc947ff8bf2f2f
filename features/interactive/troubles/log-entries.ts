/** Splits a log into entries. An entry is a line with a log level, plus any exception and stack trace below it. */

export interface LogLine {
  /** Starts at 1. */
  readonly number: number;
  readonly text: string;
  /** The timestamp of this line, or else the last one seen: `2025-01-01 00:00:04.722`. */
  readonly time: string | undefined;
}

export interface LogEntry {
  readonly lines: readonly LogLine[];
  /** The lines of the previous entry. */
  readonly previous: readonly LogLine[];
}

/** Lines are truncated, since class paths and dumps can be megabytes long. */
export const MAX_LINE_LENGTH = 2_000;
const MAX_ENTRY_LINES = 200;
/** Matches the default timestamp of Log4j and Logback, and the `yy/MM/dd` form of older Hadoop clients. */
const TIME =
  /^.{0,40}?(?:(\d{4}-\d\d-\d\d)|\b(\d\d)\/(\d\d)\/(\d\d))[ T](\d\d:\d\d:\d\d)(?:[,.](\d{3}))?/;
/** A log level followed by a thread or a logger. Does not match the `ERROR: text` of scripts. */
const HEAD = /^.{0,120}?\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\]? +(?:- +)?(?:\[|[\w$]+[.:])/;
const STACK_TRACE = /^(?:\s+\S|Caused by: )/;
export const FRAME = /^\s*(?:at \S+\(|\.\.\. \d+ (?:more|common))/;
/** An exception whose message begins with a line break. */
export const CLASS_ALONE = /(?:Exception|Error)\)?:\s*$/;
/** A call to the JournalNodes fails with a list that has a line for each of them. */
export const QUORUM_ERROR_HEADER = /\d+ exceptions thrown:\s*$/;
/** The `host:port: ` that begins each line of that list. */
export const ERROR_OF_PEER = /^\s*[\w.-]+:\d+: (?=\S)/;

/** Whether the line starts a log entry, with a level and a thread or logger. */
export function startsLogEntry(line: string): boolean {
  return HEAD.test(line);
}

export class LogEntryReader {
  lineCount = 0;
  private lines: LogLine[] = [];
  private previous: readonly LogLine[] = [];
  private time: string | undefined;
  /**
   * Whether the current entry began with a log level. It then takes all lines up to the next level or timestamp. Other
   * text, such as a command's output, is continued only by the lines of an error or a stack trace.
   */
  private beganWithLevel = false;

  /** If the line starts a new entry, returns the completed previous one. */
  add(line: string): LogEntry | undefined {
    const text = line.slice(0, MAX_LINE_LENGTH);
    const isHead = startsLogEntry(text);
    const time = timeIn(text);
    const mayContinueEntry =
      this.beganWithLevel || STACK_TRACE.test(text) || continuesError(this.lines, text);
    const continues = !isHead && time === undefined && mayContinueEntry;
    const completedEntry =
      continues && this.lines.length < MAX_ENTRY_LINES ? undefined : this.end();
    if (this.lines.length === 0) this.beganWithLevel = isHead;
    this.time = time ?? this.time;
    this.lines.push({ number: ++this.lineCount, text, time: this.time });
    return completedEntry;
  }

  end(): LogEntry {
    const entry = { lines: this.lines, previous: this.previous };
    this.previous = this.lines;
    this.lines = [];
    return entry;
  }
}

/** Whether the line goes on with the entry of these lines, although it is not indented. */
function continuesError(earlier: readonly LogLine[], text: string): boolean {
  if (FRAME.test(text) || CLASS_ALONE.test(earlier.at(-1)?.text ?? '')) return true;
  return ERROR_OF_PEER.test(text) && earlier.some((line) => QUORUM_ERROR_HEADER.test(line.text));
}

function timeIn(line: string): string | undefined {
  const [, date, year, month, day, time, ms = '000'] = TIME.exec(line) ?? [];
  return time && `${date ?? `20${year}-${month}-${day}`} ${time}.${ms}`;
}
