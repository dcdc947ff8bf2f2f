/** The calls that the Calls view hides, and those that share a row. */

import { expect, test } from 'vitest';
import type { CallWithValues } from '../../../../core/result/call-log.ts';
import { toMermaid } from '../../../../ui/page/calls/mermaid.ts';
import { A, call, draw, EVENT, everySecond, NAMES } from './draw.ts';

const BEATS = everySecond('beat', 5);
const REFUSED = { outcome: 'refused', error: 'Connection refused' } as const;
const store = (number: number) => ({ host: `s${number}`, role: 'Store', pid: 1 });

function toAll(method: string, startMs: number, ofThird: Partial<CallWithValues> = {}) {
  const values = { args: [{ name: 'epoch', text: '2' }], result: [{ name: 'txid', text: '7' }] };
  return [{}, {}, ofThird].map((own, at) =>
    call(method, startMs, { to: store(at + 1), ...values, ...own }),
  );
}

test('periodic calls that succeed are hidden until the user asks for them', () => {
  expect(draw(BEATS).texts).toEqual([]);
  for (const filter of [{ withPeriodic: true }, { method: 'beat' }])
    expect(draw(BEATS, { filter }).texts).toEqual(['a Client → b Proxy: beat ×5']);
});

test('a periodic call that stalls is shown', () => {
  expect(draw([...BEATS, call('beat', 5_000, { endMs: 9_000 })]).texts).toEqual([
    'a Client → b Proxy: beat answered, after 4.0 s',
  ]);
});

test.each([
  ['a burst', [0, 10, 20, 30, 40]],
  ['an irregular series', [0, 300, 1_300, 4_000, 12_000]],
  ['a rare retry', [0, 15_000, 30_000, 45_000, 60_000]],
])('%s is not periodic', (_, timesMs) => {
  expect(
    draw(
      timesMs.map((ms) => call('put', ms)),
      { isOpen: true },
    ).rows,
  ).toHaveLength(5);
});

test('calls that each follow a fault are not periodic', () => {
  const faults = BEATS.map(({ startMs }) => ({
    fromMs: startMs,
    toMs: startMs,
    title: 'kill',
    hosts: [],
    event: EVENT,
  }));
  expect(draw(BEATS, { chart: { faults } }).rows).toHaveLength(10);
});

test('failing periodic calls take one row for all callers, until one recovers or gets an error', () => {
  const calls = [
    ...BEATS,
    call('beat', 5_000, { outcome: 'timed-out', sentMs: 5_000, endMs: 5_900 }),
    call('beat', 6_000, REFUSED),
    call('beat', 6_500, { ...REFUSED, from: { ...A, host: 'd' } }),
    call('beat', 7_000, { outcome: 'error', error: 'unknown node' }),
    call('beat', 8_000),
    call('beat', 9_000, REFUSED),
  ];
  expect(draw(calls).texts).toEqual([
    expect.stringMatching(
      /^a, d Client → b Proxy: beat \(×3 until 6.500 s\) timed out; .*refused$/,
    ),
    'a Client → b Proxy: beat unknown node',
    expect.stringMatching(/^a Client → b Proxy: beat .*refused$/),
  ]);
  expect(draw(calls, { isOpen: true }).rows).toHaveLength(5);
});

test('a quorum call is one row that expands, even if a slow server gets its request later', () => {
  const calls = [
    ...toAll('promise', 0, { endMs: 5 }),
    ...toAll('accept', 1, { startMs: 5, endMs: 6 }),
  ];
  expect(draw(calls).texts).toEqual([
    'a Client → s[1:3] Store: promise epoch=2 ⇒ txid=7 (3 servers)',
    'a Client → s[1:3] Store: accept epoch=2 ⇒ txid=7 (3 servers)',
  ]);
  expect(draw(calls, { isOpen: true }).rows).toHaveLength(6);
});

test('trying one server after another is not a quorum call', () => {
  expect(
    draw([call('get', 0, { to: store(1), ...REFUSED }), call('get', 1, { to: store(2) })]).rows,
  ).toHaveLength(2);
});

test('a row omits the values on which its calls disagree', () => {
  expect(draw(toAll('promise', 0, { result: [{ name: 'txid', text: '6' }] })).texts).toEqual([
    'a Client → s[1:3] Store: promise epoch=2 (3 servers)',
  ]);
});

test('a periodic quorum call is shown with all its servers if one fails', () => {
  const calls = [
    ...BEATS.flatMap(({ startMs }) => toAll('write', startMs)),
    ...toAll('write', 5_000, { outcome: 'error', error: 'full' }),
  ];
  const { texts, rows, lifelines } = draw(calls);
  expect(texts).toEqual(['a Client → s[1:3] Store: write epoch=2 ⇒ txid=7 (3 servers) s3: full']);
  expect(toMermaid(rows, lifelines, NAMES)).toMatch(
    /^ {2}Note over P1,P4: ([\w =()]|#\d+;)+ full$/m,
  );
  expect(draw(calls, { filter: { withPeriodic: true } }).rows).toHaveLength(2);
});
