/** Recognises Quorate's formats by their first lines. A mark does not show that nobody has edited the file. */

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { decoderFor } from '../input/decode.ts';

const END_BYTES = 2_048;

const REPORT_MARKS: readonly RegExp[] = [
  // JSON reports, recordings, traces and schemas.
  /^\{\s*"schema(Version)?":[^,]+,\s*"quorate":/,
  /^\{"recording":"quorate\//,
  /^\{"scenario":".*?","time":\d+,"host":/,
  /^\{\s*"\$schema":[^,]+,\s*("\$id": "[^"]*\/quorate\/schemas\/|"title": "Quorate )/,
  /^<\?xml[^>]*>\s*<testsuites name="quorate[ "]/,
  // HTML pages: the generator tag, or for pages from older versions, the last tags in `<head>`.
  /<meta name="generator" content="Quorate">|resizes-content">\n<meta name="color-scheme"/,
  // Markdown, TAP, grades and patches.
  /^## [✓✗?] Cluster .*: /,
  /^TAP version 14\r?\n(not )?ok 1 - .*\.ya?ml /,
  /^answer,solved,/,
  /^# Written by `quorate assess`, for /,
];

const YAML_MARK = /^# (Written by|Found by|The cluster that) `quorate /;

/** The verdict line near the end of a terminal report. */
const VERDICT = /^ (PASS|FAIL|UNKNOWN)(, [\w ]+?)? {2}\S/m;

/** The first bytes of a regular file. Empty if it cannot be read. */
export function readFileHead(path: string): string {
  return readEnd(path, 'head');
}

export function hasReportMark(head: string): boolean {
  return REPORT_MARKS.some((mark) => mark.test(head));
}

export function hasOutputMark(head: string): boolean {
  return hasReportMark(head) || YAML_MARK.test(head);
}

/** Like `hasOutputMark`, but also detects text reports by heuristic. Use it to skip a file, never to overwrite one. */
export function looksLikeOutput(path: string): boolean {
  return (
    hasOutputMark(readFileHead(path)) ||
    VERDICT.test(stripVTControlCharacters(readEnd(path, 'tail')))
  );
}

function readEnd(path: string, end: 'head' | 'tail'): string {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const bytes = Buffer.alloc(END_BYTES);
    const position = end === 'head' ? 0 : Math.max(0, fstatSync(descriptor).size - END_BYTES);
    // The byte order mark is at the start of the file, so read it even if the tail is wanted.
    readSync(descriptor, bytes, { position: 0, length: 2 });
    const decoder = decoderFor(bytes);
    return decoder.decode(bytes.subarray(0, readSync(descriptor, bytes, { position })));
  } catch {
    return '';
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
