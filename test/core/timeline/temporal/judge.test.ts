/** The functions that judge signals, on signals written as text: one letter per tick, `T`, `F`, `?`, or `.` if unobserved. */

import { describe, expect, test } from 'vitest';
import { nextAttemptAt, signalOf } from '../../../../core/timeline/temporal/attempts.ts';
import { stretches, type TruthSignal } from '../../../../core/timeline/temporal/signal.ts';
import {
  always,
  isBrieflyUnknown,
  isTrueUntil,
  never,
  sometimes,
} from '../../../../core/timeline/temporal/throughout.ts';
import { windowFrom, within } from '../../../../core/timeline/temporal/within.ts';

const TRUTHS = { T: true, F: false, '?': 'unknown' } as const;

function signal(ticks: string): TruthSignal {
  const samples = [...ticks].flatMap((tick, time) =>
    tick === '.' ? [] : { time, truth: TRUTHS[tick as keyof typeof TRUTHS] },
  );
  return { samples, until: ticks.length - 1 };
}

const held = (at: number, unknownUs = 0) => ({ kind: 'held', at, unknownUs });
const late = (at?: number) => ({ kind: 'late', at });
const undecided = (next: number) => ({ kind: 'undecided', next });

describe('within', () => {
  test.each([
    // signal, start, min, max, lasts, decision
    ['T', 0, 0, 0, 0, held(0)],
    ['F', 0, 0, 0, 0, late()],
    ['?', 0, 0, 0, 0, late()],
    ['FF', 0, 0, 3, 0, undecided(3)],
    ['FFFT', 0, 0, 3, 0, held(3)],
    ['FFFF', 0, 0, 3, 0, late()],
    ['FFFFT', 0, 0, 3, 0, late(4)],
    ['FTFFFF', 0, 0, 3, 0, held(1)],
    ['????', 0, 0, 3, 0, late()],
    ['TFFFFF', 1, 0, 3, 0, late()],
    ['TTFFFF', 1, 0, 3, 0, held(1)],
    ['F', 0, 3, 5, 0, undecided(2)],
    ['FFF', 0, 3, 5, 0, undecided(5)],
    ['FFT', 0, 3, 5, 0, { kind: 'early', at: 2 }],
    ['FTFT', 0, 3, 5, 0, { kind: 'early', at: 1 }],
    ['FFFT', 0, 3, 5, 0, held(3)],
    ['F???T', 0, 3, 5, 0, held(4, 2)],
    ['F?FFT', 0, 3, 5, 0, held(4)],
    ['FFFF?T', 0, 3, 5, 0, held(5)],
    ['..T', 0, 0, 3, 0, held(2)],
    ['...T', 0, 0, 3, 0, held(3)],
    ['....T', 0, 0, 3, 0, { kind: 'unobserved', before: 4 }],
    ['...F', 0, 0, 3, 0, late()],
    ['....', 0, 0, 3, 0, { kind: 'unobserved', before: 3 }],
    ['....T', 0, 3, 5, 0, { kind: 'unobserved', before: 4 }],
    ['..FFT', 0, 3, 5, 0, held(4, 2)],
    ['....FT', 0, 3, 5, 0, held(5, 3)],
    ['TT', 0, 0, 0, 2, undecided(2)],
    ['TTT', 0, 0, 0, 2, held(0)],
    ['TTTF', 0, 0, 0, 2, held(0)],
    ['TTF', 0, 0, 0, 2, { kind: 'broken', heldUs: 2 }],
    ['T?T', 0, 0, 0, 2, { kind: 'broken', heldUs: 1 }],
    ['FTTT', 0, 0, 0, 2, late(1)],
    ['TFTTT', 0, 0, 3, 2, held(2)],
    ['TFFTT', 0, 0, 3, 2, undecided(5)],
    ['TFTTFTTT', 0, 0, 3, 2, { kind: 'broken', heldUs: 2 }],
    ['TFFTTT', 0, 2, 4, 2, held(3)],
    ['FTTT', 0, 2, 4, 2, { kind: 'early', at: 1 }],
  ])(
    '`within` evaluates the signal %s from %i, with the range %i..%i and `for` %i',
    (ticks, start, min, max, lasts, decision) => {
      expect(within(signal(ticks), windowFrom(start, { min, max }, lasts))).toEqual(decision);
    },
  );

  test('a momentary value counts, except under `for`', () => {
    const samples = [false, true, false].map((truth, at) => ({ time: Math.min(at, 1), truth }));
    const limits = { min: 0, max: 2 };
    expect(within({ samples, until: 5 }, windowFrom(0, limits))).toEqual(held(1));
    expect(within({ samples, until: 5 }, windowFrom(0, limits, 1)).kind).toBe('broken');
    expect(within({ samples, until: 5 }, windowFrom(1, limits))).toEqual(held(1));
  });
});

test.each([
  ['TTFFT', 2, held(4)],
  ['TTFFT', 1, { kind: 'early', at: 0 }],
  ['TFFFTT', 5, held(4)],
  ['TFTFT', 3, { kind: 'early', at: 2 }],
  ['T?FFT', 2, held(4)],
  ['T???T', 3, { kind: 'early', at: 0 }],
  ['TFFFFF', 2, late()],
  ['TFF', 2, undecided(5)],
])(
  '`within` 3..5 evaluates the signal %s for a step that began at %i',
  (ticks, stepBegan, decision) => {
    const window = { ...windowFrom(0, { min: 3, max: 5 }), stepBegan };
    expect(within(signal(ticks), window)).toEqual(decision);
  },
);

test.each([
  ['T??T', true],
  ['T???T', true],
  ['T????T', false],
  ['TTTTT????T', true],
  ['FFF??', true],
  ['FF???', false],
])('the signal %s, in steps of 10 s, is briefly unknown: %s', (ticks, isBrief) => {
  const { samples, until } = signal(ticks);
  const slow = samples.map(({ time, truth }) => ({ time: time * 10e6, truth }));
  expect(isBrieflyUnknown({ samples: slow, until: until * 10e6 })).toBe(isBrief);
});

test('a signal is true until a given time only if it started true and never changed', () => {
  const verdicts = ['TTT', 'TTF', 'TFT', 'T?T', 'FTT', '...'].map((ticks) =>
    isTrueUntil(signal(ticks), 1),
  );
  expect(verdicts).toEqual([true, true, false, false, false, false]);
});

test('intervals merge equal samples, and start at the beginning of the window', () => {
  expect(stretches(signal('TFF?TT'), 2)).toEqual([
    { truth: false, from: 2, to: 3, isLast: false },
    { truth: 'unknown', from: 3, to: 4, isLast: false },
    { truth: true, from: 4, to: 5, isLast: true },
  ]);
});

test.each([
  ['TTT', { kind: 'held', unknownUs: 0 }, { kind: 'broken', at: 0 }, 0],
  ['FTT', { kind: 'broken', at: 0 }, { kind: 'broken', at: 1 }, 1],
  ['TTF', { kind: 'broken', at: 2 }, { kind: 'broken', at: 0 }, 0],
  ['T??T?T', { kind: 'held', unknownUs: 3 }, { kind: 'broken', at: 0 }, 0],
  ['F??F', { kind: 'broken', at: 0 }, { kind: 'held', unknownUs: 2 }, undefined],
  ['T??', { kind: 'unobserved', since: 1 }, { kind: 'broken', at: 0 }, 0],
  ['F??', { kind: 'broken', at: 0 }, { kind: 'held', unknownUs: 1 }, undefined],
  ['???', { kind: 'unobserved', since: 0 }, { kind: 'unobserved', since: 0 }, undefined],
  ['...', { kind: 'unobserved', since: 2 }, { kind: 'unobserved', since: 2 }, undefined],
])('`always`, `never` and `sometimes` evaluate the signal %s', (ticks, ...decisions) => {
  expect([always, never, sometimes].map((judge) => judge(signal(ticks)))).toEqual(decisions);
});

describe('commands', () => {
  const window = windowFrom(0, { min: 40, max: 100 });
  const judge = (...attempts: [number, number, boolean][]) => {
    const all = attempts.map(([startedAt, endedAt, matched]) => ({ startedAt, endedAt, matched }));
    return within(signalOf(all, window), window).kind;
  };

  test("a command's result counts at the time when it finishes", () => {
    expect(judge([0, 39, true])).toBe('early');
    expect(judge([0, 40, true])).toBe('held');
    expect(judge([0, 101, true])).toBe('late');
  });

  test('a command that starts at or after the earliest time cannot prove that bound, unless it fails first', () => {
    expect(judge([40, 50, true])).toBe('unobserved');
    expect(judge([40, 50, false], [60, 70, true])).toBe('held');
  });

  test.each([
    [5, 20, 20],
    [25, 20, 25],
    [25, 40, 35],
    [35, 50, 35],
    [36, 50, 50],
    [80, 99, 99],
    [80, 100, 95],
    [96, 100, undefined],
    [100, 90, undefined],
  ])('at %i, a command whose retry is due at %i is retried at %s', (now, regular, next) => {
    expect(nextAttemptAt(window, { now, regular, neededUs: 5 })).toBe(next);
  });

  test('a command gets no extra attempt at the start of a window without an earliest time', () => {
    const later = windowFrom(50, { min: 0, max: 100 });
    expect(nextAttemptAt(later, { now: 10, regular: 60, neededUs: 5 })).toBe(60);
  });
});
