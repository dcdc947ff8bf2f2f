/** The trace is a byte stream that is sealed once its events are final. Contents appear as digests. */

import { describe, expect, test } from 'vitest';
import { loadScenarios } from '../../../core/scenario/load-scenarios.ts';
import { TraceWriter } from '../../../core/simulator/kernel/trace.ts';
import { TraceLog } from '../../../core/simulator/kernel/trace-log.ts';
import { scenarioOf } from '../../support/scenario-text.ts';
import { play } from '../../support/ways.ts';

/** One lane with an event at each of these moments, in chunks of this many events. */
function chunksOf(lane: number, times: readonly number[], size: number): Uint8Array[] {
  const writer = new TraceWriter(lane);
  const chunks: Uint8Array[] = [];
  for (const [at, time] of times.entries()) {
    writer.write(time, 0, 'test/happened', { time }, undefined);
    if ((at + 1) % size === 0) chunks.push(writer.take());
  }
  return [...chunks, writer.take()];
}

function logOf(times: readonly number[], size: number): TraceLog {
  const log = new TraceLog(2, Number.POSITIVE_INFINITY);
  for (const lane of [0, 1]) for (const chunk of chunksOf(lane, times, size)) log.push(lane, chunk);
  return log;
}

describe('the trace log', () => {
  const TIMES = [1, 2, 3, 4, 4, 4, 5, 6, 7];

  test('the trace log hashes and exposes only sealed events', () => {
    const log = logOf(TIMES, 100);
    const empty = log.hash();
    expect(log.count).toBe(0);
    log.seal(4);
    expect(log.merged().map(({ time }) => time)).toEqual([1, 1, 2, 2, 3, 3]);
    expect(log.hash()).not.toBe(empty);
    expect(log.hash()).toBe(
      (() => {
        const short = logOf([1, 2, 3], 100);
        short.seal(100);
        return short.hash();
      })(),
    );
  });

  test("the trace log includes the timeline's own events at its final instant", () => {
    const log = logOf(TIMES, 100);
    log.close(4);
    const at = (lane: number) => log.merged().filter((record) => record.lane === lane).length;
    expect([at(0), at(1)]).toEqual([6, 3]);
  });

  test('the trace log does not depend on chunk sizes, or on how often it was sealed', () => {
    const hashes = [1, 2, 3, 100].map((size) => {
      const log = logOf(TIMES, size);
      for (const time of size === 2 ? [2, 3, 4, 5, 6] : [5]) log.seal(time);
      log.close(7);
      return `${log.count} ${log.hash()}`;
    });
    expect(new Set(hashes).size).toBe(1);
  });
});

test('events contain znode or file data only if a step asked for it', async () => {
  const secret = 'nobody-must-read-this';
  const { scenarios } = await loadScenarios(['clusters/zk-ensemble/leader-killed.yaml']);
  const ensemble = scenarios[0]!;
  const typed = await scenarioOf(`  - write: /tmp/orders
    host: m1
    content: |
      create /safe ${secret}
  - { host: m1, run: zkCli.sh < /tmp/orders > /tmp/said 2>&1 }
`);
  const scenario = { ...ensemble, bindings: [], never: [], timeline: typed.timeline };
  const { result, trace } = await play(scenario, 1, undefined, true);
  expect(result.failure).toBeUndefined();
  const proposed = trace.filter(({ kind }) => kind === 'zookeeper/proposed');
  expect(proposed.length).toBeGreaterThan(0);
  for (const { data } of proposed) expect(data.digest).toMatch(/^[0-9a-f]{8}$/);
  const plain = (_: string, value: unknown) =>
    typeof value === 'bigint'
      ? `${value}`
      : value instanceof Uint8Array
        ? new TextDecoder().decode(value)
        : value;
  const telling = trace.filter(({ data }) => JSON.stringify(data, plain).includes(secret));
  expect(telling).toEqual([]);
});

test('a query to a host is read-only: it adds only its answer to the trace', async () => {
  const lines = '  - { host: m1, run: echo hello > /tmp/hello }\n';
  const asking = `${lines}  - expect: { file: /tmp/hello, host: m1, is: hello }\n`;
  const kindsOf = async (text: string) => {
    const { result, trace } = await play(await scenarioOf(text), 1, undefined, true);
    expect(result.failure).toBeUndefined();
    return trace.filter(({ lane }) => lane > 0).map(({ kind }) => kind);
  };
  const asked = await kindsOf(asking);
  expect(asked.filter((kind) => kind === 'probe/answered')).toHaveLength(1);
  expect(asked.filter((kind) => kind !== 'probe/answered')).toEqual(
    await kindsOf(`${lines}  - wait: 3ms\n`),
  );
});
