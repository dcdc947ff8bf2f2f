/** The latest warnings and errors in the logs of a host, which failure reports quote. */

/** The time in microseconds, and the logged text. */
export type LogWarning = readonly [time: number, text: string];

const MAX_KEPT = 20;
/** Writes larger than this are treated as file content, not as log entries. */
const MAX_ENTRY_BYTES = 65_536;
export const WARNING_LEVEL = /\b(?:WARN|ERROR|FATAL)\b/;
/** What a JVM prints without a logger. */
const JVM_ERROR = /^(?:Exception in thread |Error: |Error occurred |Invalid \w+ heap size)/;
const MAX_ERRORS = 200;
const ERROR = /^[\d-]+ [\d:,]+ (?:\[myid:\d*\] - )?(?:ERROR|FATAL) /;
const BELOW_WARN = /\b(?:INFO|DEBUG|TRACE)\b/;
/** Plain output that is older says nothing about an exit. */
const LAST_OUTPUT_US = 100_000;

/** Whether older entries may have been dropped to make room for these. */
export function mayBeTruncated(log: readonly LogWarning[]): boolean {
  return log.length >= MAX_KEPT;
}

export class LogWarnings {
  private readonly byFile = new Map<string, LogWarning[]>();
  /** Keyed by the text without its numbers, so that repeated errors count once. */
  private readonly distinctErrors = new Map<string, LogWarning>();
  /** What programs wrote to a `syslog` of their own, as containers do, by program. */
  private readonly syslogs = new Map<string, LogWarning[]>();
  /** The exceptions that were logged below level WARN, as clients do for each attempt. */
  private readonly minorByFile = new Map<string, LogWarning[]>();
  private readonly lastWrites = new Map<string, LogWarning>();
  private readonly decoder = new TextDecoder();

  constructor(private readonly onWarning?: (text: string) => void) {}

  recordFileWrite(file: string, time: number, data: string | Uint8Array): void {
    if (typeof data !== 'string' && data.length > MAX_ENTRY_BYTES) return;
    const text = typeof data === 'string' ? data : this.decoder.decode(data);
    const entries = this.byFile.get(file) ?? [];
    // Also keep stack traces, recognized by having the same timestamp as the previous entry and no lower log level.
    const isException = entries.at(-1)?.[0] === time && !BELOW_WARN.test(text);
    if (WARNING_LEVEL.test(text) || isException || JVM_ERROR.test(text))
      this.keep(file, time, text);
    else if (text.trim() !== '') this.keepPlain(file, time, text);
  }

  private keepPlain(file: string, time: number, text: string): void {
    this.lastWrites.set(file, [time, text]);
    if (!text.includes('Exception')) return;
    const entries = [...this.minorOfFile(file), [time, text.trimEnd()] as const];
    this.minorByFile.set(file, entries.slice(-MAX_KEPT));
  }

  /** A program without a logger prints its error as plain text, just before it ends with an error code. */
  recordFailedExit(file: string, exitTime: number): void {
    const isRecent = ([time]: LogWarning) => time >= exitTime - LAST_OUTPUT_US;
    const last = this.lastWrites.get(file);
    if (!last || !isRecent(last) || this.ofFile(file).some(isRecent)) return;
    const [time, text] = last;
    if (!BELOW_WARN.test(text)) this.keep(file, time, text);
  }

  /** Records output that goes to no log file. Everything is kept except INFO, DEBUG and TRACE lines. */
  recordOutput(name: string, time: number, data: string | Uint8Array): void {
    const text = typeof data === 'string' ? data : this.decoder.decode(data);
    if (!BELOW_WARN.test(text)) this.keep(name, time, text);
  }

  recordSyslog(program: string, time: number, text: string): void {
    if (!WARNING_LEVEL.test(text)) return;
    const entries = [...(this.syslogs.get(program) ?? []), [time, text.trimEnd()] as const];
    this.syslogs.set(program, entries.slice(-MAX_KEPT));
  }

  private keep(file: string, time: number, text: string): void {
    this.onWarning?.(text.trimEnd());
    const entries = this.byFile.get(file) ?? [];
    this.byFile.set(file, [...entries, [time, text.trimEnd()] as const].slice(-MAX_KEPT));
    if (this.distinctErrors.size < MAX_ERRORS && ERROR.test(text))
      this.distinctErrors.set(text.replace(/\d+/g, ''), [time, text.trimEnd()]);
  }

  get errors(): readonly LogWarning[] {
    return [...this.distinctErrors.values()];
  }

  get all(): readonly LogWarning[] {
    return [...this.byFile.values()].flat();
  }

  ofFile(file: string | undefined): readonly LogWarning[] {
    return this.byFile.get(file ?? '') ?? [];
  }

  minorOfFile(file: string | undefined): readonly LogWarning[] {
    return this.minorByFile.get(file ?? '') ?? [];
  }

  ofSyslog(program: string): readonly LogWarning[] | undefined {
    return this.syslogs.get(program);
  }
}
