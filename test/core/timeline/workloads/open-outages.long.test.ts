/** Outages that are open when the timeline ends, and clients that stay with a server that refuses them. */

import { expect, test } from 'vitest';
import { definePlugin } from '../../../../core/plugin/index.ts';
import { play } from '../../../support/play.ts';

interface Setting {
  /** How long the service is down, from 3 s before the end of the timeline. */
  readonly downSeconds?: number;
  /** How the client of a dead server records its operations. */
  readonly stays?: 'same subject' | 'history';
  readonly seed?: number;
  readonly check?: string;
}

const LIMIT = '{ measure: ask.longest-outage, is: at most 30s }';

async function run({ downSeconds = 0, stays, seed = 1, check = `eventually: ${LIMIT}` }: Setting) {
  const desk = definePlugin({
    name: 'desk',
    summary: 'Clients of an imagined service',
    workloads: {
      ask: {
        summary: 'Asks',
        options: {},
        example: { workload: 'desk/ask', host: 'c1' },
        async main(sys, _, operations) {
          let isDown = false;
          for (const seconds of [17, 17 + downSeconds])
            sys.timer(seconds * 1_000, () => {
              isDown = !isDown;
            });
          const ask = async (subject: string) => {
            while (await operations.pause(1_000)) {
              const operation = operations.begin('ask', subject);
              if (isDown) operation.failed('down');
              else operation.acknowledged();
            }
          };
          const stay = async (subject: string) => {
            while (stays && (await operations.pause(500))) {
              const operation =
                stays === 'history'
                  ? operations.beginForHistory('ask')
                  : operations.begin('ask', subject);
              await sys.sleep(2_000);
              operation.failed('no answer');
            }
          };
          await Promise.all([ask('a'), ask('b'), stay('a'), stay('b')]);
        },
      },
    },
  });
  const text = `workloads: { ask: { workload: desk/ask, host: c1 } }\ntimeline: [wait: 20s]\n${check}\n`;
  const { result } = await play(text, {
    cluster: { plugins: ['desk'], hosts: ['c1'] },
    plugins: [desk],
    seed,
  });
  return { ...result, measures: result.workloads[0]!.measures };
}

test.each([
  `eventually: ${LIMIT}`,
  `always: ${LIMIT}`,
  'never: { measure: ask.longest-outage, is: more than 30s }',
])('an outage that outlasts the timeline is judged by its full length: %s', async (check) => {
  const short = await run({ downSeconds: 25, check });
  expect(short.failure).toBeUndefined();
  expect(short.measures['longest-outage']!.value).toBeGreaterThan(23e6);
  const long = await run({ downSeconds: 35, check });
  expect(long.passed).toBe(false);
  expect(long.measures['longest-outage']!.isOpen).toBe(true);
  expect(long.virtualTimeMs).toBeLessThan(50_000);
});

test('without an outage limit, the clients stop with the timeline', async () => {
  expect((await run({ downSeconds: 25, check: '' })).virtualTimeMs).toBeLessThan(21_000);
});

test.each(['same subject', 'history'] as const)(
  'a client pinned to a dead server neither causes nor hides an outage: %s',
  async (stays) => {
    for (let seed = 1; seed <= 8; seed++) {
      expect((await run({ stays, seed })).failure).toBeUndefined();
      expect((await run({ stays, seed, downSeconds: 35 })).passed).toBe(false);
    }
  },
);

test('a history-only operation does not count toward any measure', async () => {
  const { measures } = await run({ stays: 'history' });
  expect(measures.ops!.value).toBe(measures.acknowledged!.value);
});
