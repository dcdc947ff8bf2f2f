/** Finds the innermost errors of a log entry. The messages around them say only what failed because of them. */

import {
  CLASS_ALONE,
  ERROR_OF_PEER,
  FRAME,
  type LogLine,
  QUORUM_ERROR_HEADER,
} from './log-entries.ts';

export interface InnerError {
  /** The error's first line, followed by the remaining lines of its message. */
  readonly lines: readonly [LogLine, ...LogLine[]];
  /** The column at which the error starts. The messages of enclosing errors may precede it on the same line. */
  readonly column: number;
}

/** The full name of an exception's class, where it begins a message or stands alone. */
const EXCEPTION = /(?<![\w.$/])(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error)(?=\)?:|\s*$)/g;
/** Java indents a suppressed exception and its causes, which are not the cause of the failure. */
const SUPPRESSED = /^\s*Suppressed: /;

/** Returns the last exception of a chain, or the error of each peer. Empty if the entry has no exception. */
export function innermostErrors(entry: readonly LogLine[]): InnerError[] {
  const headerIndex = entry.findIndex(({ text }) => QUORUM_ERROR_HEADER.test(text));
  const peerErrors = (headerIndex < 0 ? [] : entry.slice(headerIndex + 1)).flatMap(
    (line): InnerError[] => {
      const column = ERROR_OF_PEER.exec(line.text)?.[0].length;
      return column === undefined ? [] : [{ lines: [line], column }];
    },
  );
  return peerErrors.length > 0 ? peerErrors : lastException(withoutSuppressed(entry));
}

/** The exception, with the first line of its message. */
export function textOfError({ lines: [{ text }, ...further], column }: InnerError): string {
  const head = text.slice(column).trim();
  const below = CLASS_ALONE.test(head) ? further.find((line) => line.text.trim()) : undefined;
  return below ? `${head} ${below.text.trim()}` : head;
}

function lastException(lines: readonly LogLine[]): InnerError[] {
  const columnIn = ({ text }: LogLine) =>
    FRAME.test(text) ? undefined : [...text.matchAll(EXCEPTION)].at(-1)?.index;
  const exceptionIndex = lines.findLastIndex((line) => columnIn(line) !== undefined);
  if (exceptionIndex < 0) return [];
  const below = lines.slice(exceptionIndex + 1);
  const firstFrameIndex = below.findIndex(({ text }) => FRAME.test(text));
  const message = firstFrameIndex < 0 ? below : below.slice(0, firstFrameIndex);
  return [
    { lines: [lines[exceptionIndex]!, ...message], column: columnIn(lines[exceptionIndex]!)! },
  ];
}

function withoutSuppressed(lines: readonly LogLine[]): LogLine[] {
  let isSuppressed = false;
  return lines.filter(({ text }) => {
    isSuppressed = SUPPRESSED.test(text) || (isSuppressed && /^\s/.test(text));
    return !isSuppressed;
  });
}
