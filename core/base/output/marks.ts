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
  return readEnds(path).head;
}

export function hasReportMark(head: string): boolean {
  return REPORT_MARKS.some((mark) => mark.test(head));
}

export function hasOutputMark(head: string): boolean {
  return hasReportMark(head) || YAML_MARK.test(head);
}

/** Like `hasOutputMark`, but also detects text reports by heuristic. Use it to skip a file, never to overwrite one. */
export function looksLikeOutput(path: string): boolean {
  const { head, tail } = readEnds(path);
  return hasOutputMark(head) || VERDICT.test(stripVTControlCharacters(tail));
}

/** Both are empty if the file cannot be read. */
function readEnds(path: string): { head: string; tail: string } {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const headBytes = readAt(descriptor, 0);
    // The byte order mark at the start also applies to the tail.
    const decoder = decoderFor(headBytes);
    const head = decoder.decode(headBytes);
    if (headBytes.length < END_BYTES) return { head, tail: head };

    const tailStart = Math.max(0, fstatSync(descriptor).size - END_BYTES);
    return { head, tail: decoder.decode(readAt(descriptor, tailStart)) };
  } catch {
    return { head: '', tail: '' };
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

function readAt(descriptor: number, position: number): Buffer {
  const bytes = Buffer.allocUnsafe(END_BYTES);
  return bytes.subarray(0, readSync(descriptor, bytes, { position }));
}
