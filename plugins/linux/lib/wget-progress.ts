/** The progress output of `wget` when stderr is not a terminal: dots, percentages and rates. */

import { scale } from './file-format.ts';

const ROW = 51_200;
const DOT = 1_024;

/** The suffix ` (1.2K)` after a length in bytes; empty below 1 KiB. */
export function roundedLength(bytes: number): string {
  if (bytes < DOT) return '';
  const [value, unit] = scale(bytes, 1_024, 4);
  return ` (${value.toFixed(value < 10 ? 1 : 0)}${'KMGT'[unit - 1]})`;
}

/** `1.2 MB/s` */
export function formatRate(bytes: number, ms: number): string {
  const { value, unit } = rateOf(bytes, ms);
  return `${value} ${unit}B/s`;
}

/** @param isKnown whether the server sent `Content-Length` */
export function formatProgress(bytes: number, ms: number, isKnown: boolean): string {
  const rows: string[] = [];
  const { value, unit } = rateOf(bytes, ms);
  const rate = `${value}${unit || ' '}`.padStart(6);
  for (let start = 0; start === 0 || start < bytes; start += ROW) {
    const end = Math.min(start + ROW, bytes);
    const isLast = end === bytes;
    const dots = '.'.repeat(Math.floor((end - start) / DOT)).replace(/.{1,10}/g, ' $&');
    const done = isKnown && bytes > 0 ? `${Math.floor((100 * end) / bytes)}%`.padStart(4) : '    ';
    const time = isLast ? `=${secondsText(ms)}` : ' 0s';
    rows.push(`${start / DOT}K`.padStart(7) + dots.padEnd(55) + done + rate + time);
  }
  return `\n${rows.join('\n')}\n\n`;
}

/** Three significant digits, but no fractions of a byte. */
function rateOf(bytes: number, ms: number): { readonly value: string; readonly unit: string } {
  const [rate, unit] = scale((bytes * 1_000) / Math.max(ms, 0.001), 1_024, 3);
  const shown = unit === 0 || rate >= 100 ? rate.toFixed(0) : rate.toPrecision(3);
  return { value: bytes === 0 ? '0.00' : shown, unit: ['', 'K', 'M', 'G'][unit]! };
}

/** `0s`, `0.05s`, `1.2s`, `12s` */
function secondsText(ms: number): string {
  if (ms < 1) return '0s';
  const seconds = ms / 1_000;
  const digits =
    seconds >= 10 ? 0 : seconds >= 1 ? 1 : Math.min(3, Math.ceil(-Math.log10(seconds)));
  return `${seconds.toFixed(digits)}s`;
}
