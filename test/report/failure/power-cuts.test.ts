import { expect, test } from 'vitest';
import { english } from '../../../core/base/errors/message.ts';
import { describePowerCut, powerCutFacts } from '../../../report/failure/model/power-cuts.ts';
import { humanBytes } from '../../../report/text/units.ts';

function cutOf(host: string, ...sizes: number[]) {
  const losses = sizes.map((lostBytes, index) => ({ path: `f${index}`, lostBytes }));
  return { host, atMs: 1_500, losses };
}

test.each([
  [1, '1 B'],
  [999, '999 B'],
  [8_192, '8.19 KB'],
  [999_999, '1 MB'],
  [64_000_000, '64 MB'],
])('%i bytes are %s', (bytes, text) => {
  expect(humanBytes(bytes)).toBe(text);
});

test('the screen has the last three cuts that lost something', () => {
  const facts = powerCutFacts([...'abcd'].map((host) => cutOf(host, 5)).concat(cutOf('e')));
  expect(facts.map(({ isDetail }) => isDetail)).toEqual([true, false, false, false]);
  expect(english(facts[3]!.text)).toBe('at 1.500 s, d lost unsynced data: 5 B of f0');
});

test('many files are counted on the screen, and listed in the full report', () => {
  const cut = cutOf('a', 1, 2, 3, 4);
  const [fact] = powerCutFacts([cut]);

  expect(fact!.gist).toContain('in 4 files: 1 B of f0, 2 B of f1, 7 B in 2 more');
  expect(english(fact!.text)).toContain('\n4 B of f3');
  expect(describePowerCut(cut)).toBe('a lost 1 B of f0, 2 B of f1, 7 B in 2 more');
});
