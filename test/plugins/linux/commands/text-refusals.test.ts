/** The text tools refuse what they do not implement, instead of ignoring it. */

import { expect, test } from 'vitest';
import { runSimulated } from '../../../../tools/differential/simulated.ts';

const REFUSED = [
  `awk 'BEGIN { IGNORECASE = 1 } /A/' f`,
  `awk -v FPAT=a 1 f`,
  `awk '{ print gensub(/a/, "b", 1) }' f`,
  `awk '{ system ("true") }' f`,
  `awk '{ print | "sort" }' f`,
  `awk '{ "date" | getline d }' f`,
  `awk '{ match($0, /a/, groups) }' f`,
  `awk 'BEGIN { ARGV[1] = "g" } 1' f`,
  `awk 'function f() { f() } { f() }' f`,
  'sed l f',
  'sed s/a/true/e f',
  `sed ':a;ba' f`,
  `grep -P 'a++' f`,
  String.raw`grep -P '\Aa' f`,
  String.raw`echo é | grep -P '\S'`,
  'grep --color=always a f',
  'sort -k1M f',
  `tr a '[x*]' < f`,
];

test('the text tools refuse what they do not implement', async () => {
  const results = await runSimulated(
    REFUSED.map((line) => ({ commands: [line], files: { f: 'a\n' } })),
  );

  expect(REFUSED.filter((_, at) => results[at] !== 'refused')).toEqual([]);
});
