/** The first violation, ordered by time and then by host, ends the run on all hosts. */

import { describe, expect, test } from 'vitest';
import { traceLines as linesOf } from '../../../report/trace-lines.ts';
import { scenarioOf } from '../../support/scenario-text.ts';
import { INLINE, play, type Way, waysOf } from '../../support/ways.ts';

/** Both hosts violate the invariant at the same instant, and keep emitting events afterwards. */
const TWO_ALARMS = `
  - { host: m2, run: say 1000 alarm & }
  - { host: m1, run: say 1000 alarm & }
  - { host: m2, run: tick 0.1 50000 & }
  - { host: m1, run: tick 0.1 50000 & }
  - wait: 10s
`;

const scenario = await scenarioOf(TWO_ALARMS);
const WAYS: Readonly<Record<string, Way>> = { inline: INLINE, ...waysOf(scenario) };
const plays = new Map<string, ReturnType<typeof play>>();

/** Runs it once in each execution mode, for all tests. */
function played(way: string): ReturnType<typeof play> {
  const known = plays.get(way) ?? play(scenario, 1, WAYS[way], true);
  plays.set(way, known);
  return known;
}

describe.each(['inline', 'threads', 'two hosts to a thread', 'windows of L/7'])('%s', (way) => {
  test("if two violations occur at the same instant, the first host's is reported", async () => {
    const { result } = await played(way);
    expect(result.failure?.message).toBe('rules/silence: m1 said it');
  });

  test('the trace has no events at or after the end time', async () => {
    const { result, trace } = await played(way);
    const end = result.virtualTimeMs * 1_000;
    expect(trace.filter(({ lane, time }) => lane > 0 && time >= end)).toEqual([]);
    expect(trace.filter(({ lane, time }) => lane === 0 && time > end)).toEqual([]);
    const lastTick = trace.findLast(({ kind }) => (kind as string) === 'rules/ticked')!;
    expect(end - lastTick.time).toBeLessThanOrEqual(100);
    expect(result.traceEvents).toBe(trace.length);
    const inline =
      way === 'inline' ? await play(scenario, 1, INLINE, true) : await played('inline');
    expect(result.traceHash).toBe(inline.result.traceHash);
    expect(linesOf(scenario, trace)).toEqual(linesOf(scenario, inline.trace));
  });
});

test('the report shows nothing from after the end', async () => {
  const { result } = await played('inline');
  const shown = [...result.failure!.lastEvents, ...result.failure!.causes];
  expect(shown.length).toBeGreaterThan(0);
  for (const { timeMs } of shown) expect(timeMs).toBeLessThan(result.virtualTimeMs);
});
