/** A watched file is sent and read in parts. The results must be those of reading it whole. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Matcher } from '../../../core/plugin/index.ts';
import { matchValue, textOf } from '../../../core/plugin/matchers/match.ts';
import {
  contentOf,
  FileMark,
  withGrowth,
} from '../../../core/simulator/host/control/file-answers.ts';
import { File } from '../../../core/simulator/host/disk/file.ts';
import { TextScan } from '../../../plugins/basics/checks/text-scan.ts';
import { play } from '../../support/play.ts';

const encode = (text: string) => new TextEncoder().encode(text);

test('the parts of a file add up to it, whatever happens to it', async () => {
  const actions: ((file: File, count: number) => unknown)[] = [
    (file, count) => file.write({ kind: 'data', offset: file.size, bytes: encode(`a${count}`) }),
    (file, count) =>
      file.write({ kind: 'data', offset: file.size, bytes: encode('b'.repeat(count)) }),
    (file, offset) => file.write({ kind: 'data', offset, bytes: encode('c') }),
    (file, size) => file.write({ kind: 'size', size }),
    (file, count) => file.sync(count),
    (file, count) => file.discardDirty(count),
    (file, count) =>
      file.crash(
        (writes) => Math.min(writes, count),
        () => 0,
      ),
  ];
  const steps = fc.array(fc.tuple(fc.constantFrom(...actions), fc.nat(4)), { maxLength: 20 });
  await fc.assert(
    fc.property(steps, (all) => {
      const file = new File();
      let known = contentOf(file);
      for (const [act, count] of all) {
        const mark = new FileMark(file);
        act(file, count);
        const change = mark.changeOf(file);
        if (change === 'replaced') known = contentOf(file);
        else if (change !== 'none') known = withGrowth(known, change);
        expect([known.content, known.synced]).toEqual([file.read(), file.readSynced()]);
      }
    }),
    { numRuns: 500 },
  );
});

test('a matcher has the same result and captures for the excerpt as for the whole text', async () => {
  const part = fc.constantFrom('a', 'ab', 'é', 'a\nb', '<int as n>', 'a<...>', '<...>', '', 'a ');
  const parts = fc.array(part, { maxLength: 2 });
  const patterns = [
    '^a',
    'b$',
    '^$',
    'a.b',
    'a\\sb',
    'a[^x]b',
    'a\\nb',
    'a\\D',
    '\\d\\b',
    'a(?!b)',
  ];
  const simple = fc.oneof(
    parts.map((parts): Matcher => ({ kind: 'contains', parts })),
    part.map((text): Matcher => ({ kind: 'text', text })),
    fc.constantFrom(...patterns).map((pattern): Matcher => ({ kind: 'matches', pattern })),
    fc
      .tuple(parts, parts)
      .map(([some, none]): Matcher => ({ kind: 'lines', all: undefined, some, none })),
  );
  const both = fc.tuple(simple, simple).map(
    ([first, matcher]): Matcher => ({
      kind: 'every',
      matchers: [first, { kind: 'not', matcher }],
    }),
  );
  const texts = fc.array(fc.constantFrom('a', 'b', 'é', '1', '2', ' ', '\n', 'a\n', '\r\n'), {
    minLength: 12,
  });
  await fc.assert(
    fc.property(fc.oneof(simple, both), texts, (matcher, pieces) => {
      const bytes = encode(pieces.join(''));
      const scan = new TextScan(matcher);
      for (let size = 0; size <= bytes.length; size++) {
        const content = bytes.subarray(0, size);
        scan.read(content);
        expect(matchValue(matcher, scan.excerpt)).toEqual(matchValue(matcher, textOf(content)));
      }
    }),
    { numRuns: 600 },
  );
});

const watching = (check: string) =>
  play(`cluster: { hosts: [m1] }
timeline:
  - host: m1
    run: (for n in $(seq 400); do echo "turn $n of ${'x'.repeat(200)}" >>/tmp/f; sleep 1; done; echo new >/tmp/f) &
  - ${check}
`);

test('a check sees a late line of a long file, and its loss', async () => {
  const late = '{ file: /tmp/f, host: m1, contains: turn 390 of }';
  const run = await watching(`{ expect: ${late}, within: 389s..395s, for: 1m }`);
  expect(run.result.failure?.actual).toContain('/tmp/f on m1: new');
});

test('a long file that lacks a text shows its nearest line', async () => {
  const run = await watching(
    '{ expect: { file: /tmp/f, host: m1, contains: Turn 17 of }, within: 30s }',
  );
  expect(run.result.failure?.actual).toMatch(/^[^\n]*lines\) is line 17: turn 17 of[^\n]*$/);
});
